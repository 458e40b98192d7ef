/** The designs that are compared: which hardware runs the same workloads. */
import { formatCount, formatQuantity } from '../../format/format.ts';
import { sumOf } from '../../format/numbers.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../hosts/memory.ts';
import type { ArrayId, HostId, VmId } from '../ids.ts';
import { MOST_BUSY } from '../load/profiles.ts';

export const DESIGN_KEYS = ['open', 'servers', 'host', 'two', 'four', 'standby', 'pair', 'replica'] as const;
export type DesignKey = (typeof DESIGN_KEYS)[number];

/** `processors`: how many it keeps busy at its peak. */
export type Workload = {
  id: VmId;
  isWindows: boolean;
  ramMB: number;
  vcpus: number;
  processors: number;
  diskMB: number;
  /** It moves by quick migration even where the others move live. */
  movesQuickly?: boolean;
  /** It has never run and has no load, so it takes neither administration nor power. */
  isDormant?: boolean;
};

/** `switch`: null for a direct cable, and for the office network, which every design needs. */
export type Port = { use: 'office' | 'cluster' | 'storage'; switch: string | null };

/** `id`: the host of the open datacenter that it is, or that it is built like. */
export type HostSize = {
  id: HostId;
  name?: string;
  logicalCpus: number;
  threadsPerCore?: number | undefined;
  sockets?: number | undefined;
  /** The space for virtual machines on its own disks. Left out: it follows from the storage of its design. */
  localMB?: number | null;
  ramGB: number;
  isOnFibre: boolean;
  isEsx: boolean;
  ports: Port[];
};

/** A cluster, or a host without one. `restarted`: those of its workloads that restart on another node. */
export type Pool = {
  /** Of the failover cluster that it is. */
  name?: string | undefined;
  hosts: HostSize[];
  workloads: Workload[];
  restarted: Workload[];
  isCluster: boolean;
  /** Those workloads leave a node without a pause. */
  movesLive: boolean;
  /** Storage Spaces Direct needs the Datacenter edition. */
  needsDatacenter?: boolean;
  /** The workloads of other pools whose replicas it keeps. */
  replicas?: Workload[];
  /** Its licenses were bought when it had so many hosts. */
  licensedAs?: number;
  /** Its edition is the one that is cheapest for a host with all its machines, whatever the number of hosts. */
  hasEditionForAll?: boolean;
};

/** Replicas are licensed like the virtual machines that they become. */
export const asLicensed = (pool: Pool): Pool =>
  pool.replicas ? { ...pool, workloads: [...pool.workloads, ...pool.replicas] } : pool;

const isForReplicas = ({ workloads, replicas }: Pool): boolean =>
  workloads.length === 0 && replicas !== undefined;

/** `holds`: the disks of virtual machines, only those that guest clusters share, or only copies, if anything. */
export type DesignArray = {
  id: ArrayId;
  isLarge: boolean;
  capacityMB: number;
  disks: number;
  isFlash: boolean;
  controllers: 1 | 2;
  holds: 'machines' | 'guestClusters' | 'copies';
  /** For Storage Spaces Direct, which is no device: the size of all its drives in the hosts, with those of the cache. */
  drivesMB?: number | undefined;
};

/** `phrase` is the name inside a sentence, and `isPlural` its number. */
export type DesignName = { name: string; phrase: string; isPlural: boolean };

const single = (name: string, phrase = name): DesignName => ({ name, phrase, isPlural: false });
const several = (name: string): DesignName => ({ name, phrase: name, isPlural: true });

export type Design = DesignName & {
  key: DesignKey;
  workloads: readonly Workload[];
  /** None: each workload has its own server. */
  pools: Pool[];
  arrays: DesignArray[];
  /** Those with hosts. */
  sites: number;
  /** Domain controllers and DNS servers that are computers of their own: all, and those that a single site would need. */
  outside: number;
  outsideInOneSite?: number;
};

