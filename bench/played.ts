import type { SimMs } from '../src/simulation/domain/units.ts';
import type { Size } from './datacenter.ts';

/** What came of playing the churn for a while. */
export type Played = {
  simulatedMs: SimMs;
  wallMs: number;
  /** Entries put into the engine's queue, or closures into the yardstick's heap. */
  events: number;
  /** Facts told, or lines logged. */
  facts: number;
  /** Quick migrations completed, and what they took together. */
  migrations: number;
  migrationMs: SimMs;
  /** Virtual machines taken over after a node loss. */
  failovers: number;
  refused: number;
};

/** One datacenter that is played for so long, and on for as long, and so on. */
export type Parts = { size: Size; partMs: SimMs; parts: number };

/** Each part by itself. The first ones show a compiler that learns and a heap that grows. */
export const playParts = <P>({ partMs, parts }: Parts, play: (forMs: SimMs) => P): P[] =>
  Array.from({ length: parts }, () => play(partMs));

/** Simulated seconds in a second of the wall. */
export const speedOf = ({ simulatedMs, wallMs }: Played): number => simulatedMs / wallMs;

/** The machine has other things to do: what it did fastest tells most of the code. */
export const fastest = <P extends Played>(parts: readonly P[]): P =>
  parts.reduce((a, b) => (speedOf(b) > speedOf(a) ? b : a));
