/** The names that a new design takes over, so that its pictures and papers speak of the user's own sites and clusters. */
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { WorkloadVm } from '../../bill/worker/machines.ts';

export type OwnNames = {
  /** The site of the first host, and then the others. */
  sites: string[];
  /** Returns the cluster in which the first of these machines runs today. */
  clusterOf: (machines: readonly WorkloadVm[]) => string | undefined;
};

export const ownNamesIn = ({ hosts, sites, clusters, vms }: World): OwnNames => ({
  sites: [...new Set(Object.values(hosts).flatMap(({ site }) => (site ? sites[site].name : [])))],
  clusterOf: (machines) => {
    const [cluster] = machines.flatMap(({ id }) => hosts[vms[id].lastHost].cluster ?? []);
    return cluster && clusters[cluster].name;
  },
});
