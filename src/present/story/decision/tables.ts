/** The boards of the talk about a decision. They have the figures of Cost and of the decision paper, in fewer words. */
import { partsThatFit } from '../beat-texts.ts';
import { designPhraseOf, worstMissedCell } from '../../../plan/options/model/alternatives.ts';
import { BILL_LINE_LABELS } from '../../../plan/options/model/bill-items.ts';
import { outcomeTimeText } from '../../../plan/options/model/cell-text.ts';
import { targetText, roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { pricedConditions } from '../../../plan/options/model/conditions.ts';
import type { OrderStep } from '../../../plan/options/model/order.ts';
import type { DesignColumn } from '../../../plan/options/model/recommend.ts';
import { setbacksOf } from '../../../plan/options/model/replacing.ts';
import { type Bill, type DesignCandidate, targetRowOf } from '../../../plan/options/model/table.ts';
import {
  TARGET_ROW_LABELS,
  TARGET_ROWS,
  type TargetRow,
} from '../../../simulation/domain/targets/targets.ts';
import { beyondTodayText, type Decision } from '../../../plan/options/model/text.ts';
import { upgradeIn } from '../../../plan/options/model/upgrade.ts';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';
import { formatCount, formatMB } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { StoryInput } from '../schema.ts';
import type { Outline } from './outline.ts';
import {
  outcomeCellText,
  hostsText,
  outageLossText,
  outcomeResultText,
  spokenDowntime,
  readWordsIn,
} from './wording.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import { FAILURE_LABELS } from '../../../simulation/domain/failures/strike.ts';

type Table = NonNullable<StoryInput['beats'][number]['table']>;
type Payments = Pick<Bill, 'now' | 'perYear'>;

export const machinesTable = ({ decision: { machines, demand } }: Outline): Table => ({
  sums: [
    { label: 'Machines', value: formatCount(machines) },
    { label: 'Memory', value: formatMB(demand.ramMB) },
    { label: 'Virtual processors', value: formatCount(demand.vcpus) },
  ],
  rows: [
    { label: 'A machine', detail: 'is a virtual server, such as the one for mail.' },
    { label: 'A host', detail: 'is a physical server, which runs many machines.' },
  ],
});

const formText = ({ hasCluster, shape }: DesignCandidate): string => {
  if (hasCluster) return shape.storage === 'pool' ? 'Cluster, mirrored drives' : 'Cluster with array';
  return shape.replicaHosts ? 'Manual failover' : 'No failover';
};

/** The designs of Cost by price, each with its difference to the chosen one. */
export const optionsTable = ({ today, chosen, decision }: Outline): Table => {
  const columns = new Set([...decision.columns, today.column]);
  const amount = (value: number) => amountText(Math.abs(value), decision.currency);
  return {
    columns: [`Over ${termText(decision)}`, 'Difference', 'Targets'],
    rows: [...columns]
      .toSorted((a, b) => a.bill.total - b.bill.total)
      .map((column) => {
        const { design, bill, missed } = column;
        const more = bill.total - chosen.column.bill.total;
        return {
          label: hostsText(design),
          detail: formText(design),
          values: [
            amount(bill.total),
            column === chosen.column ? chosen.name : `${more < 0 ? '−' : '+'}${amount(more)}`,
            missed.length > 0 ? `✗ ${missed.length} missed` : 'Met',
          ],
        };
      }),
  };
};

export const targetsTable = ({ today, chosen, decision }: Outline): Table => {
  const designs = [...new Set([today, chosen])];
  const targets = decision.targets!;
  return {
    heading: 'Downtime',
    columns: ['Allowed', ...designs.map(({ name }) => name)],
    rows: TARGET_ROWS.map((row) => {
      const allowed = targets[`${row}Minutes`];
      return {
        label: TARGET_ROW_LABELS[row],
        values: [
          chosen.column.cells[row]!.service ? 'By service' : allowed === null ? 'Any' : targetText(allowed),
          ...designs.map(({ column }) => outcomeCellText(column.cells[row]!)),
        ],
      };
    }),
    ...(designs.some(({ column }) => column.missed.length > 0) && { note: '✗ Missed' }),
  };
};

/** With more rows than this, their texts are short, to keep within the words of a beat. */
const MAX_DESCRIBED = 2;

/** The failures that still take machines down for long, and those that no target covers. */
export const remainingTable = (outline: Outline): Table => {
  const { cells } = outline.chosen.column;
  const harmful = TARGET_ROWS.filter((row) => {
    const { status, downtimeMs, assumed } = cells[row]!;
    return downtimeMs !== 0 && (status !== 'met' || (assumed.length > 0 && row !== 'patching'));
  });
  const rows = harmful.map((row) => {
    const cell = cells[row]!;
    const [loss, isDescribed] = [outageLossText(cell, outline), harmful.length <= MAX_DESCRIBED];
    const parts = [
      `${spokenDowntime(cell)} down`,
      loss && (isDescribed ? `${loss} each time` : loss),
      cell.lostWorkMs > 0 && isDescribed && `${roundedTimeText(cell.lostWorkMs)} of work lost`,
    ];
    const detail = Number.isFinite(cell.downtimeMs) ? parts.filter(Boolean).join(', ') : spokenDowntime(cell);
    return { label: FAILURE_LABELS[cell.kind], detail };
  });
  const attack = outline.chosen.column.design.outcomes.site?.attack;
  if (attack && attack.downtimeMs !== 0)
    rows.push({
      label: 'Ransomware',
      detail: Number.isFinite(attack.downtimeMs)
        ? `${outcomeTimeText(attack, 'at least ')} down`
        : spokenDowntime(attack),
    });
  return {
    rows: [...rows, { label: 'Not covered', detail: 'Application faults, two failures at once' }],
    note:
      outline.workingHour > 0
        ? `One working hour lost: ${roughText(outline.workingHour, outline.decision.currency)}`
        : 'Losses are not priced.',
  };
};

/** A longer description of the cheaper design is left to the notes. */
const MAX_PHRASE_WORDS = 12;

export const cheaperTable = (outline: Outline, rival: DesignColumn): Table => {
  const { decision, chosen } = outline;
  const both = [chosen.column, rival];
  const row = rival.missed.length > 0 ? targetRowOf(worstMissedCell(rival).kind) : null;
  const losses = row ? both.map(({ cells }) => outageLossText(cells[row]!, outline)) : [];
  const phrase = designPhraseOf(rival, decision);
  return {
    ...(readWordsIn(phrase) <= MAX_PHRASE_WORDS && { heading: `Cheaper: ${phrase}` }),
    columns: [chosen.name, 'Cheaper'],
    rows: [
      {
        label: `Price over ${termText(decision)}`,
        values: both.map(({ bill }) => amountText(bill.total, decision.currency)),
      },
      ...(row
        ? [{ label: TARGET_ROW_LABELS[row], values: both.map(({ cells }) => outcomeCellText(cells[row]!)) }]
        : []),
      ...(losses[1] ? [{ label: 'Loss each time', values: losses.map((loss) => loss ?? '–') }] : []),
      ...rival.breaks.map((asset) => ({ label: `Keeps our ${asset}`, values: ['Yes', '✗ No'] })),
    ],
  };
};

/** The characters that all rows of the order may have together, and still be read on one slide. */
const ORDER_CHARACTERS = 900;
const ROW_CHARACTERS = 300;

/** What the money is for: the targets that are gained, or else the saving. */
const reasonStep = ({ today, chosen, decision, isRunning, isPurchase }: Outline): OrderStep => {
  if (isPurchase) return { verb: 'Why', items: ['the cheapest tested design that meets our targets'] };
  const { missed, cells, bill } = today.column;
  const saving = amountText(bill.total - chosen.column.bill.total, decision.currency);
  if (missed.length > 0 || !isRunning || chosen === today) {
    const gainText = (row: TargetRow) =>
      `${TARGET_ROW_LABELS[row]}: ${outcomeResultText(chosen.column.cells[row]!)} instead of ${outcomeResultText(cells[row]!)}`;
    return { verb: 'Less downtime', items: missed.map(gainText) };
  }
  const meets = `meets our targets ${bill.now === 0 ? 'without any purchase' : 'too'}`;
  return {
    verb: 'Why',
    items: [`today’s design ${meets}, but costs ${saving} more over ${termText(decision)}`],
  };
};

/** The limit of the format. */
const MAX_ROWS = 9;

/** As on the paper, because one line can be only memory, and the other need not close a site. */
const LINE_LABELS = { ...BILL_LINE_LABELS, hosts: 'Host hardware', retiring: 'Retirement' };

/** The lines of the bill, the largest first. Those that find no row are added up. */
export const pricesTable = ({ chosen, decision }: Outline): Table => {
  const { bill } = chosen.column;
  const totalOf = ({ now, perYear }: Payments) => now + decision.years * perYear;
  const added = (label: string, lines: readonly Payments[]) => ({
    label,
    now: sumOf(lines, ({ now }) => now),
    perYear: sumOf(lines, ({ perYear }) => perYear),
  });
  const lines = Array.from(
    Map.groupBy(bill.lines, ({ key }) => LINE_LABELS[key]),
    ([label, own]) => added(label, own),
  )
    .filter((line) => totalOf(line) !== 0)
    .toSorted((a, b) => b.now - a.now || b.perYear - a.perYear);
  const small =
    lines.length < MAX_ROWS ? [] : lines.toSorted((a, b) => totalOf(b) - totalOf(a)).slice(MAX_ROWS - 2);
  const rows = [
    ...lines.filter((line) => !small.includes(line)),
    ...(small.length > 0 ? [added('Other', small)] : []),
    added('Total', [bill]),
  ];
  return {
    columns: ['At the start', 'Each year'],
    rows: rows.map(({ label, now, perYear }) => ({
      label,
      values: [now, perYear].map((amount) => (amount === 0 ? '–' : amountText(amount, decision.currency))),
    })),
  };
};

const orderRows = (outline: Outline, { steps, findOut }: Decision): Table['rows'] => {
  const all = [
    ...steps.filter(({ verb }) => verb !== 'Pay for'),
    reasonStep(outline),
    { verb: 'Worse than now', items: setbacksOf(outline.chosen.column, outline.decision) },
    { verb: 'Find out first', items: findOut },
  ].filter(({ items }) => items.length > 0);
  const lengths = all.map(({ items }) => items.join('; ').length);
  // The short rows are whole, and the long ones share what is left.
  let max = ROW_CHARACTERS;
  while (lengths.reduce((sum, length) => sum + Math.min(length, max), 0) > ORDER_CHARACTERS) max -= 10;
  return all.map(({ verb, items }) => {
    const shown = partsThatFit(items, '; ', max);
    const rest = items.length - shown.length;
    const more = rest > 0 ? [`${shown.length > 0 ? `${rest} more` : 'Listed'} in the decision paper`] : [];
    return { label: verb, detail: [...shown, ...more].join('; ') };
  });
};

export const orderTable = (outline: Outline, order: Decision, priceYear: number): Table => {
  const { decision, chosen, money, targetsAssumed } = outline;
  const { currency, years } = decision;
  const { now, perYear, total, perYearToday = 0 } = chosen.column.bill;
  const sum = (label: string, amount: number, today = 0) => ({
    label,
    value: amountText(amount, currency),
    ...(today > 0 && { detail: beyondTodayText(amount - today, currency) }),
  });
  const isConditional =
    targetsAssumed ||
    pricedConditions(chosen.column, decision).length + chosen.column.design.caveats.length > 0;
  const rows = orderRows(outline, order);
  return {
    sums: [
      sum(order.findOut.length > 0 ? 'Budget at the start' : 'Due now', now),
      sum('Each year', perYear, perYearToday),
      // If Windows must be upgraded, continuing as today is not an option to compare with.
      sum(`Over ${termText(decision)}`, total, upgradeIn(chosen.column.bill) > 0 ? 0 : years * perYearToday),
    ],
    rows:
      rows.length > 0 ? rows : [{ label: 'Keep', detail: capitalizeFirst(chosen.column.design.equipment) }],
    note: [
      order.findOut.length > 0 && 'This is a budget, not yet an order.',
      money.quote > 0
        ? 'Prices before tax, scaled to our quote.'
        : `Estimated ${priceYear} prices before tax: get a quote.`,
      isConditional && 'The decision paper lists what to confirm.',
    ]
      .filter(Boolean)
      .join(' '),
  };
};
