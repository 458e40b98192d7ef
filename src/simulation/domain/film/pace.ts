/** The one rule of pacing: each scene of a film gets the same real time, and its last moments play in real time. */
import { clamp } from '../../../lib/format/numbers.ts';
import { SECOND, type SimMs } from '../units.ts';
import type { Film } from './film.ts';

/** The clock runs at `speed` until `to`. */
export type PaceLeg = { to: SimMs; speed: number };

/** A hundred days in a second, so that even the longest wait of a disaster fits into one scene. */
export const MAX_SPEED = 8_640_000;

/** Long enough to read the band and find what moves. */
const SCENE_MS = 5 * SECOND;
/** More than five scenes share this time. */
const ALL_SCENES_MS = 25 * SECOND;
/** The return of the last people is the point of the film. */
const LAST_MS = 3 * SECOND;

/** Returns the speed at which a span takes the real time of one scene, or `realMs`. */
export const sceneSpeed = (spanMs: SimMs, realMs = SCENE_MS): number =>
  clamp(Math.ceil((10 * spanMs) / realMs) / 10, 1, MAX_SPEED);

export const paceOf = ({ scenes, to, ending }: Film): PaceLeg[] => {
  const end = ending?.at ?? to;
  const last = { from: end - LAST_MS, to: end };
  const spans = scenes
    .flatMap((it) => [
      { from: it.from, to: Math.min(it.to, last.from) },
      { from: Math.max(it.from, last.to), to: it.to },
    ])
    .filter((it) => it.from < it.to);
  const shareMs = Math.min(SCENE_MS, ALL_SCENES_MS / spans.length);
  const legs = spans.map((it) => ({
    to: it.to,
    speed: sceneSpeed(it.to - it.from, shareMs),
  }));
  return [...legs, { to: end, speed: 1 }].sort((a, b) => a.to - b.to);
};

/** Returns the leg that plays at an instant, or undefined after the last. */
export const legAt = (legs: readonly PaceLeg[], at: SimMs): PaceLeg | undefined =>
  legs.find(({ to }) => to > at);
