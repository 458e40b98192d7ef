/** A design and what its buyer owns. Each bill line is what the design needs, less what is already owned. */
import type { Price, Pricing } from '../../../../simulation/domain/business-figures/design-price.ts';
import type { Design, HostSize, HostPool } from '../../../../simulation/domain/business-figures/designs.ts';
import { amountOf } from '../../model/bill-items.ts';
import type { BillItem, BillLine, ReusedHardware } from '../../model/table.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';

export type BillInput = Pricing & {
  design: Design;
  /** The list price of the whole design, bought new. */
  price: Price;
  owned: Design;
  /** The part of `owned` that the design uses. The rest is retired, and never refunded. */
  reused: ReusedHardware;
  /** Whether the design is built from scratch instead of changing the owned datacenter. */
  isRebuilt: boolean;
};

export const hostSizesOf = ({ pools }: Pick<Design, 'pools'>): HostSize[] =>
  pools.flatMap(({ hosts }) => hosts);

/** Returns the owned host that a host of the design reuses, with its current pool. */
export const formerOf = ({ name }: HostSize, { owned, reused }: BillInput) => {
  const pool =
    reused.hosts.includes(name!) && owned.pools.find((it) => it.hosts.some((h) => h.name === name));
  return pool ? { pool, host: pool.hosts.find((it) => it.name === name)! } : undefined;
};

export const isOnOwnDisks = ({ host, pool }: { host: HostSize; pool: HostPool }): boolean =>
  !pool.isCluster && host.ports.every(({ use }) => use !== 'storage');

export const isStretched = ({ sites, pools }: Design): boolean =>
  sites > 1 && pools.every(({ replicas }) => !replicas);

export const billLineOf = (key: BillLine['key'], label: string, all: readonly BillItem[]): BillLine => {
  const items = all.filter((it) => it.quantity > 0 && it.unitPrice > 0);
  return { key, label, items, now: Math.round(sumOf(items, amountOf)), perYear: 0 };
};
