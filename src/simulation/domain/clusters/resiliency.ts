/** How long a cluster of 2016 or later waits for a node or for storage before it restarts virtual machines. */
import type { SimEventId, NodeId } from '../ids.ts';
import { SECOND, type SimMs } from '../units.ts';
import { can } from '../versions/versions.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';

export type ClusterResiliency = {
  /** 1: only a node whose cluster service crashed is isolated. 2: every node that is lost. */
  resiliencyLevel: 1 | 2;
  resiliencyPeriodSeconds: number;
  quarantineThreshold: number;
  quarantineSeconds: number;
};

export type GroupResiliency = {
  /** null: the period of its cluster. */
  resiliencyPeriodSeconds: number | null;
  criticalErrorAction: 'pause' | 'none';
  criticalErrorMinutes: number;
};

/** Settings in a file or an action. An omitted one has its default, or does not change. */
export type OptionalSettings<T> = { [K in keyof T]?: T[K] | undefined };

export const CLUSTER_RESILIENCY: ClusterResiliency = {
  resiliencyLevel: 2,
  resiliencyPeriodSeconds: 240,
  quarantineThreshold: 3,
  quarantineSeconds: 7_200,
};

export const GROUP_RESILIENCY: GroupResiliency = {
  resiliencyPeriodSeconds: null,
  criticalErrorAction: 'pause',
  criticalErrorMinutes: 30,
};

/** Returns those of the settings that are given; undefined if none is. */
export const definedSettingsOf = <T extends object>(
  defaults: T,
  input: OptionalSettings<T>,
): Partial<T> | undefined => {
  const names = (Object.keys(defaults) as (keyof T)[]).filter((name) => input[name] !== undefined);
  return names.length === 0
    ? undefined
    : (Object.fromEntries(names.map((name) => [name, input[name]])) as Partial<T>);
};

type Has<T> = { readonly resiliency?: Readonly<Partial<T>> | null | undefined };

export const clusterResiliency = ({ resiliency }: Has<ClusterResiliency>): ClusterResiliency => ({
  ...CLUSTER_RESILIENCY,
  ...resiliency,
});

export const groupResiliency = ({ resiliency }: Has<GroupResiliency>): GroupResiliency => ({
  ...GROUP_RESILIENCY,
  ...resiliency,
});

/** How long a group may stay on an isolated node; 0: it fails over at once. */
export const isolationMs = (
  cluster: Has<ClusterResiliency> & { readonly os: ClusterOs },
  group: Has<GroupResiliency> = {},
): SimMs =>
  can(cluster.os, 'isolation')
    ? (group.resiliency?.resiliencyPeriodSeconds ?? clusterResiliency(cluster).resiliencyPeriodSeconds) *
      SECOND
    : 0;

/** A group on a node that is out of contact. `until` is null while the other nodes have not missed that node yet. */
export type Unmonitored = { node: NodeId; until: SimMs | null };

export type Quarantine = {
  until: SimMs;
  because: SimEventId;
  /**
   * While the node stays a member only to be drained: the number of the last virtual machine whose live migration was
   * tried.
   */
  drained?: number;
};