/** What the other designs take over from the open one besides its hardware. */
export type Alike = {
  movesLive: boolean;
  hasPools: boolean;
  hasReplica?: boolean;
  sharedByGuests: ReadonlySet<ArrayId>;
};

/** The drive of the price list. */
export const DRIVE_GB = 3_840;
export const DRIVE_MB = (DRIVE_GB * 1_048_576) / 1_000;

const MEMORY_STEP_GB = 8;
/** Our assumption: a host can be ordered with twice the memory. */
const MOST_MEMORY = 2;

/** A pool has room for so many times the disks and memory files, and a drive in reserve. */
const POOL_ROOM = 1.25;
/** Hyper-V 2008 supports eight virtual processors for each logical one. */
const VCPUS_PER_CPU = 8;

export const hasLocalDisks = ({ arrays }: Design): boolean =>
  arrays.every(({ holds }) => holds !== 'machines');

/** A standby, replicas or a second site. */
export const hasCopy = ({ pools, sites }: Design): boolean =>
  sites > 1 || pools.some(({ replicas }) => replicas);

export const devicesOf = ({ arrays }: Design): DesignArray[] =>
  arrays.filter(({ drivesMB }) => drivesMB === undefined);

const memoryOf = ({ ramMB }: Pick<Workload, 'ramMB'>): number => vmMemoryMB(ramMB);

/** Gives the largest first to the part that has the least memory in use. */
export const spread = <W extends Pick<Workload, 'ramMB'>>(workloads: readonly W[], count: number): W[][] => {
  const parts = Array.from({ length: count }, () => ({ usedMB: 0, own: [] as W[] }));
  for (const one of workloads.toSorted((a, b) => b.ramMB - a.ramMB)) {
    const emptiest = parts.reduce((a, b) => (b.usedMB < a.usedMB ? b : a));
    emptiest.usedMB += memoryOf(one);
    emptiest.own.push(one);
  }
  return parts.map(({ own }) => own);
};

/** The most frequent kind of host, leaving out those that only keep replicas. */
const usualHost = ({ pools }: Design): HostSize => {
  const hosts = pools.flatMap((pool) => (isForReplicas(pool) ? [] : pool.hosts));
  const kinds = Map.groupBy(hosts, ({ logicalCpus, ramGB }) => `${logicalCpus} ${ramGB}`);
  return [...kinds.values()].reduce((a, b) => (b.length > a.length ? b : a))[0];
};

const officePorts = ({ ports }: HostSize): Port[] => ports.filter(({ use }) => use === 'office');

const DIRECT: Port = { use: 'storage', switch: null };

/** Two nodes with their own drives are joined by two cables, without a switch. */
const withOwnDrives = (pool: Pool): Pool => ({
  ...pool,
  needsDatacenter: true,
  hosts: pool.hosts.map((host) => ({
    ...host,
    isOnFibre: false,
    ports: [...officePorts(host), DIRECT, DIRECT],
  })),
});

const drivesOf = ({ workloads }: Pool, number: number): DesignArray => {
  const neededMB = POOL_ROOM * sumOf(workloads, ({ diskMB, ramMB }) => diskMB + ramMB);
  const disks = 2 * (Math.ceil(neededMB / DRIVE_MB) + 1);
  return {
    id: `array:${-number}`,
    isLarge: false,
    capacityMB: Math.ceil(neededMB),
    disks,
    isFlash: true,
    controllers: 2,
    holds: 'machines',
    drivesMB: disks * DRIVE_MB,
  };
};

/** What a cluster needs in place of local disks. */
const sharedArray = ({ workloads }: Design): DesignArray => ({
  id: 'array:0',
  isLarge: false,
  capacityMB: sumOf(workloads, ({ diskMB, ramMB }) => diskMB + ramMB),
  disks: 0,
  isFlash: false,
  controllers: 2,
  holds: 'machines',
});

