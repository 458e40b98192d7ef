/** A person who follows the runbook of a drill with the buttons of its panel. */
import { waitIn } from '../../learn/drill/disaster/wait.ts';
import { drillRunOf } from '../../learn/drill/play.ts';
import type { Drill, DrillMove } from '../../simulation/domain/exercise/drill.ts';
import type { SimMs } from '../../simulation/domain/units.ts';

/**
 * Orders each machine singly, and chooses Skip until the next step of the runbook is accepted. The clock runs for
 * `thinksMs` before the first step, and after each wait that ends with a step.
 */
export const followRunbook = (drill: Drill, thinksMs: SimMs): DrillMove[] => {
  const steps = drill.variants[0].solution.flatMap((move): DrillMove[] =>
    'do' in move && (move.do === 'restoreMachines' || move.do === 'installAnew')
      ? move.vms.map((vm) => ({ ...move, vms: [vm] }))
      : [move],
  );
  const run = drillRunOf(drill, 0);
  const moves: DrillMove[] = [];
  const runUntil = (at: SimMs) =>
    run.catchUp(
      { actions: moves.filter((it) => 'do' in it), repairs: moves.filter((it) => 'repair' in it) },
      at,
    );
  const isAccepted = (step: DrillMove) => {
    // Only a failover is worth trying before its time.
    if (step.at > run.world.now && !('do' in step && ['failOverVm', 'failOverSite'].includes(step.do)))
      return false;
    moves.push({ ...step, at: run.world.now });
    runUntil(run.world.now);
    return [...run.tally.orders.values()].at(-1)!.refused === null;
  };
  runUntil(drill.takeoverMs + thinksMs);
  for (const step of steps) {
    if (isAccepted(step)) continue;
    for (let wait = waitIn(drill, run); wait; wait = waitIn(drill, run)) {
      runUntil(wait.to + (wait.awaited === 'startup' ? 0 : thinksMs));
      if (isAccepted(step)) break;
    }
  }
  return moves;
};
