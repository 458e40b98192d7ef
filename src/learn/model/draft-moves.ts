/**
 * Converts a trainer's recorded moves to a learner's moves. The trainer heals a fault instantly, but a learner's repair
 * takes time.
 */
import { MINUTE, type SimMs } from '../../simulation/domain/units.ts';
import type { RecordedDraft, RecordedMove, Recording } from './draft.ts';
import type { DrillMove } from '../../simulation/domain/exercise/drill.ts';

const MIN_SPARE_MS = 15 * MINUTE;
const ROUND_MS = 5 * MINUTE;

/** `doneAt` is the time of the last action, or the end of the last repair. */
export type TimedMoves = { moves: DrillMove[]; steps: { at: SimMs; text: string }[]; doneAt: SimMs };

/**
 * Schedules the moves. A repair is requested when the trainer healed, and delays all later moves. Simultaneous repairs
 * run in parallel.
 */
export const timedMoves = (
  { repairs, takeoverMs }: Recording,
  recorded: readonly RecordedMove[],
): TimedMoves => {
  const timed: TimedMoves = { moves: [], steps: [], doneAt: takeoverMs };
  let delay = 0;
  for (const [place, move] of recorded.entries()) {
    const before = recorded[place - 1] as RecordedMove | undefined;
    const isAlongside = before?.at === move.at && 'repairs' in before && 'repairs' in move;
    if (before && !isAlongside) delay = timed.doneAt - before.at;
    const at = move.at + delay;
    timed.doneAt = Math.max(timed.doneAt, at);
    if ('order' in move) {
      timed.moves.push({ ...move.order, at });
      timed.steps.push({ at, text: move.text });
      continue;
    }
    for (const { id, text, takes } of repairs.filter((one) => one.isOn && move.repairs.includes(one.id))) {
      timed.moves.push({ at, repair: id });
      timed.steps.push({ at, text: `Request the repair "${text}"` });
      timed.doneAt = Math.max(timed.doneAt, at + takes);
    }
  }
  return timed;
};

/** Returns the shortest drill length that covers the solution and the hidden actions. */
export const minLengthOf = (recording: Recording): SimMs =>
  Math.max(
    timedMoves(recording, recording.moves).doneAt,
    recording.hidden.at(-1)?.at ?? 0,
    recording.disaster?.recoveredAt ?? 0,
  ) - recording.takeoverMs;

/**
 * Returns the drill's length: the trainer's choice if it is long enough, else twice the minimum plus time to look
 * around.
 */
export const drillLengthOf = ({ recording, lengthMs }: RecordedDraft): SimMs => {
  const min = minLengthOf(recording);
  const suggested = Math.ceil((2 * min + MIN_SPARE_MS) / ROUND_MS) * ROUND_MS;
  return lengthMs !== null && lengthMs > min ? lengthMs : suggested;
};

export const isUsed = ({ moves }: Recording, repair: string): boolean =>
  moves.some((move) => 'repairs' in move && move.repairs.includes(repair));

/** Carries the trainer's repair durations and check boxes over to a new recording of a solution with repairs. */
export const withEarlierRepairs = (recording: Recording, earlier: Recording): Recording => {
  if (!earlier.moves.some((move) => 'repairs' in move)) return recording;
  const repairs = recording.repairs.map((repair) => {
    const chosen = earlier.repairs.find(({ id }) => id === repair.id);
    return chosen ? { ...chosen, isOn: chosen.isOn || isUsed(recording, repair.id) } : repair;
  });
  return { ...recording, repairs };
};
