/** Closes an owner's second site, so that buying new hosts is not the only way to save its cost. */

import type { Scenario } from '../../simulation/domain/scenario.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { forget, moveMachines } from '../../simulation/what-if/changes/one-node-less.ts';
import { companyIn } from '../../plan/options/worker/company.ts';

/** Returns the file without its second site; null if a machine depends on that site. */
export const inOneSite = (original: Scenario): Scenario | null => {
  const { networks, hosts, arrays, clusters, vms, guestClusters } = structuredClone(original);
  const file = {
    ...companyIn(original),
    networks,
    hosts,
    arrays,
    clusters,
    vms,
    guestClusters,
    alreadyOwned: true,
  };
  const stays = ({ site = hosts[0].site }: { site?: string }) => site === hosts[0].site;
  for (const cluster of clusters) {
    const nodes = hosts.filter(({ name }) => cluster.nodes.includes(name));
    for (const { name } of nodes.filter((it) => !stays(it))) {
      if (nodes.some(stays)) moveMachines(file, name, nodes.filter(stays));
      forget(file, cluster, name);
    }
    delete cluster.preferredSite;
  }
  for (const vm of vms) delete vm.replica;
  const read = parseScenario(
    toFile({
      ...file,
      hosts: hosts.filter(stays).map((it) => ({ ...it, site: undefined })),
      arrays: arrays.filter(stays).map((it) => ({ ...it, site: undefined, replication: undefined })),
      clusters: clusters.filter(({ nodes }) => nodes.length > 0),
    }),
  );
  return read.ok ? read.scenario : null;
};
