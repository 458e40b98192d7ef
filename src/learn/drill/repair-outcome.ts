/** Determines the outcome of a learner's repair request. */
import type { RepairOutcome } from '../../simulation/domain/exercise/attempt.ts';
import type { Drill } from '../../simulation/domain/exercise/drill.ts';
import type { DrillRun } from './run.ts';

/**
 * Returns a repair's outcome, or null while it is under way. A repair whose fault was active at
 * the request but gone at the end is `overtaken` rather than `useless`.
 */
export const endOfRepair = (
  { scenario }: Drill,
  run: DrillRun,
  index: number,
): Exclude<RepairOutcome, 'late'> | null => {
  const helped = run.repaired.get(index);
  if (helped) return 'helped';
  if (helped === false) return run.hadFault(index) ? 'overtaken' : 'useless';
  // An unfinished repair counts as useless only when the drill ends. Deducting points earlier would reveal what the
  // technician has not found yet.
  return run.world.now >= scenario.untilMs && !run.hadFault(index) ? 'useless' : null;
};
