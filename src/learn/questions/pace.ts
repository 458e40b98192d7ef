/**
 * Plans a question's playback speeds: each headline sentence stays long enough to read, waits are short, and the clock
 * stops at the result.
 */
import type { Leg } from '../../simulation/domain/replay/leg.ts';
import { SECOND, type SimMs } from '../../simulation/domain/units.ts';
import type { Question } from './questions.ts';

/** 3 s, plus a margin for a frame that is rendered late. */
const READING_MS = 3_200;
/** Until this time the cluster detects the failure and decides, which is shown in real time. */
const DECIDING_MS = 12 * SECOND;
const LONGEST_WAIT_MS = 10 * SECOND;

const speedFor = (ms: SimMs): Leg['speed'] =>
  ([1, 5, 20] as const).find((speed) => ms / speed <= LONGEST_WAIT_MS) ?? 100;

/**
 * A sentence plays in real time until it has been read. The rest of its interval is a wait, which is sped up if it is
 * long.
 */
const legsOfSentence = (from: SimMs, to: SimMs): Leg[] => {
  const read = Math.min(to, Math.max(from + READING_MS, DECIDING_MS));
  const reading: Leg = { to: read, speed: 1, leastMs: READING_MS };
  return read === to ? [reading] : [reading, { to, speed: speedFor(to - read), leastMs: 0 }];
};

export const legsOf = ({ sentencesAt, resultAt }: Question): Leg[] => {
  const lastInstants = [...sentencesAt.map((at) => at - 1), resultAt];
  return lastInstants.flatMap((to, i) => legsOfSentence(lastInstants[i - 1] ?? 0, to));
};

/** Returns how long a question plays in real time. */
export const playingMs = (question: Question): number =>
  legsOf(question).reduce(
    (sum, { to, speed, leastMs }, i, legs) => sum + Math.max(leastMs, (to - (legs[i - 1]?.to ?? 0)) / speed),
    0,
  );
