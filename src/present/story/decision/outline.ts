/** Chooses what the talk about a decision compares: two designs of Cost, and one failure. */
import { rivalOf } from '../../../plan/options/model/alternatives.ts';
import { judgeOutcome, type JudgedOutcome } from '../../../plan/options/model/judge.ts';
import type { DecisionToPresent } from '../../../plan/options/model/to-present.ts';
import {
  comparesYours,
  type DesignColumn,
  type Recommendation,
} from '../../../plan/options/model/recommend.ts';
import { isStillDue } from '../../../plan/options/model/still-due.ts';
import { FAILURES, NO_WAY_BACK, sameFailureIn } from '../../../plan/options/model/table.ts';
import type { Targets } from '../../../simulation/domain/targets/targets.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

/** A design in the talk. `name` heads its column, and begins the sentence about its failure. */
export type Contender = { name: string; column: DesignColumn; outcome: JudgedOutcome };

export type Outline = DecisionToPresent & {
  /** Whether the company runs the open datacenter. If not, it is only a plan. */
  isRunning: boolean;
  /** Whether the hosts of an import are unknown, so that the talk compares only designs to buy. */
  isPurchase: boolean;
  /** The open datacenter, or for a purchase the alternative that the room would ask about. */
  today: Contender;
  /** The recommended design, or else the closest one. It is `today` itself if the open datacenter is best. */
  chosen: Contender;
};

/** The failure that misses its target and costs most. If none does, the one that boards ask about first. */
const costliestIn = ({ design: { outcomes } }: DesignColumn, targets: Targets | null): JudgedOutcome => {
  const all = FAILURES.map((kind) => judgeOutcome(outcomes[kind]!, targets));
  // The paper gives patching no price, because it is done when it harms least.
  const weightOf = ({ kind, workingHours, downtimeMs }: JudgedOutcome) => {
    if (downtimeMs === NO_WAY_BACK) return Number.MAX_VALUE;
    return kind === 'patching' || downtimeMs === null ? 0 : workingHours;
  };
  const missed = all
    .filter(({ status }) => status === 'missed' || status === 'unknown')
    .toSorted(
      (a, b) => weightOf(b) - weightOf(a) || Number(a.kind === 'patching') - Number(b.kind === 'patching'),
    );
  return missed.at(0) ?? judgeOutcome(outcomes.host!, targets);
};

/** Returns the nearest cheaper design, or else what the next larger sum would buy. */
const alternativeTo = (column: DesignColumn, decision: Recommendation): Omit<Contender, 'outcome'> => {
  const cheaper = rivalOf(column, decision);
  const [next] = decision.columns
    .filter((one) => one !== column)
    .toSorted((a, b) => +b.design.hasCluster - +a.design.hasCluster || a.bill.total - b.bill.total)
    .concat(column);
  const other = cheaper ?? next;
  const { hosts } = other.design;
  if (hosts !== column.design.hosts) return { name: `With ${formatQuantity(hosts, 'host')}`, column: other };
  return { name: cheaper ? 'Cheaper' : other === column ? 'Proposed' : 'Costlier', column: other };
};

/** The table of `request` must be complete, and have targets. */
export const outlineOf = (request: DecisionToPresent): Outline => {
  const { decision } = request;
  const { all, excluded, yours, recommended, closest, alreadyOwned, targets } = decision;
  // For a company on VMware, `yours` is the same hardware after a move.
  const open =
    [...all, ...excluded].find(({ design }) => design.source.kind === 'open' && design.staysOnVmware) ??
    yours;
  const isRunning = alreadyOwned && !open.design.isProposed && !isStillDue(open.bill);
  const [column, isPurchase] = [(recommended ?? closest)!, !comparesYours(decision)];
  const other = isPurchase
    ? alternativeTo(column, decision)
    : { name: isRunning ? 'Today' : open.design.isProposed ? 'Assumed' : 'First plan', column: open };
  const today = { ...other, outcome: costliestIn(other.column, targets) };
  const outcome = judgeOutcome(
    sameFailureIn(column.design.outcomes[today.outcome.kind]!, today.outcome),
    targets,
  );
  const chosen =
    column === today.column ? today : { name: recommended ? 'Proposed' : 'At best', column, outcome };
  return { ...request, isRunning, isPurchase, today, chosen };
};
