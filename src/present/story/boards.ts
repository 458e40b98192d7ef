/**
 * The stage's boards about money: the company, failure rates, price against savings, the break-even, and the choice.
 * Every amount is a yearly figure from the plan of Averages, and all compare with one rival design. These are averages, so they
 * recommend nothing.
 */
import { amountText, roughText } from '../../simulation/domain/business-figures/amount-text.ts';
import type { DesignKey } from '../../simulation/domain/business-figures/designs.ts';
import { HOUR_ORIGIN_LABELS } from '../../simulation/domain/business-figures/hour-text.ts';
import {
  hasVerdict,
  minutesText,
  rivalsIn,
  termText,
  type PlanText,
} from '../../simulation/domain/business-figures/plan-text.ts';
import {
  breakEvenAtRate,
  breakEvenBetween,
  designIn,
  type BreakEven,
  type CostPlan,
  type DesignCost,
} from '../../simulation/domain/business-figures/plan.ts';
import { RATES, type RateName } from '../../simulation/domain/business-figures/rates.ts';
import type { Board, BoardCell, BoardName } from '../../simulation/domain/replay/story.ts';
import { formatCount, formatQuantity } from '../../lib/format/format.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { nameOfSide } from './planned-figures.ts';

export type BoardPlan = CostPlan & PlanText;

/** `finding` is the sentence that belongs above the board. */
export type BoardWithFinding = { finding: string; board: Board };

/** `label` names the design of the story, and `rivalLabel` its rival. */
export type Comparison = { label?: string; rival?: DesignKey; rivalLabel?: string };

/** The pictures of a story say "server" and "storage", where Averages says "host" and "array". */
const plainly = (text: string): string =>
  text
    .replaceAll(/\bhost(?=s?\b)/g, 'server')
    .replaceAll(/\bHost(?=s?\b)/g, 'Server')
    .replaceAll(/(?<=\d )array/g, 'storage array');

const withPlainLabels = (design: DesignCost): DesignCost => ({
  ...design,
  ...(design.key !== 'open' && { name: plainly(design.name), phrase: plainly(design.phrase) }),
  equipment: plainly(design.equipment),
});

const named = (design: DesignCost, name?: string): DesignCost =>
  name === undefined
    ? design
    : {
        ...design,
        name,
        phrase: nameOfSide(name).phrase.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase()),
      };

/** Returns the plan with a story's rival and names. If the rival is a cluster, no cheaper cluster is offered. */
export const compared = (plan: BoardPlan, { label, rival, rivalLabel }: Comparison): BoardPlan => {
  const against = plan.designs.find(({ key }) => key === rival) ?? rivalsIn(plan)[1];
  const names = { open: label, [against.key]: rivalLabel } as Partial<Record<DesignKey, string>>;
  const designs = plan.designs.map((design) => named(withPlainLabels(design), names[design.key]));
  const clusters = plan.breakEvens.slice(0, against.hasCluster ? 1 : 2);
  const breakEvens = clusters.map(({ cluster }) => breakEvenBetween(designIn(plan, cluster), against, plan));
  return { ...plan, designs, breakEvens };
};

/** Rounds to whole amounts, so that the figures of a board add up. */
export const yearlyAmount = (amount: number, { years }: BoardPlan): number => Math.round(amount / years);

const bar = (amount: number, { currency }: BoardPlan, tone: BoardCell['tone']): BoardCell => ({
  value: amountText(amount, currency),
  amount,
  tone,
});

const hourOf = (plan: BoardPlan): string => amountText(plan.workingHour, plan.currency);

const stoppedText = ({ workloads }: BoardPlan): string =>
  `with ${workloads === 1 ? 'the machine' : `all ${formatCount(workloads)} machines`} stopped`;

const basisText = (plan: BoardPlan): string =>
  `Prices of ${plan.basis.priceYear}, ${formatQuantity(plan.employees, 'employee')}, ${hourOf(plan)} for a working hour ${stoppedText(plan)} (${HOUR_ORIGIN_LABELS[plan.hourFrom]}).`;

