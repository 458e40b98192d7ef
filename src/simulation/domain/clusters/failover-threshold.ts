/** How often a group may fail over in its period, and which groups have too few failovers left to try every node. The loss of a node uses none. */
import type { Cluster } from '../records/failover-cluster.ts';
import type { Group } from '../records/groups.ts';
import type { SimMs } from '../units.ts';

export const maxFailovers = (
  { failoverThreshold }: Pick<Group, 'failoverThreshold'>,
  { nodes }: { nodes: readonly unknown[] },
): number => failoverThreshold ?? nodes.length - 1;

/**
 * Returns when a group again has enough failovers left to try every node; 0 if it never lacked any. Cluster Group
 * counts only with Disk Only quorum, where the cluster stops unless the disk can fail over. A shared volume changes its
 * coordinator without a failover.
 */
export const nearThresholdUntil = (
  { kind, failoverTimes, failoverThreshold, failoverPeriodMs }: Group,
  { nodes, quorumModel }: Cluster,
): SimMs => {
  if (kind !== 'vm' && (kind !== 'core' || quorumModel !== 'DO')) return 0;
  const spare = Math.max(0, (failoverThreshold ?? 0) - nodes.length + 1);
  const time = failoverTimes.at(-1 - spare);
  return time === undefined ? 0 : time + failoverPeriodMs;
};
