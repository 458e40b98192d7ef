/** The boards of the talk about a proposal. They have the figures of Options, in fewer words. */
import type { StoryInput } from '../schema.ts';
import type { PlanOption, OptionResult } from '../../../plan/options/model/option.ts';
import {
  type FailureKind,
  FAILURE_KINDS,
  FAILURE_LABELS,
} from '../../../simulation/domain/failures/strike.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import type { BoardCell } from '../../../simulation/domain/replay/story.ts';
import { cellText, spokenName } from '../../../plan/risks/model/table/text.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { same } from '../../../lib/same.ts';
import {
  type OptionComparison,
  missedBy,
  unknownIn,
  findOutFor,
} from '../../../plan/options/model/comparison.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { remainingRisksOf, estimatesText } from '../../../plan/options/model/proposal-text.ts';
import { LINE_LABELS } from '../../../plan/bill/model/bill.ts';

type Board = NonNullable<StoryInput['beats'][number]['table']>;

const SHOWN = { columns: 4, failures: 3, name: 20, service: 22, caption: 60 };

const cellIn = ({ results }: PlanOption, failure: FailureKind): Cell => results[failure]!.cell;

/** A room takes "~" for a minus. */
const resultOf = (cell: Cell): BoardCell => {
  const isJudged = cell.verdict === 'met' || cell.verdict === 'missed' || cell.verdict === 'noCopy';
  return {
    value: cellText(cell, '').time,
    ...(isJudged && { verdict: cell.verdict as BoardCell['verdict'] }),
  };
};

/** Says why a result falls short, or else what work it loses. A name is never cut, so that a neutral one can replace it. */
const detailOf = ({ cell, cells }: OptionResult): string | undefined => {
  const [{ verdict, misses, lostWorkMs, service }, { loss }] = [cell, cellText(cell, '')];
  const failing = cells.filter((it) => (verdict === 'noCopy' ? it.verdict === 'noCopy' : isMiss(it)));
  const who =
    failing.length === 1 && service.length <= SHOWN.service
      ? spokenName(service)
      : formatQuantity(failing.length, 'service');
  if (verdict === 'noCopy') return failing.length > 0 ? `of ${who}` : undefined;
  if (verdict === 'missed' && misses.downtime) return `for ${who}`;
  return (isMiss(cell) || lostWorkMs ? loss : undefined) ?? undefined;
};

export const failuresBoard = (option: PlanOption, before: PlanOption | null): Board => ({
  heading: 'Longest downtime',
  columns: before ? ['Today', { label: 'Proposed', proposed: true }] : [{ label: 'Result' }],
  rows: FAILURE_KINDS.map((failure) => {
    const values = [before ?? [], option].flat().map(({ results }) => ({
      ...resultOf(results[failure]!.cell),
      detail: detailOf(results[failure]!),
    }));
    const isSame = before !== null && same(values[0], values[1]) && !isMiss(cellIn(option, failure));
    return { label: FAILURE_LABELS[failure], failure, values, ...(isSame && { look: 'quiet' as const }) };
  }),
  note: '✓ Every service meets its target. No mark: no target is set. Simulated, not measured; ransomware can take far longer.',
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
  const shown = [...wanted].slice(0, SHOWN.columns);
  return comparison.options.filter((it) => shown.includes(it));
};

/** Without room for a second text, a result that misses only by its lost work shows that. */
const briefResultOf = (cell: Cell): BoardCell => {
  const { loss } = cellText(cell, '');
  const isOfLoss = cell.verdict === 'missed' && !cell.misses.downtime && cell.downtimeMs !== null && loss;
  return isOfLoss ? { value: 'Missed', detail: loss, verdict: 'missed' } : resultOf(cell);
};

export const optionsBoard = (option: PlanOption, comparison: OptionComparison): Board => {
  const options = shownOptions(option, comparison);
  const varietyOf = (failure: FailureKind) =>
    new Set(options.map((it) => cellIn(it, failure).verdict)).size +
    new Set(options.map((it) => resultOf(cellIn(it, failure)).value)).size / 10;
  const differing = FAILURE_KINDS.toSorted((a, b) => varietyOf(b) - varietyOf(a)).slice(0, SHOWN.failures);
  const metIn = (it: PlanOption) => FAILURE_KINDS.length - new Set([...missedBy(it), ...unknownIn(it)]).size;
  return {
    columns: options.map((it, i) => ({
      // A name is never cut, so that a neutral one can replace it.
      label: it.name.length <= SHOWN.name ? it.name : `Option ${i + 1}`,
      ...(it.caption && it.caption.length <= SHOWN.caption && { detail: it.caption }),
      ...(it === option && { proposed: true }),
    })),
    rows: [
      {
        label: 'Targets met in',
        look: 'large',
        values: options.map((it) => ({
          value: String(metIn(it)),
          detail: `of ${FAILURE_KINDS.length} failures`,
        })),
      },
      ...FAILURE_KINDS.filter((it) => differing.includes(it)).map((failure) => ({
        label: FAILURE_LABELS[failure],
        failure,
        values: options.map((it) => briefResultOf(cellIn(it, failure))),
      })),
      {
        label: `In ${termText(comparison)}`,
        look: 'large',
        values: options.map(({ bill }) => amountText(bill.total, comparison.currency)),
      },
    ],
    note: 'The blue frame marks the proposal. Times are the longest downtime. Simulated, not measured.',
  };
};

/** The largest purchase has a row, all others share the second, and the third is the upkeep. */
export const decisionBoard = (option: PlanOption, comparison: OptionComparison): Board => {
  const [{ bill }, { currency }] = [option, comparison];
  const [first, ...others] = bill.lines.filter(({ now }) => now > 0).sort((a, b) => b.now - a.now);
  const once = (label: string, now: number) => ({
    label,
    values: [{ value: amountText(now, currency), detail: 'once' }],
  });
  const risks = remainingRisksOf(option);
  const risk = risks.find(({ isMissed }) => isMissed) ?? risks.at(-1);
  const isBudget = findOutFor(option, comparison).length > 0;
  return {
    beside: true,
    heading: option.changes.length > 0 && comparison.isOwned ? 'The bill. Blue parts are new.' : 'The bill',
    columns: ['Amount'],
    rows: [
      ...(bill.now > 0 ? [once(LINE_LABELS[first.key], first.now)] : []),
      ...(others.length > 0
        ? [once(others.length > 1 ? 'All other purchases' : LINE_LABELS[others[0].key], bill.now - first.now)]
        : []),
      { label: 'Running costs', values: [{ value: amountText(bill.perYear, currency), detail: 'a year' }] },
    ],
    sums: [
      {
        label: `In ${termText(comparison)}`,
        value: amountText(bill.total, currency),
        detail: `${isBudget ? 'A budget' : estimatesText(bill) ? 'An estimate' : 'As quoted'}, without tax or backup software`,
      },
    ],
    ...(risk && { note: `${risk.isMissed ? 'Still missed' : 'We still accept'}: ${risk.text}` }),
  };
};

/** Returns the names of what the picture of the decision draws as new. */
export const additionsOf = ({ sketch, setup }: PlanOption, today: PlanOption): string[] => {
  const parts = [...sketch.sites.flatMap(({ hosts, stores }) => [...hosts, ...stores]), ...sketch.outside];
  const replicated = new Set(today.setup.vms.flatMap(({ name, replica }) => (replica ? name : [])));
  return [
    ...parts.flatMap(({ name, isNew }) => (isNew ? name : [])),
    ...setup.vms.flatMap(({ name, replica }) => (replica && !replicated.has(name) ? name : [])),
  ];
};