const company = (plan: BoardPlan): BoardWithFinding => {
  const [own, rival] = rivalsIn(plan);
  const [{ priceYear }, staff] = [plan.basis, formatQuantity(plan.employees, 'employee')];
  const listed = plan.quoteShare === 1 ? 'US list prices before tax' : 'Scaled to your quote';
  const rows = [
    ['Prices', `${listed}, spread over ${termText(plan)}`, String(priceYear)],
    ['The company', `It runs ${formatQuantity(plan.workloads, 'virtual machine')}`, staff],
    [
      'A working hour of downtime',
      `An hour ${stoppedText(plan)}; ${HOUR_ORIGIN_LABELS[plan.hourFrom]}`,
      hourOf(plan),
    ],
    ['The proposal', own.equipment, own.name],
    [rival.hasCluster ? 'Its rival' : 'Its rival, without a cluster', rival.equipment, rival.name],
  ];
  return {
    finding: `Prices of ${priceYear}, for ${hasVerdict(plan) ? 'a' : 'an assumed'} company of ${staff}.`,
    board: {
      heading: 'What all figures rest on',
      rows: rows.map(([label, detail, value]) => ({ label, detail, cells: [{ value }] })),
      note: plan.working,
    },
  };
};

const NEVER = { perYear: 0, loss: 0 };

const failureOf = ({ failures }: DesignCost, name: RateName) =>
  failures.find((one) => one.name === name) ?? NEVER;

const isWhole = (count: number): boolean => Math.abs(count / Math.round(count) - 1) < 0.02;

/** Such as `once in 20 years`, `3 times in 10 years` or `3 times a year`. Years are whole. */
export const oftenText = (perYear: number): string => {
  const rough = (count: number) => count.toLocaleString('en-US', { maximumSignificantDigits: 2 });
  if (perYear === 0) return 'never';
  if (rough(perYear) === '1') return 'once a year';
  if (perYear > 1) return `${rough(perYear)} times a year`;
  if (perYear <= 0.1 || isWhole(1 / perYear)) return `once in ${formatCount(Math.round(1 / perYear))} years`;
  const years = [10, 20].find((span) => isWhole(span * perYear)) ?? 100;
  return `${Math.round(years * perYear)} times in ${years} years`;
};

/** Against another cluster, the proposal is a second site. */
const insuredFailure = (plan: BoardPlan): RateName =>
  rivalsIn(plan)[1].hasCluster ? 'siteDestroyed' : 'serverStops';

/** Says how often the failure occurs that the design protects against. */
export const oddsText = (plan: BoardPlan): string => {
  const [[own, rival], name] = [rivalsIn(plan), insuredFailure(plan)];
  const perYear = rival.hasCluster
    ? failureOf(rival, name).perYear
    : failureOf(own, name).perYear / own.hosts;
  return `${rival.hasCluster ? 'A site is destroyed' : 'A server fails'} ${perYear > 0 ? 'about ' : ''}${oftenText(perYear)}.`;
};

/** More do not fit next to the rows for the rest and the sum. */
const MAX_FAILURES = 4;

const failures = (plan: BoardPlan): BoardWithFinding => {
  const [own, rival] = rivalsIn(plan);
  const lead = insuredFailure(plan);
  const others = rival.failures.filter(({ name }) => name !== lead).toSorted((a, b) => b.loss - a.loss);
  const names = [lead, ...others.map(({ name }) => name)].slice(0, MAX_FAILURES);
  const lossOf = (design: DesignCost, name: RateName) => Math.round(failureOf(design, name).loss);
  const cellsOf = (amountOf: (design: DesignCost) => number) => [
    bar(amountOf(rival), plan, 'error'),
    bar(amountOf(own), plan, 'error'),
  ];
  const all = (design: DesignCost) => yearlyAmount(design.downtime, plan);
  const rest = (design: DesignCost) =>
    Math.max(0, all(design) - sumOf(names, (name) => lossOf(design, name)));
  const rows = names.map((name) => {
    const { perYear, loss } = failureOf(rival, name);
    const each = perYear > 0 ? `, ${roughText(loss / perYear, plan.currency)} on average` : '';
    return {
      label: plainly(RATES[name].label),
      detail: `${oftenText(perYear)}${each}`,
      cells: cellsOf((design) => lossOf(design, name)),
    };
  });
  return {
    finding: oddsText(plan),
    board: {
      heading: 'Expected losses a year. Most failures come outside working hours, and cost less then.',
      columns: [rival.name, own.name],
      rows: [
        ...rows,
        { label: 'Other failures, planned restarts', cells: cellsOf(rest) },
        { label: 'All losses', cells: cellsOf(all), isSum: true },
      ],
      note: `Losses are work, sales and data, not the insured buildings and equipment. The small lines are estimates for ${rival.phrase}, averaged over all hours of the week. ${basisText(plan)}`,
    },
  };
};

