/** A bill. Every amount is a quantity times a unit price, and every total the sum of its amounts. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { FigureName, Money } from '../../../simulation/domain/business-figures/money.ts';

export type BillItem = {
  /** A typed unit price applies to every item with this label, so items with other prices need other labels. */
  label: string;
  quantity: number;
  unitPrice: number;
  /** Our unit price, if the user has typed another. */
  estimate?: number | undefined;
  /** Of support: its quantity at our estimates, and the hardware that this is the price of, bought or owned. */
  covers?: { quantity: number; hardware: Pick<BillItem, 'label' | 'quantity' | 'unitPrice'>[] };
  /** The figure that is the unit price, and so has its source. */
  figure?: FigureName;
  /** The hosts, arrays and stores that it buys or enlarges. */
  parts?: string[];
  /** A share of salaries. */
  isStaff?: boolean;
  isWork?: boolean;
};

export const LINE_LABELS = {
  planned: 'Planned change',
  hosts: 'Hosts',
  storage: 'Shared storage',
  network: 'Network and domain controllers',
  protection: 'Backups and spares',
  licenses: 'Licenses',
  upgrade: 'Upgrade to a supported version',
  setup: 'Setup and migration',
  retiring: 'Retiring hardware',
  own: 'Our own lines',
  subscription: 'VMware',
  backups: 'Backup services',
  support: 'Hardware support',
  running: 'Administration, power and racks',
  site: 'Further sites',
  onCall: 'On-call pay',
  ownYearly: 'Our own yearly lines',
};
export type LineKey = keyof typeof LINE_LABELS;

const YEARLY = new Set<LineKey>([
  'subscription',
  'backups',
  'support',
  'running',
  'site',
  'onCall',
  'ownYearly',
]);

export const isYearly = (key: LineKey): boolean => YEARLY.has(key);

/** The items of one kind. Either `now` or `perYear` is their sum. */
export type BillLine = { key: LineKey; label: string; now: number; perYear: number; items: BillItem[] };

/** Splits the total of an import by cluster. `shared`: storage, switches, domain controllers, backups and hosts for replicas. */
type ByCluster = {
  clusters: { name: string; machines: number; hosts: number; total: number }[];
  shared: number;
};

/** `total` is for the `years` of the term. */
export type Bill = {
  now: number;
  perYear: number;
  years: number;
  total: number;
  lines: BillLine[];
  byCluster?: ByCluster;
};

export const NOT_COUNTED = 'Not counted: tax, applications, backup software and the office network.';

export const item = (label: string, unitPrice: number, quantity = 1): BillItem => ({
  label,
  unitPrice,
  quantity,
});

export const workItem = (hours: number, { projectHour }: Money, what: string): BillItem => ({
  ...item(`Hour of ${what}`, projectHour, hours),
  figure: 'projectHour',
  isWork: true,
});

export const amountOf = ({ quantity, unitPrice }: BillItem): number => Math.round(quantity * unitPrice);

const inCents = (amount: number): number => Math.round(100 * amount) / 100;

/** Rounds quantities and prices as they are printed, so that a reader's multiplication gives the same amounts. */
export const lineOf = (key: LineKey, all: readonly BillItem[], label = LINE_LABELS[key]): BillLine => {
  const items = all.map((it) => ({
    ...it,
    quantity: Math.round(1_000 * it.quantity) / 1_000,
    unitPrice: inCents(it.unitPrice),
  }));
  const sum = sumOf(items, amountOf);
  return { key, label, items, now: isYearly(key) ? 0 : sum, perYear: isYearly(key) ? sum : 0 };
};

/** Like `lineOf`, without the items of which none is needed. */
export const billLineOf = (key: LineKey, all: readonly BillItem[], label?: string): BillLine =>
  lineOf(
    key,
    all.filter((it) => it.quantity > 0 && it.unitPrice > 0),
    label,
  );

const ORDER = Object.keys(LINE_LABELS);

export const billOf = (all: readonly BillLine[], years: number): Bill => {
  const lines = all
    .filter(({ items }) => items.length > 0)
    .sort((a, b) => ORDER.indexOf(a.key) - ORDER.indexOf(b.key));
  const [now, perYear] = [sumOf(lines, (it) => it.now), sumOf(lines, (it) => it.perYear)];
  return { now, perYear, years, total: now + years * perYear, lines };
};

/** Returns the bill with other lines. What they add or save belongs to no cluster. */
export const withLines = ({ years, total, byCluster }: Bill, lines: readonly BillLine[]): Bill => {
  const next = billOf(lines, years);
  return byCluster
    ? { ...next, byCluster: { ...byCluster, shared: byCluster.shared + next.total - total } }
    : next;
};

/** Returns one item for each kind that is still needed. A surplus of one kind offsets no other. */
export const subtractItems = (needed: readonly BillItem[], had: readonly BillItem[] = []): BillItem[] => {
  const all = [...needed, ...had.map((it) => ({ ...it, quantity: -it.quantity, parts: [] }))];
  return [...Map.groupBy(all, ({ label, unitPrice }) => label + unitPrice.toFixed(2)).values()]
    .map((alike) => ({
      ...alike[0],
      quantity: sumOf(alike, (it) => it.quantity),
      parts: alike.flatMap(({ parts = [] }) => parts),
    }))
    .filter(({ quantity }) => quantity > 0);
};

export const countedItems = (...parts: [count: number, one: string, many?: string][]): string =>
  parts.flatMap(([count, one, many]) => (count > 0 ? formatQuantity(count, one, many) : [])).join(', ');

export const staffTimeIn = (lines: readonly BillLine[]): number =>
  sumOf(
    lines.flatMap(({ items }) => items),
    (it) => (it.isStaff ? amountOf(it) : 0),
  );

const SOLD = new Set<LineKey>(['hosts', 'storage', 'network', 'protection', 'licenses', 'upgrade']);

/** Gives hardware and licenses the `share` of their price that a vendor asks. */
export const atShare = (line: BillLine, share: number): BillLine =>
  share === 1 || !SOLD.has(line.key)
    ? line
    : lineOf(
        line.key,
        line.items.map((it) => (it.isWork ? it : { ...it, unitPrice: share * it.unitPrice })),
        line.label,
      );
