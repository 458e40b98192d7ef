/**
 * Loads lists that are too long for one response: first the newest page, then the older ones, and later only new rows.
 * The views Events and Outages need it, because a window mirrors only the latest events, and no past outages.
 */
import { useEffect, useState, useSyncExternalStore } from 'react';
import { useClient } from './client.tsx';
import { ApiProblem, noAnswer } from './problem.ts';

type Cursor = string | number;
type Page<T> = { items: readonly T[]; next: Cursor | null };

/** Loads one page of the rows that are newer than `known`. `next` comes from the previous page. */
export type AskPage<T, P extends Page<T>> = (
  known: readonly T[],
  next: Cursor | null,
  signal: AbortSignal,
) => Promise<P>;

type Options<T, P extends Page<T>> = {
  ask: AskPage<T, P>;
  idOf: (row: T) => Cursor;
  /** Whether a row can no longer change. Rows that can are part of each response. */
  isFinal?: (row: T) => boolean;
};

export type LongList<T, P> = {
  /** Newest first. */
  rows: readonly T[];
  /** The first page of the latest response, which has data besides the rows; null before the first response. */
  page: P | null;
  /** Whether older rows are still being loaded. */
  isLoading: boolean;
  problem: ApiProblem | null;
};

/** The maximum number of rows that a window keeps. */
const MOST_ROWS = 150_000;
/** Minimum time between two updates of the view, because rendering each page would take longer than loading it. */
const SHOW_EVERY_MS = 300;
/** Minimum pause between two requests, so that the simulation and the window stay responsive. */
const LEAST_REST_MS = 500;

const pause = (ms: number) => new Promise((goOn) => setTimeout(goOn, ms));

export const createLongList = <T, P extends Page<T>>({ ask, idOf, isFinal = () => true }: Options<T, P>) => {
  const listeners = new Set<() => void>();
  let stop = new AbortController();
  let state: LongList<T, P> = { rows: [], page: null, isLoading: true, problem: null };
  /** All rows after the last complete load. */
  let known: readonly T[] = [];
  let isBusy = false;
  let isWanted = false;

  const show = (next: Partial<LongList<T, P>>) => {
    state = { ...state, ...next };
    for (const listener of listeners) listener();
  };

  const load = async (signal: AbortSignal) => {
    const settled = known.filter(isFinal);
    const fresh: T[] = [];
    let shownAt = Number.NEGATIVE_INFINITY;
    let first: P | null = null;
    let next: Cursor | null = null;
    do {
      const page: P = await ask(settled, next, signal);
      first ??= page;
      fresh.push(...page.items);
      ({ next } = page);
      if (next !== null && performance.now() - shownAt >= SHOW_EVERY_MS && known.length === 0) {
        shownAt = performance.now();
        show({ rows: [...fresh], page: first });
      }
    } while (next !== null);
    const ids = new Set(fresh.map(idOf));
    const others = fresh.length === 0 ? settled : settled.filter((row) => !ids.has(idOf(row)));
    if (fresh.length > 0 || others.length !== known.length) known = [...fresh, ...others].slice(0, MOST_ROWS);
    show({ rows: known, page: first, isLoading: false, problem: null });
  };

  /** Loads new rows. If it is called while it is loading, it loads once more afterwards. */
  const refresh = async (): Promise<void> => {
    if (stop.signal.aborted) stop = new AbortController();
    isWanted = true;
    if (isBusy) return;
    isBusy = true;
    while (isWanted && !stop.signal.aborted) {
      isWanted = false;
      const began = performance.now();
      const { signal } = stop;
      try {
        await load(signal);
      } catch (error) {
        if (!signal.aborted)
          show({ isLoading: false, problem: error instanceof ApiProblem ? error : noAnswer() });
      }
      await pause(Math.max(LEAST_REST_MS, performance.now() - began));
    }
    isBusy = false;
  };

  return {
    get: () => state,
    subscribe: (listener: () => void) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    refresh,
    stop: () => stop.abort(),
  };
};

/**
 * Returns the list that `key` identifies, and loads new rows whenever `fresh` changes. When the key changes, the
 * previous rows stay visible until the first response, but not after a jump in time.
 */
export const useLongList = <T, P extends Page<T>>(key: string, fresh: number, options: Options<T, P>) => {
  const { scope } = useClient();
  const [held, hold] = useState(() => ({ key, scope, list: createLongList(options) }));
  // The options are functions of what the key says: another key needs another list, and only that does.
  if (held.key !== key || held.scope !== scope) hold({ key, scope, list: createLongList(options) });
  const { list } = held;
  const state = useSyncExternalStore(list.subscribe, list.get);
  const [shown, show] = useState({ scope, state });
  const hasAnswer = state.page !== null || state.problem !== null;
  if ((hasAnswer && shown.state !== state) || shown.scope !== held.scope) show({ scope: held.scope, state });
  useEffect(() => void list.refresh(), [list, fresh]);
  useEffect(() => () => list.stop(), [list]);
  return { ...(hasAnswer ? state : { ...shown.state, isLoading: true }), retry: () => void list.refresh() };
};
