/** Chooses what the talk about a decision compares: two designs of Cost, and one failure. */
import { judgeOutcome, type JudgedOutcome } from '../../../domain/cost/judge.ts';
import type { DecisionToPresent } from '../../../domain/cost/to-present.ts';
import type { DesignColumn } from '../../../domain/cost/recommend.ts';
import { isStillDue } from '../../../domain/cost/still-due.ts';
import type { TargetRow } from '../../../domain/cost/targets.ts';

/** A design in the talk. `name` heads its column, and begins the sentence about its failure. */
export type Contender = { name: string; column: DesignColumn; outcome: JudgedOutcome };

export type Outline = DecisionToPresent & {
  /** Whether the company runs the open datacenter. If not, it is only a plan. */
  isRunning: boolean;
  today: Contender;
  /** The recommended design, or else the closest one. It is `today` itself if the open datacenter is best. */
  chosen: Contender;
};

/** The missed target that costs most. If none is missed, the failure that boards ask about first. */
const costliestIn = ({ cells, missed }: DesignColumn): JudgedOutcome => {
  const rows: readonly TargetRow[] = missed.length > 0 ? missed : ['host'];
  // The paper gives patching no price, because it is done when it harms least.
  const weightOf = ({ kind, workingHours }: JudgedOutcome) => (kind === 'patching' ? 0 : workingHours);
  return rows
    .map((row) => cells[row]!)
    .toSorted((a, b) => weightOf(b) - weightOf(a) || (b.downtimeMs ?? -1) - (a.downtimeMs ?? -1))[0];
};

/** The table of `request` must be complete, and have targets. */
export const outlineOf = (request: DecisionToPresent): Outline => {
  const { all, excluded, yours, recommended, closest, alreadyOwned, targets } = request.decision;
  // For a company on VMware, `yours` is the same hardware after a move.
  const open =
    [...all, ...excluded].find(({ design }) => design.source.kind === 'open' && design.staysOnVmware) ??
    yours;
  const isRunning = alreadyOwned && !open.design.isProposed && !isStillDue(open.bill);
  const today = { name: isRunning ? 'Today' : 'First plan', column: open, outcome: costliestIn(open) };
  const column = (recommended ?? closest)!;
  const outcome = judgeOutcome(column.design.outcomes[today.outcome.kind]!, targets);
  const chosen = column === open ? today : { name: recommended ? 'Proposed' : 'At best', column, outcome };
  return { ...request, isRunning, today, chosen };
};
