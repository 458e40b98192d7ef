/** The risks that remain with a design, for those who sign the paper or watch the story. */
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';

import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';

import { capitalizeFirst } from '../../risks/model/page/wording.ts';
import { designPhraseOf, rivalOf, saferIn } from './alternatives.ts';
import { outcomeTimeText, roundedTimeText } from './cell-text.ts';
import { fallbackFor } from './conditions.ts';
import { type DesignColumn, type Recommendation } from './recommend.ts';
import { retainingText } from './replacing.ts';
import type { FailureOutcome } from './table.ts';
import {
  TARGET_ROW_LABELS,
  TARGET_ROWS,
  type TargetRow,
} from '../../../simulation/domain/targets/targets.ts';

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

export const acceptedRisks = (
  column: DesignColumn,
  result: Recommendation,
  workingHour: number,
): AcceptedRisk[] =>
  TARGET_ROWS.flatMap((row) => {
    const [cell, title] = [column.cells[row]!, TARGET_ROW_LABELS[row]];
    if (cell.status !== 'accepted' || cell.downtimeMs === 0) return [];
    if (cell.downtimeMs === null) return { title, harm: 'the result is unknown.', otherwise: '' };
    const cost = row === 'patching' ? 0 : cell.workingHours * workingHour;
    const down = sentences(
      `${outcomeTimeText(cell, 'about ')} down`,
      cost >= 1 && `(${roughText(cost, result.currency)})`,
    );
    const lost = cell.lostWorkMs > 0 ? `, and up to ${roundedTimeText(cell.lostWorkMs)} of work lost` : '';
    return { title, harm: `${down}${lost}.`, otherwise: otherwiseText(row, column, result) };
  });

const UNTESTED = { pool: 'a damaged pool', array: 'an array that loses its data', local: 'a failed restore' };

/**
 * Returns the risks outside the targets, which cover one failure at a time. Replicas do not start automatically, so two
 * nodes with replicas are still a pair.
 */
export const untargetedRisks = ({ design: { hosts, hasCluster, shape, clusters = [] } }: DesignColumn) => {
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
    {
      title: 'Outside our targets',
      harm: `${hosts > 2 ? double : ''}ransomware, ${clusters.length > 1 ? 'storage that loses data' : UNTESTED[shape.storage]}, and application faults.`,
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
