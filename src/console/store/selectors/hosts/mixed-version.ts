import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import { hostOs, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import type { Tables } from '../../datacenter-store.ts';

/** Returns the version of a node while its cluster is in mixed mode, and otherwise null. */
export const mixedVersionOf = (host: Host | undefined, { clusters }: Tables): ClusterOs | null => {
  const cluster = host?.cluster && clusters.get(host.cluster);
  return cluster && cluster.mixedSince !== undefined
    ? hostOs({ os: host.os, otherOs: false }, cluster)
    : null;
};