const sumsOf = (plan: BoardPlan) => {
  const [own, rival] = rivalsIn(plan);
  const both = (part: 'price' | 'downtime') => [own, rival].map((design) => yearlyAmount(design[part], plan));
  const [prices, losses] = [both('price'), both('downtime')];
  return { prices, losses, extra: prices[0] - prices[1], saved: losses[1] - losses[0] };
};

const premium = (plan: BoardPlan): BoardWithFinding => {
  const [own, rival] = rivalsIn(plan);
  const { prices, losses, extra, saved } = sumsOf(plan);
  const amount = (value: number) => amountText(Math.abs(value), plan.currency);
  const against = (values: number[]) => values.map(amount).join(' against ');
  const bad = [own, rival].map(({ badYear }) => badYear);
  return {
    finding: `Each year: ${amount(extra)} ${extra < 0 ? 'less' : 'more'} to pay, ${amount(saved)} ${saved < 0 ? 'more' : 'less'} to lose.`,
    board: {
      heading: `${own.name} against ${rival.phrase}, each year`,
      rows: [
        {
          label: extra < 0 ? 'Lower price' : 'Extra price',
          detail: `Hardware, licenses, setup, operation and support: ${against(prices)}`,
          cells: [bar(Math.abs(extra), plan, extra < 0 ? 'good' : 'load')],
        },
        {
          label: `${saved < 0 ? 'Extra losses' : 'Losses avoided'}, estimated`,
          detail: `Losses of an average year: ${against(losses)}. Exceeded in one year of twenty: ${against(bad)}`,
          cells: [bar(Math.abs(saved), plan, saved < 0 ? 'error' : 'good')],
        },
      ],
      note: `${own.name}: ${own.equipment}. ${rival.name}: ${rival.equipment}. Purchases are spread over ${termText(plan)}. ${basisText(plan)}`,
    },
  };
};

const thresholdText = ({ perWorkingHour }: BreakEven, { currency }: BoardPlan): string =>
  perWorkingHour === null ? 'Never' : roughText(perWorkingHour, currency);

/** Explains the break-even with the amounts of the previous board. */
const reckoningText = (plan: BoardPlan): string => {
  const [[{ perWorkingHour, keptCustomers }], { extra, saved }] = [plan.breakEvens, sumsOf(plan)];
  const amount = (value: number) => amountText(value, plan.currency);
  if (perWorkingHour === null)
    return 'It avoids no downtime, so the cost of an hour does not change the result.';
  if (perWorkingHour === 0) return 'It is ahead whatever downtime costs.';
  if (plan.workingHour === 0)
    return `At this cost of an hour, the losses avoided equal the extra price, ${amount(extra)} a year.`;
  const kept =
    Math.abs(keptCustomers) >= 0.5
      ? ` Of them, ${amount(keptCustomers)} for customers who stay does not depend on the hour.`
      : '';
  return `At this cost of an hour, the losses avoided would go from ${amount(saved)} to the extra price, ${amount(extra)} a year.${kept}`;
};

/** Explains why the break-even does not simply halve or double with the number of failures. */
const unscaledText = (plan: BoardPlan): string => {
  const [own, rival] = rivalsIn(plan);
  const saved = yearlyAmount(rival.restarts - own.restarts, plan);
  if (saved === 0) return '';
  const share =
    saved > 0 ? `${amountText(saved, plan.currency)} of the losses avoided` : 'some of the losses';
  return ` That is not half and double, because ${share} come from planned restarts, which stay the same.`;
};

