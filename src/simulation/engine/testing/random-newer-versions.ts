/** Adds features of later versions to random datacenters: newer guests, generation 2 and more uses of shared volumes. */
import { hasDiskSlot } from '../../domain/machines/disk-slots.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { can } from '../../domain/versions/versions.ts';
import type { Dice } from './dice.ts';

export const addNewerMachines = (
  { clusters: [cluster], arrays, vms, sites, guestClusters = [] }: Scenario,
  dice: Dice,
): void => {
  if (!cluster || !can(cluster.os, 'generation2')) return;
  const luns = arrays.flatMap((array) => array.luns);
  for (const vm of vms.filter(({ on }) => cluster.nodes.includes(on))) {
    const hasIde = vm.disks?.some(({ place }) => place && !hasDiskSlot({ generation: 2 }, place));
    if (dice.roll() < 0.5) Object.assign(vm, { guest: 'windows-2016' }, !hasIde && { generation: 2 });
    const home = luns.find(({ name }) => name === vm.luns[0])!;
    const isPlain = home.kind === undefined && !home.letter && !home.mountedUnder;
    if (sites && can(cluster.os, 'stretchedVolumes') && isPlain && dice.roll() < 0.7) home.kind = 'csv';
    const isGuestNode = guestClusters.some(({ members }) => members.includes(vm.name));
    if (home.kind !== undefined && vm.luns.length === 1 && !isGuestNode && dice.roll() < 0.25)
      Object.assign(vm, {
        highlyAvailable: false,
        startsWithHost: true,
        preferredOwners: [],
        possibleOwners: [],
        autoFailback: false,
      });
  }
};
