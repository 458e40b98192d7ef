/** Licenses by core, as Microsoft has sold them since 2016 and VMware since 2024. See docs/prices.md. */
import { sumOf } from '../../../lib/format/numbers.ts';
import type { HostSize, HostPool } from './designs.ts';
import type { Money } from './money.ts';

/** A list price is for 16 cores, which is also the minimum for a host. */
export const PACK_CORES = 16;
const STANDARD_GUESTS = 2;
const MIN_VM_CORES = 8;
/** VMware counts at least 16 cores for each processor. Unless a host says otherwise, it has two. */
export const MIN_VMWARE_CORES = 32;

/** Unless the host says otherwise, we assume two threads on each core. */
export const coresOf = ({
  logicalCpus,
  threadsPerCore = 2,
}: Pick<HostSize, 'logicalCpus' | 'threadsPerCore'>): number => Math.ceil(logicalCpus / threadsPerCore);

const inPairs = (cores: number): number => 2 * Math.ceil(cores / 2);

/** The cores of a host that each vendor charges for. */
export const BILLED_CORES = {
  Microsoft: (host) => Math.max(PACK_CORES, inPairs(coresOf(host))),
  VMware: (host) => Math.max(host.sockets ? PACK_CORES * host.sockets : MIN_VMWARE_CORES, coresOf(host)),
} satisfies Record<string, (host: Pick<HostSize, 'logicalCpus' | 'sockets'>) => number>;

const packsOf = (host: HostSize): number => BILLED_CORES.Microsoft(host) / PACK_CORES;

/** Licenses do not follow a virtual machine, so a node needs them for its own share and that of a failed node. */
export const maxVmsOnHost = (machines: number, { hosts, licensedAs = hosts.length }: HostPool): number =>
  Math.max(1, Math.min(machines, Math.ceil((2 * machines) / licensedAs)));

const windowsOf = ({ workloads }: HostPool) => workloads.filter(({ isWindows }) => isWindows);

/** A set of Standard covers two machines, and Datacenter any number. */
const setsFor = (pool: HostPool, machines: number): number =>
  Math.ceil(maxVmsOnHost(machines, pool) / STANDARD_GUESTS);

const byHost = (pool: HostPool, machines: number, standard: number, datacenter: number): number =>
  sumOf(pool.hosts, packsOf) * Math.min(datacenter, standard * setsFor(pool, machines));

export const windowsByHost = (pool: HostPool, money: Money): number =>
  byHost(pool, windowsOf(pool).length, money.standardToday, money.datacenterToday);

const guestCores = (pool: HostPool): number => {
  const cores = sumOf(windowsOf(pool), ({ vcpus }) => Math.max(MIN_VM_CORES, inPairs(vcpus)));
  return cores && Math.max(PACK_CORES, cores);
};

/**
 * Prices licensing by the cores of each virtual machine, which needs Software Assurance. A Hyper-V host still needs a
 * set.
 */
export const windowsByMachine = (pool: HostPool, money: Money): { once: number; perYear: number } => {
  const machines = (guestCores(pool) / PACK_CORES) * money.standardToday;
  const hosts = sumOf(pool.hosts, (host) => (host.isEsx ? 0 : packsOf(host) * money.standardToday));
  return { once: machines + hosts, perYear: (machines * money.assurancePercent) / 100 };
};

/** Returns the cheaper of licensing by host and by machine, over the term. */
const windows = (pool: HostPool, money: Money): number => {
  const { once, perYear } = windowsByMachine(pool, money);
  return Math.min(windowsByHost(pool, money), once + money.termYears * perYear);
};

const systemCenter = (pool: HostPool, money: Money): number =>
  byHost(pool, pool.workloads.length, money.managementStandardToday, money.managementDatacenterToday);

/** Prices a subscription, plus the licenses that Windows guests still need. */
const subscribed = (
  pool: HostPool,
  money: Money,
  perCoreAndYear: number,
  billed: (host: HostSize) => number,
): number =>
  windows({ ...pool, hosts: pool.hosts.map((host) => ({ ...host, isEsx: true })) }, money) +
  money.termYears * perCoreAndYear * sumOf(pool.hosts, billed);

const onHyperV = (pool: HostPool): HostPool => ({
  ...pool,
  hosts: pool.hosts.map((host) => ({ ...host, isEsx: false })),
});

const allDatacenter = (pool: HostPool, money: Money): number =>
  sumOf(pool.hosts, packsOf) * money.datacenterToday;

/** What the licenses of a pool cost over the term on each platform. */
export const PLATFORMS = {
  'Hyper-V': (pool, money) => windows(onHyperV(pool), money),
  'Hyper-V with System Center': (pool, money) => windows(onHyperV(pool), money) + systemCenter(pool, money),
  'Hyper-V with Storage Spaces Direct': allDatacenter,
  'Hyper-V with Storage Spaces Direct and System Center': (pool, money) =>
    allDatacenter(pool, money) + systemCenter(pool, money),
  'Azure Local': (pool, money) => subscribed(pool, money, 12 * money.azureLocalToday, coresOf),
  'VMware vSphere Foundation': (pool, money) =>
    subscribed(pool, money, money.vsphereToday, BILLED_CORES.VMware),
  'VMware Cloud Foundation': (pool, money) =>
    subscribed(pool, money, money.cloudFoundationToday, BILLED_CORES.VMware),
} satisfies Record<string, (pool: HostPool, money: Money) => number>;

/** A host without a cluster is run with Hyper-V Manager, which comes with Windows. */
export const licensedPlatformOf = ({
  needsDatacenter,
  hosts,
  isCluster,
}: HostPool): keyof typeof PLATFORMS => {
  if (needsDatacenter) return 'Hyper-V with Storage Spaces Direct and System Center';
  if (hosts[0].isEsx) return 'VMware vSphere Foundation';
  return isCluster ? 'Hyper-V with System Center' : 'Hyper-V';
};

export type CoreLicense = {
  edition: 'Standard' | 'Datacenter' | 'Standard with Software Assurance';
  cores: number;
};

/** The core licenses to order for a pool. On ESX, only its guests need any. */
export const licensesOf = (
  pool: HostPool,
  money: Money,
): Record<'windows' | 'systemCenter', CoreLicense[]> => {
  const cores = sumOf(pool.hosts, BILLED_CORES.Microsoft);
  const [{ isEsx }] = pool.hosts;
  const unlimited: CoreLicense[] = [{ edition: 'Datacenter', cores }];
  const cheaper = (machines: number, standard: number, datacenter: number): CoreLicense[] => {
    const sets = setsFor(pool, machines);
    const chargedSets = pool.hasEditionForAll ? Math.ceil(machines / STANDARD_GUESTS) : sets;
    return chargedSets * standard < datacenter ? [{ edition: 'Standard', cores: sets * cores }] : unlimited;
  };
  const cheapest: CoreLicense[] =
    windows(pool, money) < windowsByHost(pool, money)
      ? [
          { edition: 'Standard', cores: isEsx ? 0 : cores },
          { edition: 'Standard with Software Assurance', cores: guestCores(pool) },
        ]
      : cheaper(windowsOf(pool).length, money.standardToday, money.datacenterToday);
  return {
    windows: pool.needsDatacenter ? unlimited : cheapest,
    systemCenter:
      isEsx || licensedPlatformOf(pool) === 'Hyper-V'
        ? []
        : cheaper(pool.workloads.length, money.managementStandardToday, money.managementDatacenterToday),
  };
};

export const coreLicenses = (pool: HostPool, money: Money): number =>
  PLATFORMS[licensedPlatformOf(pool)](pool, money);
