/** The boards of the talk about a proposal. They have the figures of Options, in fewer words. */
import type { StoryInput } from '../schema.ts';
import type { PlanOption } from '../../../plan/options/model/option.ts';
import {
  type FailureKind,
  FAILURE_KINDS,
  FAILURE_LABELS,
} from '../../../simulation/domain/failures/strike.ts';
import { allowedRangeText } from '../../../plan/options/model/text.ts';
import { spokenCell } from '../continuity/boards.ts';
import {
  missedBy,
  meetsAll,
  findOutFor,
  type OptionComparison,
} from '../../../plan/options/model/comparison.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { LINE_LABELS } from '../../../plan/bill/model/bill.ts';
import { remainingRisksOf, estimatesText } from '../../../plan/options/model/proposal-text.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';

type Board = NonNullable<StoryInput['beats'][number]['table']>;

const MAX_COLUMNS = 4;
const SHOWN = { failures: 3, lines: 3, name: 20 };

const cellIn = ({ results }: PlanOption, failure: FailureKind): Cell => results[failure]!.cell;

export const failuresBoard = (option: PlanOption, before: PlanOption | null): Board => ({
  heading: 'Longest downtime',
  columns: ['Allowed', ...(before ? ['Today', 'Proposed'] : ['Result'])],
  rows: FAILURE_KINDS.map((failure) => ({
    label: FAILURE_LABELS[failure],
    values: [
      allowedRangeText(option.services, failure),
      ...[before ?? [], option].flat().map((it) => spokenCell(cellIn(it, failure))),
    ],
  })),
  note: 'Simulated, not measured. ✗ misses its target. Ransomware can take three times as long, or months.',
});

/** Today, the proposal and the other platform come first, and then the options nearest in price. */
const shownOptions = (option: PlanOption, comparison: OptionComparison): PlanOption[] => {
  const options = comparison.options.filter(
    ({ kind }) => kind !== 'former' && !(kind === 'today' && comparison.isAssumed),
  );
  const gapOf = ({ bill }: PlanOption) => Math.abs(bill.total - option.bill.total);
  const wanted = new Set([
    option,
    ...options.filter(({ key }) => key === 'today' || key === 'stay'),
    ...options.toSorted((a, b) => gapOf(a) - gapOf(b)),
  ]);
  const shown = [...wanted].slice(0, MAX_COLUMNS);
  return comparison.options.filter((it) => shown.includes(it));
};

export const optionsBoard = (option: PlanOption, comparison: OptionComparison): Board => {
  const options = shownOptions(option, comparison);
  const varietyOf = (failure: FailureKind) =>
    new Set(options.map((it) => cellIn(it, failure).verdict)).size +
    new Set(options.map((it) => spokenCell(cellIn(it, failure)))).size / 10;
  const differing = FAILURE_KINDS.toSorted((a, b) => varietyOf(b) - varietyOf(a)).slice(0, SHOWN.failures);
  return {
    // A name is never cut, so that a neutral one can replace it.
    columns: options.map(({ name }, i) => (name.length <= SHOWN.name ? name : `Option ${i + 1}`)),
    rows: [
      ...FAILURE_KINDS.filter((it) => differing.includes(it)).map((failure) => ({
        label: FAILURE_LABELS[failure],
        values: options.map((it) => spokenCell(cellIn(it, failure))),
      })),
      {
        label: 'Targets',
        values: options.map((it) =>
          missedBy(it).length > 0
            ? `✗ ${missedBy(it).length} missed`
            : meetsAll(it)
              ? 'All met'
              : 'Not known',
        ),
      },
      {
        label: `In ${termText(comparison)}`,
        values: options.map(({ bill }) => amountText(bill.total, comparison.currency)),
      },
    ],
  };
};

/** The largest purchases have a row each, and all others share the last. */
export const decisionBoard = (option: PlanOption, comparison: OptionComparison): Board => {
  const [{ bill }, { currency }] = [option, comparison];
  const bought = bill.lines.filter(({ now }) => now > 0).sort((a, b) => b.now - a.now);
  const own = bought.length > SHOWN.lines ? bought.slice(0, SHOWN.lines - 1) : bought;
  const rest = bill.now - sumOf(own, ({ now }) => now);
  const lines = [
    ...own.map(({ key, now }) => ({ label: LINE_LABELS[key], now })),
    ...(rest > 0 ? [{ label: 'All else', now: rest }] : []),
  ];
  const risks = remainingRisksOf(option);
  const risk = risks.find(({ isMissed }) => isMissed) ?? risks.at(-1);
  return {
    sums: [
      { label: 'Now', value: amountText(bill.now, currency) },
      { label: 'Each year', value: amountText(bill.perYear, currency) },
      { label: `In ${termText(comparison)}`, value: amountText(bill.total, currency) },
    ],
    rows: [
      ...(lines.length > 0
        ? lines.map(({ label, now }) => ({ label, detail: `${amountText(now, currency)} now` }))
        : [{ label: 'Purchases', detail: 'None' }]),
      ...(risk ? [{ label: risk.isMissed ? 'Still missed' : 'We accept', detail: risk.text }] : []),
    ],
    note: sentences(
      findOutFor(option, comparison).length > 0 && 'This is a budget, not yet an order.',
      estimatesText(bill),
      'The proposal lists the conditions.',
    ),
  };
};
