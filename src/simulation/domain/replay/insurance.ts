/**
 * Presents a design as insurance: its price beside the outage that it prevents, and how often that happens. Losses are
 * stored in working hours, so that an audience can choose the cost of an hour without a replay.
 */
import { formatQuantity } from '../../../lib/format/format.ts';
import { amountText, rough, roughText } from '../business-figures/amount-text.ts';
import { HOUR_ORIGIN_LABELS } from '../business-figures/hour-text.ts';
import type { HourOrigin } from '../business-figures/money.ts';
import { DAY, HOUR, type SimMs } from '../units.ts';
import type { Board } from './story.ts';

/** `startsAt`: the time of day. The outage costs as much as `workingHours` with all virtual machines down. */
export type InsuredOutage = {
  detail: string;
  startsAt: SimMs;
  waitMs: SimMs;
  waited: string;
  workingHours: number;
};

export type Insurance = {
  currency: string;
  /** The cost of a working hour unless the audience chooses another, and the source of that figure. */
  workingHour: number;
  hourFrom: HourOrigin;
  /** The rival design, and then the design of the story. */
  designs: { name: string; phrase: string; perYear: number }[];
  /** What is signed: the design of the story, bought new. */
  order: { equipment: string; now: number; perYear: number; years: number };
  /** The same failure in each design. Empty for the board `average`. */
  outages: InsuredOutage[];
  /** How often that failure happens, as a sentence. */
  odds: string;
  /** The losses avoided in an average year. The value of retained customers does not depend on the cost of an hour. */
  avoided: { workingHours: number; customers: number };
  /** What the design does not protect against, and what the figures are based on. */
  note: string;
};

export const HOUR_RANGE = { min: 100, max: 100_000 };

const HOUR_STEPS = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000];

/**
 * Returns the next round amount above or below `hour`, or the assumed cost if that comes first; undefined at either
 * end.
 */
export const steppedHour = ({ workingHour }: Insurance, hour: number, by: 1 | -1): number | undefined =>
  [...HOUR_STEPS, workingHour].toSorted((a, b) => by * (a - b)).find((step) => by * (step - hour) > 0);

/** The prices are rounded first, so that the room can subtract them. */
const yearOf = ({ designs: [rival, own], avoided }: Insurance, hour: number) => ({
  extra: rough(own.perYear) - rough(rival.perYear),
  saved: Math.round(avoided.workingHours * hour + avoided.customers),
});

const whoseHour = ({ workingHour, hourFrom }: Insurance, hour: number): string =>
  hour === workingHour ? HOUR_ORIGIN_LABELS[hourFrom] : 'your choice';

/** An outage that costs at least this share of its length in working hours can be checked by multiplying. */
const WHOLE_SHARE = 0.9;

/** Says why an outage costs what it does. */
const reasonText = ({ workingHours, waitMs }: InsuredOutage): string => {
  if (waitMs > DAY) return 'nights cost less';
  if (workingHours * HOUR < WHOLE_SHARE * waitMs) return 'only some work stops';
  return workingHours < 1
    ? 'part of an hour'
    : `about ${formatQuantity(Math.round(workingHours), 'working hour')}`;
};

/** An hour that a person has named stays as it is. Our own assumption is rounded like the losses. */
const hourText = ({ workingHour, hourFrom, currency }: Insurance, hour: number): string =>
  (hour === workingHour && hourFrom !== 'entered' ? roughText : amountText)(hour, currency);

/** Says from which cost of an hour the losses avoided exceed the extra price; empty if the hour does not decide that. */
const breakEvenText = (insurance: Insurance): string => {
  const { workingHours, customers } = insurance.avoided;
  const rest = yearOf(insurance, 0).extra - customers;
  return workingHours > 0 && rest > 0
    ? ` It pays from about ${roughText(rest / workingHours, insurance.currency)} an hour.`
    : '';
};

/** Returns the texts of the closing board, if a working hour costs `hour`. */
export const closingAt = (insurance: Insurance, hour: number) => {
  const { currency, designs, order, outages, odds, note } = insurance;
  const amount = (value: number) => roughText(Math.abs(value), currency);
  const { extra, saved } = yearOf(insurance, hour);
  return {
    rows: outages.map((outage, i) => ({
      ...outage,
      name: designs[i].name,
      price: amount(designs[i].perYear),
      extra: i === 0 ? '' : `${amountText(Math.abs(extra), currency)} ${extra < 0 ? 'less' : 'more'}`,
      loss: amount(outage.workingHours * hour),
      reason: reasonText(outage),
    })),
    bought: order.equipment,
    payment: `${amountText(order.now, currency)} now, then ${amountText(order.perYear, currency)} a year for ${formatQuantity(order.years, 'year')}`,
    hour: hourText(insurance, hour),
    whose: whoseHour(insurance, hour),
    odds,
    average: `In an average year, with all failures and updates, ${designs[1].phrase} would ${saved < 0 ? 'add' : 'avoid'} ${amount(saved)} of losses.`,
    note,
  };
};

/** Answers whether the design pays on average, if a working hour costs `hour`. */
export const averageAt = (insurance: Insurance, hour: number): { finding: string; board: Board } => {
  const { extra, saved } = yearOf(insurance, hour);
  const row = (label: string, value: number, tone: 'load' | 'good') => ({
    label,
    cells: [{ value: roughText(value, insurance.currency), amount: Math.max(0, value), tone }],
  });
  return {
    finding:
      saved >= extra
        ? 'On average, yes. It avoids more than it costs.'
        : 'On average, no. It is an insurance.',
    board: {
      rows: [
        row('Extra price a year', extra, 'load'),
        row('Losses avoided in an average year', saved, 'good'),
      ],
      note: `${insurance.odds} An hour costs ${hourText(insurance, hour)}: ${whoseHour(insurance, hour)}.${breakEvenText(insurance)}`,
    },
  };
};
