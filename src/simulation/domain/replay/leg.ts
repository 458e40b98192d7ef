import type { SimMs } from '../units.ts';

/** A part of a run at one speed. The clock waits at `to` until the leg has taken at least `leastMs` of real time. */
export type Leg<Speed = 1 | 5 | 20 | 100> = { to: SimMs; speed: Speed; leastMs: number };
