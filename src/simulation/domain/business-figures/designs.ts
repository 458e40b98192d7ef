/** The designs that are compared: which hardware runs the same workloads. */
import { sumOf } from '../../../lib/format/numbers.ts';
import { vmMemoryMB } from '../hosts/memory.ts';
import type { ArrayId, HostId, VmId } from '../ids.ts';

/** The names of the designs in `/cost/plan` and in the stories. */
export const DESIGN_KEYS = ['open', 'servers', 'host', 'two', 'four', 'standby', 'pair', 'replica'] as const;
export type DesignKey = (typeof DESIGN_KEYS)[number];

/** `processors`: how many the workload keeps busy at its peak. */
export type DesignWorkload = {
  id: VmId;
  isWindows: boolean;
  ramMB: number;
  vcpus: number;
  processors: number;
  diskMB: number;
  /** The workload moves by quick migration even where the others move live. */
  movesQuickly?: boolean;
  /** The workload has never run and has no load, so it needs neither administration nor power. */
  isDormant?: boolean;
};

/** `switch`: null for a direct cable, and for the office network, which every design needs. */
export type DesignPort = { use: 'office' | 'cluster' | 'storage'; switch: string | null };

export type HostSize = {
  id: HostId;
  name?: string;
  logicalCpus: number;
  threadsPerCore?: number | undefined;
  sockets?: number | undefined;
  /** The space for virtual machines on the host's own disks. Default: derived from the design's storage. */
  localMB?: number | null;
  ramGB: number;
  isOnFibre: boolean;
  isEsx: boolean;
  ports: DesignPort[];
};

/** A cluster, or a host without one. `restarted`: those of its workloads that restart on another node. */
export type HostPool = {
  /** The name of the failover cluster. */
  name?: string | undefined;
  hosts: HostSize[];
  workloads: DesignWorkload[];
  restarted: DesignWorkload[];
  isCluster: boolean;
  /** Whether workloads leave a node by live migration. */
  movesLive: boolean;
  /** Storage Spaces Direct needs the Datacenter edition. */
  needsDatacenter?: boolean;
  /** The workloads of other pools whose replicas it keeps. */
  replicas?: DesignWorkload[];
  /** The number of hosts for which the licenses were bought. */
  licensedAs?: number;
  /** Picks the edition that is cheapest for one host with all the machines, whatever the number of hosts. */
  hasEditionForAll?: boolean;
};

/** Replicas are licensed like the virtual machines that they become. */
export const asLicensed = (pool: HostPool): HostPool =>
  pool.replicas ? { ...pool, workloads: [...pool.workloads, ...pool.replicas] } : pool;

const isForReplicas = ({ workloads, replicas }: HostPool): boolean =>
  workloads.length === 0 && replicas !== undefined;

/** `holds`: the disks of virtual machines, only those that guest clusters share, or only copies, if anything. */
export type DesignArray = {
  id: ArrayId;
  /** An owned array is known by both. */
  name?: string | undefined;
  model?: string;
  isLarge: boolean;
  /** How many arrays work as this one, and are paid for. Default: 1. */
  units?: number;
  capacityMB: number;
  disks: number;
  isFlash: boolean;
  controllers: 1 | 2;
  holds: 'machines' | 'guestClusters' | 'copies';
  /** For Storage Spaces Direct, which is not a device: the size of all its drives in the hosts, including the cache. */
  drivesMB?: number | undefined;
};

/** `phrase` is the name inside a sentence, and `isPlural` its grammatical number. */
export type DesignName = { name: string; phrase: string; isPlural: boolean };

export type Design = {
  workloads: readonly DesignWorkload[];
  /** Empty if each workload has its own server. */
  pools: HostPool[];
  arrays: DesignArray[];
  /** The number of sites with hosts. */
  sites: number;
  /** Those of them that the company has anyway, so that they cost only a rack and power. */
  ownSites?: string[];
  /** The number of physical domain controllers and DNS servers. */
  outside: number;
};

/** The size of the drive in the price list. */
export const DRIVE_GB = 3_840;
export const DRIVE_MB = (DRIVE_GB * 1_048_576) / 1_000;

/** The workloads that have a computer of their own. */
export const singlesOf = ({ pools, workloads }: Design): Design['workloads'] =>
  pools.length === 0 ? workloads : [];

export const hasLocalDisks = ({ arrays }: Design): boolean =>
  arrays.every(({ holds }) => holds !== 'machines');

/** Whether a design has a standby, replicas or a second site. */
export const hasSecondCopy = ({ pools, sites }: Design): boolean =>
  sites > 1 || pools.some(({ replicas }) => replicas);

export const devicesOf = ({ arrays }: Design): DesignArray[] =>
  arrays.filter(({ drivesMB }) => drivesMB === undefined);

/** Distributes workloads into `count` parts, largest first, each to the part with the least memory in use. */
export const distributeWorkloads = <W extends Pick<DesignWorkload, 'ramMB'>>(
  workloads: readonly W[],
  count: number,
): W[][] => {
  const parts = Array.from({ length: count }, () => ({ usedMB: 0, own: [] as W[] }));
  for (const one of workloads.toSorted((a, b) => b.ramMB - a.ramMB)) {
    const emptiest = parts.reduce((a, b) => (b.usedMB < a.usedMB ? b : a));
    emptiest.usedMB += vmMemoryMB(one.ramMB);
    emptiest.own.push(one);
  }
  return parts.map(({ own }) => own);
};

/** `standby`: hosts without a cluster, with a second copy. `replica`: a cluster with a copy in another site. */
export type DesignFamily = 'host' | 'standby' | 'cluster' | 'replica';

/** The data for a design's sketch. `ramGB`: of each host; null if they differ, or if there are none. */
export type DesignShape = {
  ramGB: number | null;
  storage: 'local' | 'array' | 'pool';
  sites: number;
  /** The number of hosts that only keep replicas. */
  replicaHosts?: number | undefined;
};

const replicaHostsOf = ({ pools }: Design): number =>
  sumOf(pools.filter(isForReplicas), ({ hosts }) => hosts.length);

export const designShapeOf = (design: Design): DesignShape => {
  const sizes = [...new Set(design.pools.flatMap(({ hosts }) => hosts.map(({ ramGB }) => ramGB)))];
  const hasPool = devicesOf(design).length < design.arrays.length;
  return {
    ramGB: sizes.length === 1 ? sizes[0] : null,
    storage: hasPool ? 'pool' : hasLocalDisks(design) ? 'local' : 'array',
    sites: design.sites,
    ...(replicaHostsOf(design) > 0 && { replicaHosts: replicaHostsOf(design) }),
  };
};
