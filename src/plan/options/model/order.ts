/** The order of the decision paper: a short headline, a list of steps, and what to find out before it can be signed. */

import { formatQuantity } from '../../../lib/format/format.ts';
import { capitalized, sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { DesignColumn, Recommendation } from './recommend.ts';
import type { BillLine } from './table.ts';
import { failureText } from './cell-text.ts';

export type OrderStep = { verb: string; items: string[] };

/**
 * Returns what keeps our present hosts from being judged, with the next step, or null. Smaller designs with them are then
 * not tried, so no order is final. Nothing is said if an open question may settle it.
 */
export const unjudgedHostsText = ({ yours, alreadyOwned, inquiry }: Recommendation): string | null => {
  if (!alreadyOwned || yours.design.isProposed) return null;
  const cell = yours.missed.map((row) => yours.cells[row]!).find(({ status }) => status === 'unknown');
  if (!cell || (!cell.gap && inquiry?.questions.length !== 0)) return null;
  return sentences(
    `Do our present hosts meet the target for ${failureText(cell)}?`,
    ...(cell.gap
      ? [capitalized(`${cell.gap.lacks}.`), cell.gap.next]
      : ['The simulation cannot tell, and Risks says why. To sign without it, accept this failure.']),
  );
};

/** Returns the open questions about an import. Unless there is none, the paper is a budget and has no line to sign. */
export const findOutFor = (result: Recommendation): string[] =>
  result.yours.design.clusters
    ? [
        ...(result.inquiry?.questions.map(({ fact }) => fact.question) ?? [
          'Do our assumptions change the order?',
        ]),
        unjudgedHostsText(result),
      ].filter((it) => it !== null)
    : [];

export const orderHeadline = (
  { key, design }: DesignColumn,
  { machines, alreadyOwned }: Recommendation,
): string => {
  const ours = `our ${formatQuantity(machines, 'machine')}`;
  if (key === 'stay') return `Keep ${ours} on VMware.`;
  if (key === 'sameHosts' || key === 'newHosts') return `Move ${ours} to Hyper-V.`;
  const sites = design.steps.addsSite ? ', with one more site' : ' in two sites';
  const hosts = formatQuantity(design.hosts, 'host') + (design.shape.sites === 2 ? sites : '');
  return alreadyOwned && design.steps.keeps.length > 0
    ? `Run ${ours} on ${hosts}.`
    : `Buy ${hosts} for ${ours}.`;
};

export const orderSteps = (
  { bill, design: { steps } }: DesignColumn,
  { alreadyOwned }: Recommendation,
): OrderStep[] => {
  const labelsOf = (...keys: BillLine['key'][]) =>
    bill.lines.flatMap(({ key, label }) => (keys.includes(key) ? label : []));
  return [
    { verb: 'Keep', items: alreadyOwned ? steps.keeps : [] },
    { verb: 'Buy', items: labelsOf('hosts', 'storage', 'network', 'licenses') },
    { verb: 'Build', items: steps.builds },
    { verb: 'Change', items: steps.changes },
    { verb: 'Pay for', items: labelsOf('upgrade', 'planned') },
    { verb: 'Retire', items: alreadyOwned && steps.retires ? [steps.retires] : [] },
    { verb: 'Close', items: alreadyOwned && steps.closes ? [steps.closes] : [] },
  ].filter(({ items }) => items.length > 0);
};
