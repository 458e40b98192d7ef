import type { SimMs } from '../../domain/units.ts';

const WINDOW_MS = 1_000;
/** Shorter measurements say more about the timer than about the simulation. */
const MIN_MS = 200;

export type SpeedGauge = {
  /** Starts a new measurement. Until there is a result, the speed is reported as `nominal`. */
  reset: (wall: number, sim: SimMs, nominal: number) => void;
  note: (wall: number, sim: SimMs) => void;
  reached: () => number;
};

/** Measures the speed: simulated time per real time over the last second. */
export const createSpeedGauge = (): SpeedGauge => {
  let samples: { wall: number; sim: SimMs }[] = [];
  let nominal = 0;

  return {
    reset: (wall, sim, asked) => {
      samples = [{ wall, sim }];
      nominal = asked;
    },
    note: (wall, sim) => {
      samples.push({ wall, sim });
      // Keeps one sample that is at least `WINDOW_MS` old, so that the span never falls below a second.
      while (samples.length > 2 && samples[1].wall <= wall - WINDOW_MS) samples.shift();
    },
    reached: () => {
      const first = samples.at(0);
      const last = samples.at(-1);
      if (!first || !last || last.wall - first.wall < MIN_MS) return nominal;
      return Math.round((100 * (last.sim - first.sim)) / (last.wall - first.wall)) / 100;
    },
  };
};
