/** The memory that a cluster has for a failover, as it is and as it would be. */
import { useMemo } from 'react';
import type { ClusterId, HostId } from '../../domain/ids.ts';
import type { ClusterLoad } from '../../domain/clusters/reserve.ts';
import { loadOf } from '../../store/cluster-load.ts';
import { useDerived } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';

/** Of the cluster that somebody looks at; the same object while it says the same. */
export const useClusterLoad = (id: ClusterId | null): ClusterLoad | null =>
  useDerived(useMemo(() => stableValue(({ tables }) => (id === null ? null : loadOf(id, tables))), [id]));

/** The memory that a failover can use. */
export const freeForFailover = ({ nodes }: ClusterLoad): number =>
  nodes.reduce((sum, { receives, freeMB }) => sum + (receives ? freeMB : 0), 0);

/** The same cluster once a node receives nothing. */
export const withPaused = ({ nodes, ...load }: ClusterLoad, host: HostId): ClusterLoad => ({
  ...load,
  nodes: nodes.map((node) => (node.host === host ? { ...node, receives: false } : node)),
});
