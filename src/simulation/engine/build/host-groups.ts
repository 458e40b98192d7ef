/** Builds the host groups of a file, and assigns their hosts and clusters. */
import type { ScenarioHostGroup } from '../../domain/hosts/host-groups.ts';
import type { HostGroupId } from '../../domain/ids.ts';
import type { World } from '../kernel/world.ts';
import { newHostGroup } from '../records/hardware.ts';
import { requireByName, newNumber, type IdsByName } from './names.ts';

export const addHostGroups = (world: World, groups: readonly ScenarioHostGroup[], names: IdsByName): void => {
  const ids = new Map<string, HostGroupId>();
  for (const { name, parent, hosts, clusters } of groups) {
    const id: HostGroupId = `hostGroup:${newNumber(world, 'hostGroup')}`;
    ids.set(name, id);
    world.hostGroups[id] = newHostGroup({
      id,
      name,
      parent: parent === null ? null : requireByName(ids, parent),
    });
    for (const host of hosts) world.hosts[requireByName(names.host, host)].hostGroup = id;
    for (const cluster of clusters)
      for (const node of world.clusters[requireByName(names.cluster, cluster)].nodes)
        world.hosts[world.nodes[node].host].hostGroup = id;
  }
};
