/**
 * Clusters with their counts of virtual machines. The counts change constantly, so the tree and the status bar do not
 * use them.
 */
import { clusterHealthIn, type ClusterHealth } from './cluster-health.ts';
import { useDerived } from '../rows.ts';
import { stableRows } from '../../memo/stable-rows.ts';
import { vmCountsIn } from '../vms/vm-rows.ts';

export type CountedCluster = ClusterHealth & { vms: number; serving: number; frozen: number };

export const countedClusters = stableRows((state) =>
  clusterHealthIn(state).map((health): CountedCluster => {
    const { vms = 0, serving = 0, frozen = 0 } = vmCountsIn(state).get(health.id) ?? {};
    return { ...health, vms, serving, frozen };
  }),
);

export const useCountedClusters = (): readonly CountedCluster[] => useDerived(countedClusters);
