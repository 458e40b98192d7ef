/** The prices of a design's parts, in the lists of 2008 and 2025. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { hostDraw } from '../hosts/power.ts';
import { coreLicenses, coresOf, maxVmsOnHost } from './core-licenses.ts';
import { DRIVE_MB, type DesignArray, type HostSize, type HostPool } from './designs.ts';
import type { Money, PriceYear } from './money.ts';

export type PriceList = {
  /** A computer for one workload, and the license if that runs Windows. */
  server: (money: Money) => { hardware: number; windows: number; watts: number };
  /** `localMB`: what its own disks hold; null if the virtual machines are on an array. */
  host: (host: HostSize, localMB: number | null, money: Money) => number;
  /** `busy`: the processors that its workloads use. */
  hostWatts: (host: HostSize, busy: number) => number;
  rackUnits: (host: HostSize) => number;
  array: (array: DesignArray, money: Money) => number;
  /** A storage switch. */
  switch: (host: HostSize, money: Money) => number;
  storagePort: (host: HostSize, money: Money) => number;
  /** For the whole term. */
  licenses: (pool: HostPool, money: Money) => number;
};

/** The configurations that the host prices include. Rack units and watts are our own assumptions. */
const EARLY = { ramGB: 32, cores: 8, serverCores: 4, serverBusy: 0.3, enterpriseGuests: 4 };
const LATER = { ramGB: 512, cores: 32, hostWatts: 400, serverWatts: 150 };
const ARRAY_MB = 20 * 1_048_576;
/** The minimum price of a host, as a share of the base price. */
const MIN_SHARE = 1 / 3;

/** Only the list of 2025 has drives. */
export const drivesPrice = (mb: number, money: Money): number => (mb / DRIVE_MB) * money.driveToday;

const isLarge = ({ logicalCpus }: HostSize): boolean => logicalCpus > EARLY.cores;

const wattsOf = (logicalCpus: number, busy: number): number =>
  hostDraw(
    { power: { kind: 'on', since: 0 }, logicalCpus, powerPlan: 'highPerformance', otherOs: false },
    null,
    busy,
  ).watts;

type EarlyLicenses = Partial<Record<'Standard' | 'Enterprise' | 'Datacenter', number>>;

export const earlyPrice = (
  { Standard = 0, Enterprise = 0, Datacenter = 0 }: EarlyLicenses,
  money: Money,
): number =>
  Standard * money.windowsStandard +
  Enterprise * money.windowsEnterprise +
  Datacenter * money.windowsDatacenter;

/**
 * Returns the cheapest 2008 licenses for a host with `machines` Windows machines. Failover clustering needs at least
 * Enterprise.
 */
export const cheapestEarly = (
  machines: number,
  sockets: number,
  isNode: boolean,
  money: Money,
): EarlyLicenses => {
  const full = machines / EARLY.enterpriseGuests;
  const mixed = [0, Math.floor(full), Math.ceil(full)]
    .map((count) => Math.max(count, Number(isNode)))
    .map((count) => ({
      Enterprise: count,
      Standard: Math.max(0, machines - EARLY.enterpriseGuests * count),
    }));
  return [{ Datacenter: sockets }, ...mixed].sort((a, b) => earlyPrice(a, money) - earlyPrice(b, money))[0];
};

/** Returns the licenses that each host of the pools must buy, after the `spare` ones are distributed. */
export const earlyLicensesOf = (
  pools: readonly HostPool[],
  money: Money,
  spare: EarlyLicenses = {},
): EarlyLicenses[] => {
  const left = { Standard: 0, Enterprise: 0, Datacenter: 0, ...spare };
  const take = (edition: keyof EarlyLicenses, wanted: number) => {
    const count = Math.max(0, Math.min(left[edition], Math.ceil(wanted)));
    left[edition] -= count;
    return count;
  };
  return pools.flatMap((pool) => {
    const maxVms = maxVmsOnHost(pool.workloads.filter(({ isWindows }) => isWindows).length, pool);
    return pool.hosts.map((host, i) => {
      const sockets = isLarge(host) ? 4 : 2;
      const bare = sockets - take('Datacenter', sockets);
      if (bare === 0) return {};
      const enterprise = take(
        'Enterprise',
        Math.min(maxVms / EARLY.enterpriseGuests, left.Enterprise / (pool.hosts.length - i)),
      );
      const rest = Math.max(0, maxVms - EARLY.enterpriseGuests * enterprise);
      const lacksEdition = pool.isCluster && enterprise === 0;
      return cheapestEarly(
        rest - take('Standard', rest - (lacksEdition ? EARLY.enterpriseGuests : 0)),
        bare,
        lacksEdition,
        money,
      );
    });
  });
};

const OF_2008: PriceList = {
  server: (money) => ({
    hardware: money.server,
    windows: money.windowsStandard,
    watts: wattsOf(EARLY.serverCores, EARLY.serverBusy),
  }),
  host: (host, localMB, money) => {
    const basePrice = isLarge(host) ? money.largeHost : money.host;
    return (
      Math.max(MIN_SHARE * basePrice, basePrice + (host.ramGB - EARLY.ramGB) * money.memoryPerGB) +
      (localMB === null ? 0 : money.localDisks)
    );
  },
  hostWatts: ({ logicalCpus }, busy) => wattsOf(logicalCpus, busy),
  rackUnits: (host) => (isLarge(host) ? 4 : 2),
  array: ({ isLarge: isLargeArray, units = 1 }, money) =>
    units * (isLargeArray ? money.largeArray : money.array),
  switch: ({ isOnFibre }, money) => (isOnFibre ? money.fibreSwitch : money.ethernetSwitch),
  storagePort: ({ isOnFibre }, money) => (isOnFibre ? money.fibreAdapter / 2 : money.networkPort),
  licenses: (pool, money) =>
    sumOf(earlyLicensesOf([pool], money), (own) => earlyPrice(own, money) + money.management),
};

const OF_2025: PriceList = {
  server: (money) => ({
    hardware: money.serverToday,
    windows: money.standardToday,
    watts: LATER.serverWatts,
  }),
  host: (host, localMB, money) => {
    const more =
      (coresOf(host) - LATER.cores) * money.coreToday + (host.ramGB - LATER.ramGB) * money.memoryToday;
    const mirroredDrives = 2 * Math.ceil((localMB ?? 0) / DRIVE_MB);
    return Math.max(MIN_SHARE * money.hostToday, money.hostToday + more) + mirroredDrives * money.driveToday;
  },
  hostWatts: () => LATER.hostWatts,
  rackUnits: () => 2,
  array: ({ capacityMB, units = 1 }, money) =>
    units * money.arrayToday +
    Math.ceil(Math.max(0, capacityMB - units * ARRAY_MB) / DRIVE_MB) * money.driveToday,
  switch: (_, money) => money.switchToday,
  storagePort: (_, money) => money.networkPort,
  licenses: coreLicenses,
};

export const PRICE_LISTS: Record<PriceYear, PriceList> = { 2008: OF_2008, 2025: OF_2025 };
