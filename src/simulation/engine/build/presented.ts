/** Gives LUNs without virtual machines to the cluster or host that the file names. */
import { clusterDiskName } from '../../domain/clusters/resource-names.ts';
import type { ClusterId } from '../../domain/ids.ts';
import type { Group } from '../../domain/records/groups.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { isApart } from '../../domain/sites/reach.ts';
import type { World } from '../kernel/world.ts';

import { addGroup, addResource } from './groups.ts';
import { attach } from './hardware.ts';
import { requireByName, type IdsByName } from './names.ts';
import { share } from './virtual-machines.ts';

/** Returns the group Available Storage, which a cluster gets with its first use. */
const availableStorageIn = (world: World, id: ClusterId): Group => {
  const { groups, coreGroup } = world.clusters[id];
  return (
    groups.map((group) => world.groups[group]).find(({ kind }) => kind === 'storage') ??
    addGroup(world, id, 'storage', 'Available Storage', world.groups[coreGroup].owner)
  );
};

export const presentLuns = (world: World, { arrays }: Scenario, names: IdsByName): void => {
  for (const { name, presentedTo } of arrays.flatMap(({ luns }) => luns)) {
    const lun = world.luns[requireByName(names.lun, name)];
    if (
      presentedTo === undefined ||
      lun.kind === 'vmfs' ||
      lun.vms.length > 0 ||
      (lun.cluster ?? lun.reservedBy) !== null
    )
      continue;
    if (Object.values(world.guestClusters).some((guests) => guests.lun === lun.id)) continue;
    const cluster = names.cluster.get(presentedTo);
    if (cluster === undefined) attach(world, lun.id, requireByName(names.host, presentedTo));
    else {
      lun.cluster = cluster;
      if (lun.kind !== 'plain') {
        share(world, lun.id);
        continue;
      }
      const group = availableStorageIn(world, cluster);
      const { host } = world.nodes[group.owner!];
      const isReached = !isApart(world.hosts[host], world.arrays[lun.array]);
      addResource(world, group, 'Physical Disk', clusterDiskName(lun), isReached, {
        lun: lun.id,
        wanted: isReached,
      });
      if (isReached) attach(world, lun.id, host);
    }
  }
};
