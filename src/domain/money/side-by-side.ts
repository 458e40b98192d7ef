/**
 * What the page Cost and its paper say first: the headline, the columns and the scale. Prices are exact, and differences are
 * those of the figures as they are shown, so that a reader can check each by subtraction.
 */
import { formatCount, formatPercent } from '../../format/format.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { amountText, roughText } from './amount-text.ts';
import { ARRAYS } from './design-price.ts';
import type { DesignKey } from './designs.ts';
import { WHOSE_HOUR } from './hour-text.ts';
import {
  capital,
  hasVerdict,
  minutesText,
  nearestInOneSite,
  replicaBeside,
  rivalsIn,
  subjectOf,
  termText,
} from './plan-text.ts';
import {
  breakEvenAtRate,
  designIn,
  isSameDesign,
  type CostPlan,
  type DesignCost,
  type DesignPrice,
  type DesignPrices,
} from './plan.ts';
import type { FirstPrices } from './planning.ts';

/** `plan` is null until failures have been played. With it, `prices` is the plan itself. */
export type Comparison = FirstPrices & { plan: CostPlan | null };

const NUMBERS = ['two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve'];

const yours = ({ hosts }: DesignPrice): string =>
  hosts === 1 ? 'Your host' : `Your ${NUMBERS.at(hosts - 2) ?? formatCount(hosts)} hosts`;

export const titleOf = (design: DesignPrice): string => (design.key === 'open' ? yours(design) : design.name);

export const EARLIER_TITLE = 'Before the change';

/** Such as `Your three hosts cost`. */
const costs = (design: DesignPrice): string =>
  design.key === 'open'
    ? `${yours(design)} cost${design.hosts === 1 ? 's' : ''}`
    : `${capital(design.phrase)} cost${design.isPlural ? '' : 's'}`;

const apart = (difference: number, currency: string): string =>
  `${amountText(Math.abs(difference), currency)} ${difference < 0 ? 'less' : 'more'}`;

const wholeMinutes = (ms: SimMs): SimMs => Math.round(ms / MINUTE) * MINUTE;

/** Such as `55 min less unplanned downtime a year`. */
const downtimeApart = (design: DesignCost, other: DesignCost): string => {
  const saved = wholeMinutes(other.downtimeMs) - wholeMinutes(design.downtimeMs);
  if (saved === 0) return 'about the same unplanned downtime';
  return `${minutesText(Math.abs(saved))} ${saved > 0 ? 'less' : 'more'} unplanned downtime a year`;
};

const phraseOf = (design: DesignPrice): string =>
  design.key === 'open' ? yours(design).toLowerCase() : design.phrase;

const verdictOf = (plan: CostPlan): string => {
  const [[{ pays }, other], [own, rival]] = [plan.breakEvens, rivalsIn(plan)];
  const less = (a: DesignCost, b: DesignCost) =>
    `${apart(a.total - b.total, plan.currency)} than ${phraseOf(b)}`;
  if (pays && other?.pays)
    return `This cluster pays, but ${designIn(plan, other.cluster).phrase} would save more.`;
  const replica = replicaBeside(plan);
  if (pays && replica && replica.total < own.total)
    return `${subjectOf(plan)} pays, but ${replica.phrase} would save more.`;
  if (pays) return `${subjectOf(plan)} pays: with expected losses, it costs ${less(own, rival)}.`;
  if (other?.pays) return `This cluster does not pay, but ${designIn(plan, other.cluster).phrase} would.`;
  return `${subjectOf(plan)} does not pay: with expected losses, it costs ${less(own, rival)}.`;
};

const gainText = (own: DesignCost, rival: DesignCost): string =>
  `, for ${downtimeApart(own, rival)}${own.restartsMs === 0 && rival.restartsMs > 0 ? ' and no planned restarts' : ''}`;

/** Beside the cluster in one site, which has a column. Null with one site, and if the others save nothing. */
const secondSiteText = ({ designs, years, currency }: CostPlan): string | null => {
  const [[open], other] = [designs, nearestInOneSite(designs)];
  const saved = (other.downtime - open.downtime) / years;
  if (open.shape.sites === 1 || !open.hasCluster || saved < 1) return null;
  const price = apart((open.price - other.price) / years, currency);
  return `. Compared with ${other.phrase}, it costs ${price} a year, and avoids ${amountText(saved, currency)} of losses`;
};