const breakEven = (plan: BoardPlan): BoardWithFinding => {
  const [[own, rival], [even]] = [rivalsIn(plan), plan.breakEvens];
  const whose = HOUR_ORIGIN_LABELS[plan.hourFrom];
  const range = [2, 0.5].map((times) => thresholdText(breakEvenAtRate(plan, times), plan));
  return {
    finding: even.perWorkingHour
      ? `On average, it breaks even at ${thresholdText(even, plan)} a working hour.`
      : `On average, it ${even.perWorkingHour === 0 ? 'is ahead whatever downtime costs' : 'avoids no downtime'}.`,
    board: {
      heading: `${own.name} against ${rival.phrase}: the cost of a working hour of downtime`,
      rows: [
        {
          label: 'Break-even',
          detail: reckoningText(plan),
          cells: [{ ...bar(even.perWorkingHour ?? 0, plan, 'load'), value: thresholdText(even, plan) }],
        },
        {
          label: whose.charAt(0).toUpperCase() + whose.slice(1),
          detail: hasVerdict(plan)
            ? `For an hour ${stoppedText(plan)}`
            : 'What lost work and sales cost in such an hour.',
          cells: [bar(plan.workingHour, plan, 'load')],
        },
      ],
      note: `Prices of ${plan.basis.priceYear}.${range[0] === range[1] ? '' : ` With twice or half as many failures as estimated, the break-even is ${range.join(' or ')}.${unscaledText(plan)}`}`,
    },
  };
};

/** Returns the break-even as a calculation that a reader can check; empty where it is not that simple. */
const workingText = (plan: BoardPlan): string => {
  const [[own], [even], { extra, saved }] = [rivalsIn(plan), plan.breakEvens, sumsOf(plan)];
  if (!even.perWorkingHour || Math.abs(even.keptCustomers) >= 0.5 || extra <= 0 || saved <= 0) return '';
  const amount = (value: number) => amountText(value, plan.currency);
  return `${own.name}: ${amount(extra)} extra price ÷ ${amount(saved)} losses avoided × ${hourOf(plan)} an hour = about ${thresholdText(even, plan)} an hour. `;
};

/** Names a cluster that costs less than the proposal and is down no longer. */
const cheaperText = (plan: BoardPlan): string => {
  const [own, other] = plan.breakEvens.map(({ cluster }) => designIn(plan, cluster)) as [
    DesignCost,
    DesignCost?,
  ];
  if (!other) return '';
  const less = yearlyAmount(own.price, plan) - yearlyAmount(other.price, plan);
  const isSame = minutesText(other.downtimeMs) === minutesText(own.downtimeMs);
  if (less <= 0 || (!isSame && other.downtimeMs > own.downtimeMs)) return '';
  return ` But ${other.phrase} gives ${isSame ? 'the same downtime as' : 'less downtime than'} ${own.phrase}, for ${amountText(less, plan.currency)} less a year.`;
};

const choice = (plan: BoardPlan): BoardWithFinding => {
  const [, rival] = rivalsIn(plan);
  const options = [
    { design: rival, from: '–' },
    ...plan.breakEvens.map((even) => ({
      design: designIn(plan, even.cluster),
      from: `${thresholdText(even, plan)}${even.perWorkingHour === null ? '' : ' an hour'}`,
    })),
  ].toSorted((a, b) => a.design.price - b.design.price);
  return {
    finding: 'Your choice: how long may an outage last?',
    board: {
      heading: `On average, a design pays against ${rival.phrase} if a working hour of downtime costs more than its break-even.${cheaperText(plan)}`,
      columns: ['Price a year', 'Downtime a year', 'Break-even'],
      rows: options.map(({ design, from }) => ({
        label: design.name,
        detail: design.equipment,
        cells: [
          bar(yearlyAmount(design.price, plan), plan, 'load'),
          { value: minutesText(design.downtimeMs) },
          { value: from },
        ],
      })),
      note: `${workingText(plan)}Downtime is unplanned, of the average machine; much of it falls outside working hours. ${basisText(plan)}`,
    },
  };
};

export const BOARDS_OF_PLAN = { company, failures, premium, breakEven, choice } satisfies Record<
  Exclude<BoardName, 'licenses' | 'backup' | 'closing' | 'average'>,
  (plan: BoardPlan) => BoardWithFinding
>;
