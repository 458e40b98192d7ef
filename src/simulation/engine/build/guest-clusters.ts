/** Builds guest clusters. Their nodes are virtual machines, and their disk is a LUN that no host has mounted. */
import type { GuestClusterId } from '../../domain/ids.ts';
import type { ScenarioGuestCluster } from '../../domain/scenario.ts';
import { changedGuestWeights } from '../guests/votes.ts';
import type { World } from '../kernel/world.ts';
import { newGuestCluster, newGuestMember } from '../records/guest-clusters.ts';
import { requireByName, newNumber, type IdsByName } from './names.ts';
import { conditionOf } from '../guests/member.ts';
import { queueAtBuild } from './first-entries.ts';

export const addGuestCluster = (world: World, scenario: ScenarioGuestCluster, names: IdsByName): void => {
  const { name, kind, quorumModel, keepApart } = scenario;
  const id: GuestClusterId = `guestCluster:${newNumber(world, 'guestCluster')}`;
  const vms = scenario.members.map((member) => world.vms[requireByName(names.vm, member)]);
  const active = requireByName(names.vm, scenario.active);
  for (const vm of vms) {
    vm.guestCluster = id;
    const apart = vm.group === null ? null : world.groups[vm.group].antiAffinity;
    if (keepApart && apart !== null && !apart.includes(name)) apart.push(name);
  }
  world.guestClusters[id] = newGuestCluster({
    id,
    name,
    kind,
    quorumModel,
    members: vms.map((vm) =>
      newGuestMember({
        vm: vm.id,
        state: vm.phase.kind === 'running' ? 'up' : 'down',
        // The cluster has continued without a member that was saved before the start.
        removed: vm.phase.kind === 'saved',
      }),
    ),
    lun: scenario.lun === null ? null : requireByName(names.lun, scenario.lun),
    application: { kind: 'online', on: active, since: 0, because: 0 },
    lastActive: active,
  });
  const votes = changedGuestWeights(world, world.guestClusters[id]);
  if (votes) world.guestClusters[id].votes = votes;
  // The others miss a member whose network adapter is disconnected from the start.
  for (const vm of vms)
    if (conditionOf(world, vm.id) === 'cutOff') queueAtBuild(world, 0, 'guests.memberFollows', { vm: vm.id });
};