/** As few pools of `nodes` hosts as the workloads need. A cluster keeps one node in reserve. */
const poolsOf = (open: Design, nodes: number, movesLive: boolean): Pool[] => {
  const [{ workloads }, like] = [open, usualHost(open)];
  const working = Math.max(1, nodes - 1);
  const needed = Math.max(
    sumOf(workloads, memoryOf) / Math.max(1_024, MOST_MEMORY * like.ramGB * 1_024 - HOST_RESERVE_MB),
    sumOf(workloads, ({ vcpus }) => vcpus) / (VCPUS_PER_CPU * like.logicalCpus),
    sumOf(workloads, ({ processors }) => processors) / (MOST_BUSY * like.logicalCpus),
  );
  const shares = spread(workloads, Math.min(workloads.length, Math.ceil(needed / working)));
  const fullest = shares
    .flatMap((own) => spread(own, working))
    .reduce((most, own) => Math.max(most, sumOf(own, memoryOf)), 0);
  const steps = Math.ceil((fullest + HOST_RESERVE_MB) / 1_024 / MEMORY_STEP_GB);
  const ports = nodes > 1 ? like.ports : officePorts(like);
  const host = {
    ...like,
    localMB: undefined,
    ports,
    isEsx: false,
    ramGB: Math.max(like.ramGB, steps * MEMORY_STEP_GB),
  };
  return shares.map((own) => ({
    hosts: Array.from({ length: nodes }, () => host),
    workloads: own,
    restarted: nodes > 1 ? own : [],
    isCluster: nodes > 1,
    movesLive,
  }));
};

/**
 * The usual designs, all but the last in one site, with the hosts and arrays of the open one. Where one host or cluster is too small for
 * the workloads, a design has several. Guest clusters belong to the applications, so every design keeps their array.
 * In place of Storage Spaces Direct, they have an array of the same usable size.
 */
export const usualDesigns = (open: Design, alike: Alike): Design[] => {
  const { movesLive, hasPools, hasReplica, sharedByGuests } = alike;
  const common = { workloads: open.workloads, sites: 1, outside: open.outsideInOneSite ?? open.outside };
  const arrays = open.arrays.map((array) => ({ ...array, drivesMB: undefined }));
  const forGuests = arrays.flatMap((array) =>
    sharedByGuests.has(array.id) ? { ...array, holds: 'guestClusters' as const } : [],
  );
  const storage = open.arrays.some(({ drivesMB }) => drivesMB !== undefined) ? ' with an array' : '';
  const clusters = (key: 'two' | 'four', nodes: number): Design => {
    const pools = poolsOf(open, nodes, movesLive);
    const name =
      pools.length === 1
        ? single(`Cluster of ${key}`, `a cluster of ${key}${storage}`)
        : several(`${formatCount(pools.length)} clusters of ${key}`);
    return {
      ...common,
      key,
      ...name,
      pools,
      arrays: hasLocalDisks(open) ? [sharedArray(open)] : arrays.filter(({ holds }) => holds !== 'copies'),
    };
  };
  const alone = poolsOf(open, 1, false);
  const name =
    alone.length === 1
      ? single('One host', 'one host')
      : several(`${formatCount(alone.length)} separate hosts`);
  const { length } = open.workloads;
  const servers = (length === 1 ? single : several)(formatQuantity(length, 'single server'));
  const standby: Design = {
    ...common,
    key: 'standby',
    ...(alone.length === 1
      ? single('Host and standby', 'one host with a standby')
      : several(`${formatCount(alone.length)} hosts with standbys`)),
    pools: alone.map((pool) => ({ ...pool, hosts: [pool.hosts[0], pool.hosts[0]] })),
    arrays: forGuests,
  };
  const replica: Design = {
    ...standby,
    key: 'replica',
    ...(alone.length === 1
      ? single('Host and replica', 'one host with a replica')
      : several(`${formatCount(alone.length)} hosts with replicas`)),
    sites: 2,
    // A new site gets its own domain controller.
    outside: open.outside + Number(open.sites === 1 && open.outside > 0),
  };
  const two = clusters('two', 2);
  const pair: Design = {
    ...common,
    key: 'pair',
    ...several(
      two.pools.length === 1
        ? 'two nodes with their own drives'
        : `${formatCount(two.pools.length)} pairs with their own drives`,
    ),
    ...(two.pools.length === 1 && { name: 'Two nodes, own drives' }),
    pools: two.pools.map(withOwnDrives),
    arrays: [...two.pools.map(drivesOf), ...forGuests],
  };
  return [
    { ...common, key: 'servers', ...servers, pools: [], arrays: forGuests },
    { ...common, key: 'host', ...name, pools: alone, arrays: forGuests },
    two,
    clusters('four', 4),
    standby,
    ...(hasPools ? [pair] : []),
    // The shared disk of a guest cluster is not replicated.
    ...(hasReplica && forGuests.length === 0 ? [replica] : []),
  ];
};

