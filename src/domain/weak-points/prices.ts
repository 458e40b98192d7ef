/** The prices of the fixes of an analysis, and their words. The amounts are those of Cost. */
import { sumOf } from '../../format/numbers.ts';
import { sentences } from '../diagnosis/wording.ts';
import { amountText } from '../money/amount-text.ts';
import type { ChangeValue } from '../money/change-value.ts';
import type { Overlap } from '../money/overlap.ts';
import { minutesText, termText } from '../money/plan-text.ts';
import { same } from '../same.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { isSingle, lossOf } from './analysis.ts';
import type { Analysis, CaseKind, Trial, WeakPoint, WeakPointsJob } from './analysis.ts';
import { mendOf, otherWeaknesses } from './weak-point-text.ts';

export type PriceQuestion = { job: WeakPointsJob; trials: Trial[] };

export type FixValue = ChangeValue & { overlap: Overlap };

/** In the order of the trials; null for one that cannot be priced. */
export type Prices = (FixValue | null)[];

export type AskPrices = (question: PriceQuestion) => Promise<Prices>;

/** All that the page offers to apply, as far as it is known. */
export const trialsIn = (analysis: Analysis): Trial[] => [
  ...analysis.weakPoints.flatMap(({ remedy }) => remedy?.found ?? []),
  ...(analysis.isComplete ? otherWeaknesses(analysis).map(mendOf) : []),
];

const costText = (value: ChangeValue): string => {
  const { price, currency, caveats } = value;
  if (Math.round(price) === 0) return caveats.length > 0 ? 'Not priced.' : 'Nothing to buy.';
  return `Costs ${amountText(Math.abs(price), currency)}${price < 0 ? ' less' : ''} over ${termText(value)}.`;
};

/** Cost has a rate for these failures. Of controllers and adapters, it has one only for those without a spare. */
const hasRate = (kind: CaseKind, { changes }: Trial): boolean =>
  kind === 'controller' || kind === 'adapter'
    ? changes.some((it) => it.kind === 'secondController' || it.kind === 'teamedAdapters')
    : !['directory', 'siteLink', 'path'].includes(kind);

/** Of the average virtual machine. Failures that come one after the other may be survived, so this is an upper bound. */
const overlapIn = ({ cells, machines }: Analysis, { kind, cases }: WeakPoint, overlap: Overlap): SimMs =>
  kind === 'pair' || kind === 'maintenance'
    ? (overlap[kind] * sumOf(cases, (place) => lossOf(cells[place]!).down)) / Math.max(1, machines)
    : 0;

const savingText = (analysis: Analysis, trial: Trial, { savedMs, overlap }: FixValue): string => {
  const points = analysis.weakPoints.filter(({ remedy }) => same(remedy?.found, trial));
  const overlapMs = sumOf(points, (point) => overlapIn(analysis, point, overlap));
  const ms = savedMs + overlapMs;
  const isSlight = Math.abs(ms) < MINUTE / 2;
  if (ms < 0 && !isSlight) return `Adds ${minutesText(-ms)} of downtime a year.`;
  if (trial.repairs && isSlight) return 'Cost already assumes the repair.';
  if (!isSlight)
    return `Saves ${overlapMs < MINUTE / 2 ? '' : 'up to '}${minutesText(ms)} of downtime a year.`;
  if (points.length === 0 || !points.every(({ kind }) => hasRate(kind, trial)))
    return 'Saving unknown: Cost has no rate for this failure.';
  return points.every(isSingle)
    ? 'Saves under 1 min a year.'
    : 'Saves seconds a year if hosts fail independently.';
};

/** `saving`: the downtime that the fix saves in a year, or why that is not known, in a sentence. */
export type ToldValue = ChangeValue & { saving: string };

export const toldValue = (analysis: Analysis, trial: Trial, value: FixValue): ToldValue => ({
  ...value,
  saving: savingText(analysis, trial, value),
});

export const priceWords = (value: ToldValue | null): { cost: string; rest: string } =>
  value
    ? { cost: costText(value), rest: sentences(...value.caveats, value.saving) }
    : { cost: 'No price was calculated.', rest: '' };