/** The sentence judges only once somebody has given the cost of an hour. `detail` is empty until the rival is known. */
export const costHeadline = ({ prices, plan }: Comparison): { sentence: string; detail: string } => {
  const [{ currency }, [open]] = [prices, prices.designs];
  const price = `${costs(open)} ${amountText(open.price, currency)} over ${termText(prices)}.`;
  if (plan === null) return { sentence: price, detail: '' };
  const [own, rival] = rivalsIn(plan);
  const bought = `${apart(own.price - rival.price, currency)} than ${rival.phrase}${secondSiteText(plan) ?? gainText(own, rival)}.`;
  if (hasVerdict(plan))
    return {
      sentence: verdictOf(plan),
      detail: `The ${plan.years}-year price${own.key === 'open' ? '' : ` of ${own.phrase}`} is ${bought}`,
    };
  return { sentence: price, detail: `${own.key === 'open' ? 'That is' : costs(own)} ${bought}` };
};

/** What the design costs and saves beside the one before the last change. */
export const sinceEarlierText = (
  earlier: DesignCost,
  { designs: [open], currency, years }: CostPlan,
): string =>
  `${open.price === earlier.price ? 'The price is the same as' : `The price over ${termText({ years })} is ${apart(open.price - earlier.price, currency)} than`} before the change, for ${downtimeApart(open, earlier)}.`;

/** `cost` is null until the design has been played. `bar`: shares of the longest one, for buying, running and losses. */
export type Column = {
  id: string;
  title: string;
  caption: string;
  design: DesignPrice;
  cost: DesignCost | null;
  bar: number[];
};

const isPlayed = (design: DesignPrice): design is DesignCost => 'total' in design;

/** The cluster that the headline names, or else the cheapest that is not the open design once more. */
const otherCluster = ({ prices: { designs }, plan }: Comparison): DesignPrice | undefined => {
  const [open] = designs;
  const named = plan?.breakEvens.find(
    ({ cluster, pays }, i) => cluster !== 'open' && (i === 0 || (pays && hasVerdict(plan))),
  );
  if (named) return designs.find(({ key }) => key === named.cluster);
  if (open.shape.sites > 1) return nearestInOneSite(designs);
  return designs
    .filter((one) => one.hasCluster && !isSameDesign(one, open))
    .toSorted((a, b) => a.price - b.price)
    .at(0);
};

const captionOf = ({ key, hosts, items, shape }: DesignPrice, open: DesignPrice): string => {
  const { ramGB, sites, storage, replicaHosts } = shape;
  if (replicaHosts) return `${formatCount(replicaHosts)} for replicas`;
  // Its hosts may be those of the pool, so that nothing else tells the two apart.
  if (storage === 'array' && open.shape.storage === 'pool') return 'With an array';
  // Guest clusters need an array in any design, and the sketch of local disks has none.
  const hasArray = storage === 'local' && items.some(({ name, count }) => name === ARRAYS && count > 0);
  if (key === 'replica') return `${sites} sites`;
  if (hosts === 0) return hasArray ? 'With an array' : 'Not virtualized';
  const memory = ramGB === null ? 'Mixed sizes' : `${formatCount(ramGB)} GB${hosts > 1 ? ' each' : ''}`;
  if (hasArray) return `${memory}, and an array`;
  return sites > 1 ? `${memory}, ${sites} sites` : memory;
};

const earlierCaption = ({ designs: [design], basis }: DesignPrices, present: DesignPrices): string =>
  basis.priceYear === present.basis.priceYear
    ? captionOf(design, present.designs[0])
    : `Prices of ${basis.priceYear}`;

/** The page has room for three designs without a cluster. Of four, the single servers give way, unless they are the rival. */
const leftOut = ({ prices, plan }: Comparison): DesignKey | undefined => {
  if (prices.designs.every(({ key }) => key !== 'replica')) return undefined;
  return plan?.breakEvens[0].against === 'servers' ? 'standby' : 'servers';
};

/** The open design, three designs without a cluster and one other cluster, by price. The earlier design stands before the open one. */
export const columnsOf = (comparison: Comparison): Column[] => {
  const { prices, earlier } = comparison;
  const other = otherCluster(comparison);
  const shown = prices.designs
    .filter(
      (one) => one.key === 'open' || one === other || (!one.hasCluster && one.key !== leftOut(comparison)),
    )
    .toSorted((a, b) => a.price - b.price)
    .flatMap((design) => [
      ...(earlier && design.key === 'open'
        ? [
            {
              id: 'earlier',
              title: EARLIER_TITLE,
              caption: earlierCaption(earlier, prices),
              design: earlier.designs[0],
            },
          ]
        : []),
      { id: design.key, title: titleOf(design), caption: captionOf(design, prices.designs[0]), design },
    ]);
  const parts = shown.map(({ design }) => [
    design.hardware + design.licenses + design.setup,
    design.running + design.support,
    isPlayed(design) && hasVerdict(prices) ? design.downtime : 0,
  ]);
  const longest = Math.max(1, ...parts.map(([buy, run, lost]) => buy + run + lost));
  return shown.map((column, i) => ({
    ...column,
    cost: isPlayed(column.design) ? column.design : null,
    bar: parts[i].map((part) => part / longest),
  }));
};