/** What a sketch of a design shows. `ramGB`: of each host; null if they differ, or if there are none. */
export type DesignShape = {
  ramGB: number | null;
  storage: 'local' | 'array' | 'pool';
  sites: number;
  /** So many of the hosts only keep replicas. */
  replicaHosts?: number | undefined;
};

const replicaHostsOf = ({ pools }: Design): number =>
  sumOf(pools.filter(isForReplicas), ({ hosts }) => hosts.length);

export const shapeOf = (design: Design): DesignShape => {
  const sizes = [...new Set(design.pools.flatMap(({ hosts }) => hosts.map(({ ramGB }) => ramGB)))];
  const hasPool = devicesOf(design).length < design.arrays.length;
  return {
    ramGB: sizes.length === 1 ? sizes[0] : null,
    storage: hasPool ? 'pool' : hasLocalDisks(design) ? 'local' : 'array',
    sites: design.sites,
    ...(replicaHostsOf(design) > 0 && { replicaHosts: replicaHostsOf(design) }),
  };
};

const storageText = (design: Design): string => {
  const { length } = devicesOf(design);
  const arrays = formatQuantity(length, 'array');
  if (length < design.arrays.length) return `Storage Spaces Direct${length > 0 ? `, ${arrays}` : ''}`;
  if (!hasLocalDisks(design)) return arrays;
  return design.arrays.length > 0 ? `local disks, ${arrays} for guest clusters` : 'local disks';
};

/** Of the open design what it has, and of the others what differs: `1 host with 64 GB, local disks`. */
export const equipmentText = (design: Design, open: Design): string => {
  const { key, pools } = design;
  if (pools.length === 0) return `one computer each, ${storageText(design)}`;
  const hosts = pools.flatMap((pool) => pool.hosts);
  const clusters = pools.filter(({ isCluster }) => isCluster).length;
  const [own, like] = [hosts[0], usualHost(open)];
  const isUniform = hosts.every(
    ({ logicalCpus, ramGB }) => logicalCpus === own.logicalCpus && ramGB === own.ramGB,
  );
  const memory = `${formatCount(own.ramGB)} GB`;
  const parts =
    key === 'open'
      ? [
          formatQuantity(hosts.length, 'host') + (isUniform ? ` with ${memory}` : ''),
          clusters === 0 ? 'no cluster' : clusters > 1 && formatQuantity(clusters, 'cluster'),
          storageText(design),
          design.sites > 1 && formatQuantity(design.sites, 'site'),
          pools.some(({ replicas }) => replicas) && 'Hyper-V Replica',
        ]
      : [
          `${formatQuantity(hosts.length, 'host')} with ${memory}`,
          storageText(design),
          design.sites > 1 ? formatQuantity(design.sites, 'site') : open.sites > 1 && 'one site',
          pools.length > 0 && like.isEsx && 'Hyper-V',
        ];
  return parts.filter(Boolean).join(', ');
};
