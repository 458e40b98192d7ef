/** Whether this window plays actions as films. See docs/film.md. */
import { createStore } from 'zustand';
import { isActionEvent } from '../../../simulation/domain/film/film.ts';
import type { SimEventId } from '../../../simulation/domain/ids.ts';
import type { DatacenterState } from '../datacenter-store.ts';

/**
 * `after` is the last action before this window's own, whose frame can come before or after its reply. The first step of
 * a plan can be due later.
 */
export type FilmStart = { after: SimEventId; isPlan?: boolean };

type FilmState = {
  /** `own`: until the film of this window's action is over. `on`: the user has chosen Film, which paces every action. */
  mode: 'off' | 'own' | 'on';
  start: FilmStart;
  /** The user has chosen a speed, even if it is the default. */
  isChosen: boolean;
  /** The stage covers the console, so the view behind it does not hold a film. */
  isOnStage: boolean;
  /** A script waits for the film, so neither the prompt nor a view holds it. */
  isScripted: boolean;
};

export const film = createStore<FilmState>(() => ({
  mode: 'off',
  start: { after: 0 },
  isChosen: false,
  isOnStage: false,
  isScripted: false,
}));

export const lastActionIn = ({ events }: DatacenterState) => events.findLast(isActionEvent);

/** A clock that the user, a lesson or a program has set is left alone. */
export const mayStartFilm = ({ transport, exercise }: DatacenterState): boolean => {
  const { mode, isChosen } = film.getState();
  return mode !== 'on' && !isChosen && !exercise && transport.speed === 1;
};

/** Starts the film of an accepted action, given the state from before it. */
export const startFilm = (before: DatacenterState, isPlan?: boolean): void => {
  if (mayStartFilm(before))
    film.setState({ mode: 'own', start: { after: lastActionIn(before)?.id ?? 0, isPlan } });
};

/** Plays what is left of the film of the last action, whoever took it. */
export const resumeFilm = (state: DatacenterState): void => {
  if (lastActionIn(state) && mayStartFilm(state)) film.setState({ mode: 'own', start: { after: 0 } });
};
