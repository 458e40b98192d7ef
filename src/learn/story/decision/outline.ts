/** Chooses what the talk about a decision compares: two designs of Cost, and one failure. */
import { judgeOutcome, type JudgedOutcome } from '../../../domain/cost/judge.ts';
import type { DecisionToPresent } from '../../../domain/cost/to-present.ts';
import type { DesignColumn } from '../../../domain/cost/recommend.ts';
import { isStillDue } from '../../../domain/cost/still-due.ts';
import { FAILURES } from '../../../domain/cost/table.ts';
import type { Targets } from '../../../domain/cost/targets.ts';

/** A design in the talk. `name` heads its column, and begins the sentence about its failure. */
export type Contender = { name: string; column: DesignColumn; outcome: JudgedOutcome };

export type Outline = DecisionToPresent & {
  /** Whether the company runs the open datacenter. If not, it is only a plan. */
  isRunning: boolean;
  today: Contender;
  /** The recommended design, or else the closest one. It is `today` itself if the open datacenter is best. */
  chosen: Contender;
};

/**
 * The failure that misses its target and costs most. If none does, the one that boards ask about first. Hosts and
 * switches share a cell of Cost, in which an unknown result of one would hide the loss from the other.
 */
const costliestIn = ({ design: { outcomes } }: DesignColumn, targets: Targets | null): JudgedOutcome => {
  const all = FAILURES.map((kind) => judgeOutcome(outcomes[kind]!, targets));
  // The paper gives patching no price, because it is done when it harms least.
  const weightOf = ({ kind, workingHours, downtimeMs }: JudgedOutcome) =>
    kind === 'patching' || downtimeMs === null ? 0 : workingHours;
  const missed = all
    .filter(({ status }) => status === 'missed' || status === 'unknown')
    .toSorted(
      (a, b) => weightOf(b) - weightOf(a) || Number(a.kind === 'patching') - Number(b.kind === 'patching'),
    );
  return missed.at(0) ?? judgeOutcome(outcomes.host!, targets);
};

/** The table of `request` must be complete, and have targets. */
export const outlineOf = (request: DecisionToPresent): Outline => {
  const { all, excluded, yours, recommended, closest, alreadyOwned, targets } = request.decision;
  // For a company on VMware, `yours` is the same hardware after a move.
  const open =
    [...all, ...excluded].find(({ design }) => design.source.kind === 'open' && design.staysOnVmware) ??
    yours;
  const isRunning = alreadyOwned && !open.design.isProposed && !isStillDue(open.bill);
  const today = {
    name: isRunning ? 'Today' : 'First plan',
    column: open,
    outcome: costliestIn(open, targets),
  };
  const column = (recommended ?? closest)!;
  const outcome = judgeOutcome(column.design.outcomes[today.outcome.kind]!, targets);
  const chosen = column === open ? today : { name: recommended ? 'Proposed' : 'At best', column, outcome };
  return { ...request, isRunning, today, chosen };
};
