/** A design and what its buyer owns. Each bill line is what the design needs, less what is already owned. */
import type { Price, Pricing } from '../../../simulation/domain/business-figures/design-price.ts';
import {
  type Design,
  type HostSize,
  type HostPool,
  type DesignArray,
  devicesOf,
} from '../../../simulation/domain/business-figures/designs.ts';

/** The owned hosts and arrays that a design uses, by name, and whether it keeps the drives of a pool. */
export type ReusedHardware = { hosts: string[]; arrays: string[]; hasDrives: boolean };

export type BillInput = Pricing & {
  design: Design;
  /** The list price of the whole design, bought new. */
  price: Price;
  owned: Design;
  /** The part of `owned` that the design uses. The rest is retired, and never refunded. */
  reused: ReusedHardware;
  /** False for the hosts of an import, which keep what the files do not show. */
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

export const reusedBy = (design: Design, owned: Design): ReusedHardware => {
  const isOwned = ({ name, model }: DesignArray) =>
    name !== undefined && owned.arrays.some((it) => it.name === name && it.model === model);
  const sizes = new Map(hostSizesOf(owned).map(({ name, logicalCpus }) => [name, logicalCpus]));
  return {
    hosts: hostSizesOf(design).flatMap(({ name, logicalCpus }) =>
      sizes.get(name) === logicalCpus ? name! : [],
    ),
    arrays: devicesOf(design).flatMap((it) => (isOwned(it) ? it.name! : [])),
    hasDrives: design.arrays.some((it) => it.drivesMB !== undefined && isOwned(it)),
  };
};
