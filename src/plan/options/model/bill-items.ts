/** The quantities and list prices behind the lines of a bill, so that a reader can redo its sums. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Money } from '../../../simulation/domain/business-figures/money.ts';
import type { BillItem, BillLine } from './table.ts';

export const item = (label: string, unitPrice: number, quantity = 1): BillItem => ({
  label,
  unitPrice,
  quantity,
});

export const workItem = (hours: number, { projectHour }: Money, what: string): BillItem => ({
  ...item(`Hour of ${what}`, projectHour, hours),
  isWork: true,
});

export const amountOf = ({ quantity, unitPrice }: BillItem): number => quantity * unitPrice;

/** Returns one item for each kind that is still needed. A surplus of one kind offsets no other. */
export const subtractItems = (needed: readonly BillItem[], had: readonly BillItem[] = []): BillItem[] => {
  const all = [...needed, ...had.map((it) => ({ ...it, quantity: -it.quantity }))];
  return [...Map.groupBy(all, ({ label, unitPrice }) => label + unitPrice.toFixed(2)).values()]
    .map((alike) => ({ ...alike[0], quantity: sumOf(alike, (it) => it.quantity) }))
    .filter(({ quantity }) => quantity > 0);
};

export const countedItems = (...parts: [count: number, one: string, many?: string][]): string =>
  parts.flatMap(([count, one, many]) => (count > 0 ? formatQuantity(count, one, many) : [])).join(', ');

export const BILL_LINE_LABELS: Record<BillLine['key'], string> = {
  planned: 'Planned change',
  hosts: 'Hosts',
  storage: 'Shared storage',
  network: 'Network and domain controllers',
  licenses: 'Licenses',
  upgrade: 'Upgrade to a supported version',
  setup: 'Setup and migration',
  retiring: 'Retiring hardware and sites',
  subscription: 'Subscriptions',
  support: 'Hardware support',
  running: 'Administration, power and racks',
  site: 'Further sites',
  onCall: 'On-call pay',
};
