/** The risks that remain with a design, for those who sign the paper or watch the story. */
import { MISSING_ENTRIES } from '../../../simulation/domain/backup/stores.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';

import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';

import { designPhraseOf, rivalOf, saferIn } from './alternatives.ts';
import { noWayBackText, outcomeTimeText } from './cell-text.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { fallbackFor } from './conditions.ts';
import { type DesignColumn, type Recommendation } from './recommend.ts';
import { retainingText } from './replacing.ts';
import { type FailureOutcome, hasNoWayBack } from './table.ts';
import { TARGET_ROWS, type TargetRow } from '../../../simulation/domain/targets/targets.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import { FAILURE_LABELS } from '../../../simulation/domain/failures/strike.ts';

/** `otherwise`: what it would cost not to accept the risk; empty if no design helps. */
export type AcceptedRisk = { title: string; harm: string; otherwise: string };

const otherwiseText = (row: TargetRow, column: DesignColumn, result: Recommendation): string => {
  const better = saferIn(row, column, result);
  if (!better) return '';
  const cell = better.cells[row]!;
  const effect = cell.downtimeMs === 0 ? 'avoid that' : `cut that to ${outcomeTimeText(cell, 'about ')}`;
  const more = amountText(better.bill.total - column.bill.total, result.currency);
  return `For ${more} more over ${termText(result)}, ${designPhraseOf(better, result)} would ${effect}.`;
};

/** `cost`: of the downtime, or 0 to leave it out. */
const harmText = (outcome: FailureOutcome, cost: number, currency: string): string => {
  const { downtimeMs, lostWorkMs, lacksStore } = outcome;
  if (downtimeMs === null)
    return `the result ${lacksStore ? `depends on ${MISSING_ENTRIES[lacksStore.missing]}` : 'is unknown'}.`;
  if (hasNoWayBack(outcome)) return `${noWayBackText(outcome)}, because ${outcome.cause}.`;
  const down = sentences(
    `${outcomeTimeText(outcome, 'about ')} down`,
    cost >= 1 && `(${roughText(cost, currency)})`,
  );
  return `${down}${lostWorkMs > 0 ? `, and up to ${roundedTimeText(lostWorkMs)} of work lost` : ''}.`;
};

export const acceptedRisks = (
  column: DesignColumn,
  result: Recommendation,
  workingHour: number,
): AcceptedRisk[] =>
  TARGET_ROWS.flatMap((row) => {
    const cell = column.cells[row]!;
    const title = FAILURE_LABELS[cell.kind];
    const whole = column.design.outcomes[row]!;
    if (
      cell.service &&
      cell.status === 'met' &&
      (whole.downtimeMs ?? Infinity) > 2 * cell.downtimeMs! &&
      whole.assumed.length > 0
    )
      return {
        title: `${title}, machines without a target`,
        harm: harmText(whole, 0, result.currency),
        otherwise: '',
      };
    if (cell.status !== 'accepted' || cell.downtimeMs === 0) return [];
    const harm = harmText(cell, row === 'patching' ? 0 : cell.workingHours * workingHour, result.currency);
    return { title, harm, otherwise: cell.downtimeMs === null ? '' : otherwiseText(row, column, result) };
  });

/** Returns what ransomware does to a design. Its time has the range of real recoveries (R-2107). */
const attackRisks = ({ outcomes }: DesignColumn['design']) => {
  const attack = outcomes.site?.attack;
  if (!attack || attack.downtimeMs === 0) return [];
  // Most designs have this risk, and a longer sentence would push the reasons for the decision off the signed page.
  if (hasNoWayBack(attack))
    return [
      {
        title: 'Ransomware',
        harm: `${formatQuantity(attack.machines, 'machine loses', 'machines lose')} everything.`,
      },
    ];
  const isTimed = attack.downtimeMs !== null;
  const harm = harmText(attack, 0, '') + (isTimed ? ' Expect half to three times as long.' : '');
  return [{ title: 'Ransomware', harm }];
};

const UNTESTED = { pool: 'a damaged pool', array: 'an array that loses its data', local: 'a failed restore' };

/**
 * Returns the risks outside the targets, which cover one failure at a time. Replicas do not start automatically, so two
 * nodes with replicas are still a pair.
 */
export const untargetedRisks = ({ design }: DesignColumn) => {
  const { hosts, hasCluster, shape, clusters = [] } = design;
  const hasReplicas = hosts > 2 && hasCluster && hosts - (shape.replicaHosts ?? 0) === 2;
  const pair = {
    title: `Both ${hasReplicas ? 'nodes' : 'hosts'} fail, or one while the other is patched`,
    harm: `all machines are down${hasReplicas ? ' until we fail over' : ''}.`,
  };
  const isPair = (hosts === 2 && clusters.filter((it) => it.hosts.length > 0).length < 2) || hasReplicas;

  const double =
    hasCluster && !isPair
      ? 'double failures, failures during patching, '
      : `${isPair ? 'other ' : ''}double failures, `;
  return [
    ...(isPair ? [pair] : []),
    ...attackRisks(design),
    {
      title: 'Outside our targets',
      harm: `${hosts > 2 ? double : ''}${clusters.length > 1 ? 'storage that loses data' : UNTESTED[shape.storage]}, and application faults.`,
    },
  ];
};

/** A manual failover needs an administrator on call, which the signer has to know. */
export const needsOnCall = ({ assumed }: FailureOutcome): boolean =>
  assumed.includes('siteDecisionMinutes') || assumed.includes('standbyMinutes');

export const waitsForRepair = (outcome: FailureOutcome): boolean =>
  outcome.assumed.length > 0 && !needsOnCall(outcome);

/** Gives the cost of keeping the hardware, and the prices of designs that the signed page names but no column shows. */
export const alsoTestedLines = (chosen: DesignColumn, result: Recommendation): string[] => {
  const safer = TARGET_ROWS.map((row) => {
    const { status, downtimeMs } = chosen.cells[row]!;
    return status === 'accepted' && downtimeMs ? saferIn(row, chosen, result) : null;
  });
  const named = new Set([...safer, rivalOf(chosen, result), fallbackFor(chosen, result)]);
  const priced = [...named].flatMap((one) =>
    one && !result.columns.includes(one)
      ? `${capitalizeFirst(designPhraseOf(one, result))} would cost ${amountText(one.bill.total, result.currency)}.`
      : [],
  );
  return [retainingText(chosen, result), ...priced].filter(Boolean);
};