export const longOutageLabel = ({ years }: Pick<CostPlan, 'years'>): string =>
  `${years}-year risk of total outage over 4 h`;

export type Measure = { label: string; cells: { text: string; isWorst: boolean }[] };

/** The rows below the price. A figure is marked if it is the highest, and at least a quarter above that of the open design. */
export const measuresOf = (columns: readonly Column[], { prices }: Comparison): Measure[] => {
  const amount = (value: number) => amountText(value, prices.currency);
  // The rival is the design with the highest break-even, which need not be the cheapest at the hour that was given.
  const lowest = Math.min(...columns.map(({ cost }) => cost?.total ?? Infinity));
  const totalText = (total: number) => `${amount(total)}${total === lowest ? ' (lowest)' : ''}`;
  const row = (
    label: string,
    valueOf: (cost: DesignCost) => number,
    textOf: (value: number) => string,
    isRisk = true,
  ): Measure => {
    const values = columns.map(({ cost }) => cost && valueOf(cost));
    const [most, own] = [
      Math.max(...values.map(Number)),
      Number(values[columns.findIndex(({ id }) => id === 'open')]),
    ];
    const cells = values.map((value) => ({
      text: value === null ? '' : textOf(value),
      isWorst:
        isRisk &&
        value !== null &&
        textOf(value) === textOf(most) &&
        textOf(own) !== textOf(most) &&
        most >= 1.25 * own,
    }));
    return { label, cells };
  };
  return [
    ...(hasVerdict(prices) ? [row('With expected losses', ({ total }) => total, totalText, false)] : []),
    row('Unplanned downtime a year', ({ downtimeMs }) => downtimeMs, minutesText),
    row('Planned restarts a year', ({ restartsMs }) => restartsMs, minutesText, false),
    row(longOutageLabel(prices), ({ longOutageChance }) => longOutageChance, formatPercent),
    row('A bad year (1 in 20) costs', ({ badYear }) => badYear, amount),
  ];
};

type Mark = { at: number; text: string };

/** Places are from 0 to 1. `range`: the break-even with twice and with half as many failures. */
export type Scale = {
  title: string;
  here: Mark | null;
  /** Null if one design is cheaper whatever an hour costs. */
  sides: { below: string; above: string; range: Mark[] } | null;
};

/** The break-even is always in the middle, and the right end is infinity, so that any hour has a place and no label moves. */
export const scaleOf = (plan: CostPlan): Scale => {
  const [[{ perWorkingHour: even, extraPerYear, keptCustomers }], [own, rival]] = [
    plan.breakEvens,
    rivalsIn(plan),
  ];
  const rough = (value: number) => roughText(value, plan.currency);
  // Other columns may be cheaper than both, so the scale says whom a design beats.
  const nameOf = ({ key, name }: DesignCost) => (key === 'open' ? 'yours' : name.toLowerCase());
  const beats = (design: DesignCost, other = nameOf(design === own ? rival : own)) =>
    `${capital(nameOf(design))} ${design.isPlural ? 'beat' : 'beats'} ${other}`;
  const hour = `${amountText(plan.workingHour, plan.currency)}, ${WHOSE_HOUR[plan.hourFrom]}`;
  const placeOf = (value: number) => (even ? value / (value + even) : 0);
  const here = plan.workingHour > 0 ? { at: placeOf(plan.workingHour), text: hour } : null;
  if (even === 0) return { title: `${beats(own)}, whatever an hour costs`, here, sides: null };
  if (even === null) {
    const title = extraPerYear > keptCustomers ? `${beats(rival)}, whatever an hour costs` : 'No break-even';
    return { title, here, sides: null };
  }
  const [twice, half] = [2, 0.5].map((times) => breakEvenAtRate(plan, times).perWorkingHour);
  const range =
    twice && half && rough(twice) !== rough(half)
      ? [
          { at: placeOf(twice), text: `${rough(twice)} if failures double` },
          { at: placeOf(half), text: `${rough(half)} if failures halve` },
        ].sort((a, b) => a.at - b.at)
      : [];
  return {
    title: `Break-even: ${rough(even)}`,
    here,
    sides: { below: beats(rival), above: beats(own, rival.isPlural ? 'them' : 'it'), range },
  };
};
