/** Queries that return current settings, in the form that the actions changing them take. */
import { groupResiliency } from '../../../domain/clusters/resiliency.ts';
import { can } from '../../../domain/versions/versions.ts';
import { memorySettingsOf } from '../../../domain/machines/memory-settings.ts';
import type { GroupId, HostId, NodeId, VmId } from '../../../domain/ids.ts';
import { policiesOf } from '../../../domain/clusters/policies.ts';
import type { Answer, QueryArgs } from '../../../protocol/queries.ts';
import { quorumOf } from '../../cluster/quorum/change-quorum.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { voteSettingsOf } from './vote-settings.ts';
import { presentRole } from '../roles/settings.ts';

const hostsOf = (world: ReadWorld, nodes: readonly NodeId[]): HostId[] =>
  nodes.map((node) => world.nodes[node].host);

export const machinesOfGroup = (world: ReadWorld, id: GroupId): VmId[] =>
  world.groups[id].resources.flatMap((it) => {
    const { type, vm } = world.resources[it];
    return type === 'Virtual Machine' ? [vm!] : [];
  });

const groupSettings = (
  world: ReadWorld,
  { group: id }: QueryArgs<'groupSettings'>,
): Answer<'groupSettings'> => {
  if (!Object.hasOwn(world.groups, id)) return null;
  const group = world.groups[id];
  const { autoFailback, failbackWindow, failoverThreshold, failoverPeriodMs, persistent, autoStart } = group;
  const actions = new Set(machinesOfGroup(world, id).map((vm) => world.vms[vm].offlineAction));
  return {
    preferredOwners: hostsOf(world, group.preferredOwners),
    antiAffinity: [...group.antiAffinity],
    ...presentRole(world, id),
    autoFailback,
    failbackWindow: failbackWindow && { ...failbackWindow },
    failoverThreshold,
    failoverPeriodMs,
    persistent,
    autoStart,
    ...(can(world.clusters[group.cluster].os, 'isolation') && groupResiliency(group)),
    ...(actions.size === 1 && { offlineAction: [...actions][0] }),
  };
};

const resourceSettings = (
  world: ReadWorld,
  { resource: id }: QueryArgs<'resourceSettings'>,
): Answer<'resourceSettings'> => {
  if (!Object.hasOwn(world.resources, id)) return null;
  const { possibleOwners } = world.resources[id];
  return {
    possibleOwners: possibleOwners && hostsOf(world, possibleOwners),
    policies: { ...policiesOf(world.resources[id]) },
  };
};

const memorySettings = (
  world: ReadWorld,
  { vm: id }: QueryArgs<'memorySettings'>,
): Answer<'memorySettings'> => {
  if (!Object.hasOwn(world.vms, id)) return null;
  const { ramMB, dynamicMemory } = world.vms[id];
  return { ramMB, dynamicMemory: dynamicMemory && memorySettingsOf(dynamicMemory) };
};

export const settings = {
  groupSettings,
  resourceSettings,
  memorySettings,
  quorum: (world: ReadWorld, { cluster }: QueryArgs<'quorum'>): Answer<'quorum'> =>
    Object.hasOwn(world.clusters, cluster)
      ? { ...quorumOf(world, cluster), ...voteSettingsOf(world, cluster) }
      : null,
  powerPlan: (world: ReadWorld, { host }: QueryArgs<'powerPlan'>): Answer<'powerPlan'> =>
    Object.hasOwn(world.hosts, host) ? { plan: world.hosts[host].powerPlan } : null,
  driveLetter: (world: ReadWorld, { lun }: QueryArgs<'driveLetter'>): Answer<'driveLetter'> =>
    Object.hasOwn(world.luns, lun) ? { letter: world.luns[lun].letter } : null,
};
