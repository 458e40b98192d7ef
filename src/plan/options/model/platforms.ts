/** Compares staying on VMware with moving, and finds what would reverse the decision. */

import { sumOf } from '../../../lib/format/numbers.ts';
import type { EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { amountOf } from './bill-items.ts';
import { retainedHostsText } from './names.ts';
import { rebuiltHostsText } from './rebuilt.ts';
import { bestOf, type DesignColumn, type Recommendation } from './recommend.ts';
import { replacesHosts, type FailureOutcomes, type FailureOutcome } from './table.ts';

const stays = ({ key }: DesignColumn): boolean => key === 'stay';

export const otherPlatform = (best: DesignColumn, { all }: Recommendation): DesignColumn | null =>
  bestOf(all.filter((one) => stays(one) !== stays(best)));

/** No export says which licenses the company has, or whether it wants System Center. */
const totalWithout = (kind: 'isWindows' | 'isSystemCenter', { bill }: DesignColumn): number =>
  bill.total -
  sumOf(
    bill.lines.flatMap(({ items }) => items),
    (it) => (it[kind] ? amountOf(it) : 0),
  );

/** A smaller lead counts as a tie, because prices are estimates. */
const MIN_LEAD_SHARE = 0.02;

export const isTie = (best: DesignColumn, result: Recommendation): boolean => {
  const other = otherPlatform(best, result);
  return (
    other?.missed.length === 0 &&
    !(best.design.renewal ?? other.design.renewal)!.isQuoted &&
    other.bill.total < (1 + MIN_LEAD_SHARE) * best.bill.total
  );
};

export const designHostsText = ({ source, keeps, rebuilt }: DesignColumn['design']): string => {
  if (rebuilt) return rebuiltHostsText(rebuilt, 'our');
  return replacesHosts(source) ? 'new hosts' : keeps ? retainedHostsText(keeps, 'our') : 'our present hosts';
};

/** The break-even price is rounded to this step, away from the present price, so that the decision has reversed by then. */
const STEP = 10;

/**
 * Returns the yearly renewal price of today's hosts `at` which the other platform wins, and the `winner` beyond it. Each
 * design that stays licenses different cores, so the `last` to win need not be the best one now. Null if no price
 * reverses the decision.
 */
export const renewalTurn = (best: DesignColumn, result: Recommendation) => {
  if (otherPlatform(best, result)?.missed.length !== 0) return null;
  const meeting = result.all.filter(({ missed }) => missed.length === 0);
  const [staying, move] = [meeting.filter(stays), bestOf(meeting.filter((one) => !stays(one)))!];
  // The yearly amount of a bill is rounded.
  const rounding = stays(best) ? 1 : -1;
  const evens = staying.map(({ bill, design }) => {
    const paid = bill.lines.find(({ key }) => key === 'subscription')?.perYear ?? 0;
    return (paid + rounding + (move.bill.total - bill.total) / result.years) * design.renewal!.share;
  });
  const even = Math.max(...evens);
  const last = staying[evens.indexOf(even)];
  const at = STEP * (stays(best) ? Math.ceil : Math.floor)(even / STEP);
  const winner = stays(best) ? move : { ...last, bill: { ...last.bill, total: move.bill.total } };
  return even > 0 ? { at, winner, last, isLastBest: last === bestOf(staying) } : null;
};

const renewalText = (best: DesignColumn, result: Recommendation): string => {
  const [turn, { currency }] = [renewalTurn(best, result), result];
  if (!turn) return 'No discount on VMware would change that.';
  const { perYear, isQuoted } = turn.last.design.renewal!;
  const other = turn.isLastBest ? '' : `, staying on ${designHostsText(turn.last.design)}`;
  return `That reverses if renewing today’s hosts costs ${stays(best) ? 'over' : 'under'} ${amountText(turn.at, currency)} a year (${isQuoted ? 'entered' : 'estimated'}: ${amountText(perYear, currency)})${other}.`;
};

/** Empty unless both platforms meet the targets. */
export const reversalText = (best: DesignColumn, result: Recommendation): string => {
  if (otherPlatform(best, result)?.missed.length !== 0) return '';
  const meeting = result.all.filter(({ missed }) => missed.length === 0);
  const deciding = (['isWindows', 'isSystemCenter'] as const)
    .filter(
      (kind) =>
        stays(best) !==
        stays(meeting.reduce((a, b) => (totalWithout(kind, b) < totalWithout(kind, a) ? b : a), best)),
    )
    .map((kind) => (kind === 'isWindows' ? 'new Windows licenses' : 'System Center'));
  const bare = (it: DesignColumn) =>
    totalWithout('isWindows', it) + totalWithout('isSystemCenter', it) - it.bill.total;
  const without =
    deciding.join(' or without ') ||
    (stays(best) !== stays(meeting.reduce((a, b) => (bare(b) < bare(a) ? b : a), best)) &&
      'new Windows licenses and System Center');
  const ofLicenses = without ? ` Without ${without}, ${stays(best) ? 'moving' : 'staying'} wins.` : '';
  return renewalText(best, result) + ofLicenses;
};

const OF_VMWARE = new Set<EvidenceTopic>(['vmware', 'ha-off', 'admission-off', 'monitoring-off']);

/** Drops the VMware findings after a move, so that the opened datacenter is not offered that move again. */
export const evidenceAfter = (chosen: DesignColumn, { evidence }: Scenario): Scenario['evidence'] =>
  evidence?.filter(
    ({ topic, product }) => stays(chosen) || !(OF_VMWARE.has(topic) || product?.startsWith('ESXi')),
  );

/** The shortest interval of vSphere Replication without a further subscription. */
export const VSPHERE_REPLICATION_MS = 5 * MINUTE;

/** Adjusts outcomes for VMware. Failures are simulated with Hyper-V Replica, whose copies are fresher. */
export const outcomesOnVmware = (played: Partial<FailureOutcomes>): Partial<FailureOutcomes> => {
  const slower = (it: FailureOutcome): FailureOutcome => ({
    ...it,
    lostWorkMs: it.lostWorkMs && Math.max(it.lostWorkMs, VSPHERE_REPLICATION_MS),
    ...(it.services && { services: it.services.map((one) => ({ ...one, cases: one.cases.map(slower) })) }),
  });
  return Object.fromEntries(Object.values(played).map((one) => [one.kind, slower(one.onVmware ?? one)]));
};
