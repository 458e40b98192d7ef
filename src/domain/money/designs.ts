/** The designs that are compared: which hardware runs the same workloads. */
import { formatCount, formatQuantity } from '../../format/format.ts';
import type { VmId } from '../ids.ts';
import { sumOf } from '../../format/numbers.ts';

export const DESIGN_KEYS = ['open', 'servers', 'host', 'two', 'four'] as const;
export type DesignKey = (typeof DESIGN_KEYS)[number];

export type Workload = { id: VmId; isWindows: boolean; ramMB: number; vcpus: number };
export type HostSize = { cores: number; ramGB: number; isOnFibre: boolean };

/** A cluster, or a host without one. `restarted`: those of its workloads that restart on another node. */
export type Pool = { hosts: HostSize[]; workloads: Workload[]; restarted: Workload[]; isCluster: boolean };

export type Design = {
  key: DesignKey;
  name: string;
  workloads: readonly Workload[];
  /** None: each workload has its own server. */
  pools: Pool[];
  arrays: { isLarge: boolean }[];
};

/** The price of a host includes this much memory. */
export const INCLUDED_GB = 32;
const SMALL_HOST_CORES = 8;
const MOST_GB = 64;
const MEMORY_STEP_GB = 8;
const PARENT_GB = 2;
/** Hyper-V supports eight virtual processors for each core. */
const MOST_VCPUS = 8 * SMALL_HOST_CORES;

export const isLarge = ({ cores }: HostSize): boolean => cores > SMALL_HOST_CORES;

/** As few pools of `nodes` small hosts as the workloads need. A cluster keeps one node in reserve. */
const poolsOf = (workloads: readonly Workload[], nodes: number): Pool[] => {
  const working = Math.max(1, nodes - 1);
  const gigabytes = sumOf(workloads, ({ ramMB }) => ramMB) / 1_024;
  const needed = Math.max(
    gigabytes / (MOST_GB - PARENT_GB),
    sumOf(workloads, ({ vcpus }) => vcpus) / MOST_VCPUS,
  );
  const count = Math.min(workloads.length, Math.ceil(needed / working));
  const steps = Math.ceil((gigabytes / count / working + PARENT_GB) / MEMORY_STEP_GB);
  const host = {
    cores: SMALL_HOST_CORES,
    ramGB: Math.max(INCLUDED_GB, steps * MEMORY_STEP_GB),
    isOnFibre: false,
  };
  return Array.from(Map.groupBy(workloads, (_, i) => i % count).values(), (own) => ({
    hosts: Array.from({ length: nodes }, () => host),
    workloads: own,
    restarted: nodes > 1 ? own : [],
    isCluster: nodes > 1,
  }));
};

const clusters = (key: 'two' | 'four', nodes: number, workloads: readonly Workload[]): Design => {
  const pools = poolsOf(workloads, nodes);
  const name = pools.length === 1 ? `Cluster of ${key}` : `${formatCount(pools.length)} clusters of ${key}`;
  return { key, name, workloads, pools, arrays: pools.map(() => ({ isLarge: false })) };
};

/** The four usual designs. Where one host or cluster is too small for the workloads, a design has several. */
export const usualDesigns = (workloads: readonly Workload[]): Design[] => {
  const alone = poolsOf(workloads, 1);
  const name = alone.length === 1 ? 'One host' : `${formatCount(alone.length)} separate hosts`;
  return [
    {
      key: 'servers',
      name: formatQuantity(workloads.length, 'single server'),
      workloads,
      pools: [],
      arrays: [],
    },
    { key: 'host', name, workloads, pools: alone, arrays: [] },
    clusters('two', 2, workloads),
    clusters('four', 4, workloads),
  ];
};

/** Such as `8 large hosts, 2 clusters, shared storage`. */
export const equipmentText = ({ pools, arrays }: Design): string => {
  if (pools.length === 0) return 'one computer each';
  const hosts = pools.flatMap((pool) => pool.hosts);
  const count = pools.filter(({ isCluster }) => isCluster).length;
  return [
    formatQuantity(hosts.length, hosts.every(isLarge) ? 'large host' : 'host'),
    count === 0 ? 'no cluster' : count > 1 && formatQuantity(count, 'cluster'),
    arrays.length > 0 && 'shared storage',
  ]
    .filter(Boolean)
    .join(', ');
};
