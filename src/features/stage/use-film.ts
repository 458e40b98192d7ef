/** Film speed for the open datacenter: it sets the ordinary speeds, so every window and the API see what the clock does. */
import { useEffect, useEffectEvent, useState } from 'react';
import { filmSpeed } from '../../explain/film-speed.ts';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { clockOf } from '../../client/commands.ts';
import { useStore } from '../../store/hooks.tsx';

/** Choosing a speed in the console switches Film off. Otherwise the earlier speed returns when Film ends. */
export const useFilm = (isPossible: boolean) => {
  const [isFilm, setFilm] = useState(true);
  const store = useStore();
  const { transporter, view, run } = useClient();
  const clock = clockOf(view);
  const onOverruled = useEffectEvent(() => setFilm(false));
  useEffect(() => {
    if (!isFilm || !isPossible) return;
    let before = store.getState().transport.speed;
    /** Asked for and not yet seen in a frame. */
    let asked: typeof before | null = null;
    let expected = before;
    // A speed that is refused, as in a past that has just been left, does no harm.
    const ask = (speed: typeof before) =>
      void call(transporter, clock, { body: { kind: 'speed', speed } }).catch(() => (asked = null));
    const follow = () => {
      const state = store.getState();
      const { speed } = state.transport;
      if (state.datacenter?.run !== run || (state.past !== null) !== (clock === 'replay')) return;
      if (speed === asked) [expected, asked] = [speed, null];
      if (speed !== expected) {
        before = speed;
        return onOverruled();
      }
      const wanted = filmSpeed(state) ?? 1;
      if (asked === null && wanted !== speed) ask((asked = wanted));
    };
    follow();
    const stop = store.subscribe(follow);
    return () => {
      stop();
      if ((asked ?? expected) !== before) ask(before);
    };
  }, [isFilm, isPossible, store, transporter, clock, run]);
  return [isFilm && isPossible, setFilm] as const;
};
