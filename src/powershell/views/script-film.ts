/** Plays the waits of a script as the film of its last action, or a pause without one as a scene. */
import { sceneSpeed } from '../../simulation/domain/film/pace.ts';
import type { ScriptWait } from '../../simulation/domain/replay/script-wait.ts';
import type { DatacenterState, DatacenterStore } from '../../console/store/datacenter-store.ts';
import { film, mayStartFilm, startFilm } from '../../console/store/window/film.ts';

export const filmOfScript = (store: DatacenterStore) => {
  /** The state before the actions that no wait has followed yet. */
  let before: DatacenterState | null = null;
  return {
    beforeAction: () => void (before ??= store.getState()),
    /** Returns the speed for as long as no film sets the pace. */
    beginWait: ({ until, endsWith }: ScriptWait): number | undefined => {
      const state = store.getState();
      film.setState({ isScripted: true });
      if (before) startFilm(before);
      before = null;
      const isScene =
        until !== null && endsWith === null && (mayStartFilm(state) || film.getState().mode === 'on');
      return isScene ? sceneSpeed(until - state.at) : undefined;
    },
    end: () => film.setState({ isScripted: false }),
  };
};
