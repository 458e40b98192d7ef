/** Applies the settings of the groups and resources that do not take them from a virtual machine. */
import type {
  CoreGroup,
  CoreResource,
  ScenarioGroup,
  ScenarioResource,
} from '../../domain/clusters/own-settings.ts';
import { policiesSet } from '../../domain/clusters/policies.ts';
import { definedSettingsOf, GROUP_RESILIENCY } from '../../domain/clusters/resiliency.ts';
import type { NodeId } from '../../domain/ids.ts';
import type { Cluster } from '../../domain/records/failover-cluster.ts';
import type { Group, Resource } from '../../domain/records/groups.ts';
import { roleSettingsIn } from '../../domain/roles/settings.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { World } from '../kernel/world.ts';
import { newGroup } from '../records/groups.ts';
import { attach } from './hardware.ts';
import { requireByName, type IdsByName } from './names.ts';
import { availableStorageIn } from './presented.ts';

export const coreGroupsOf = ({ groups }: World, cluster: Cluster): Record<CoreGroup, Group | undefined> => ({
  core: groups[cluster.coreGroup],
  storage: cluster.groups.map((id) => groups[id]).find(({ kind }) => kind === 'storage'),
  broker: cluster.replicaBroker && groups[cluster.replicaBroker],
});

export const coreResourcesOf = (
  world: World,
  cluster: Cluster,
): Record<CoreResource, Resource | undefined> => {
  const { groups, resources } = world;
  const core = groups[cluster.coreGroup].resources.map((id) => resources[id]);
  return {
    address: core.find(({ type }) => type === 'IP Address'),
    name: core.find(({ type }) => type === 'Network Name'),
    witness: core.find(({ id }) => id === cluster.witness),
    broker: cluster.replicaBroker && resources[groups[cluster.replicaBroker].resources[0]],
  };
};

const configureGroup = (
  world: World,
  group: Group | undefined,
  settings: ScenarioGroup | undefined,
): void => {
  if (!group || !settings) return;
  const { nodes } = world.clusters[group.cluster];
  world.groups[group.id] = newGroup({
    ...group,
    ...structuredClone(settings),
    preferredOwners: settings.preferredOwners?.flatMap(
      (name) => nodes.find((node) => world.nodes[node].name === name) ?? [],
    ),
    role: roleSettingsIn(settings),
    resiliency: definedSettingsOf(GROUP_RESILIENCY, settings),
  });
};

/** Gives a group to another node, with its disks and its lock on a file share witness. */
const handOver = (world: World, group: Group, to: NodeId): void => {
  const { host } = world.nodes[to];
  group.owner = group.lastOwner = to;
  const { share } = world.clusters[group.cluster];
  if (group.kind === 'core' && share?.lockedBy) share.lockedBy = host;
  for (const { lun } of group.resources.map((id) => world.resources[id])) {
    const from = lun && world.luns[lun].mountedOn;
    if (!from) continue;
    world.hosts[from].mounted = world.hosts[from].mounted.filter((it) => it !== lun);
    attach(world, lun, host);
  }
};

const configureResource = (
  world: World,
  resource: Resource | undefined,
  settings: ScenarioResource | undefined,
) => {
  if (!resource || !settings) return;
  const group = world.groups[resource.group];
  const { nodes } = world.clusters[group.cluster];
  const owners = nodes.filter((node) => settings.possibleOwners.includes(world.nodes[node].name));
  resource.policies = policiesSet(settings.policies);
  resource.possibleOwners = owners.length > 0 ? owners : null;
  const mayOwn = (node: NodeId) =>
    world.nodes[node].phase.kind === 'active' &&
    group.resources.every((id) => world.resources[id].possibleOwners?.includes(node) ?? true);
  const owner = group.kind === 'vm' || mayOwn(group.owner!) ? undefined : nodes.find(mayOwn);
  if (owner) handOver(world, group, owner);
};

export const applyOwnSettings = (world: World, scenario: Scenario, names: IdsByName): void => {
  for (const { name, coreGroups = {}, coreResources = {} } of scenario.clusters) {
    const cluster = world.clusters[requireByName(names.cluster, name)];
    if (coreGroups.storage) availableStorageIn(world, cluster.id);
    for (const [key, group] of Object.entries(coreGroupsOf(world, cluster)))
      configureGroup(world, group, coreGroups[key as CoreGroup]);
    for (const [key, resource] of Object.entries(coreResourcesOf(world, cluster)))
      configureResource(world, resource, coreResources[key as CoreResource]);
  }
  for (const { name, configurationResource } of scenario.vms) {
    const resource = configurationResource && world.vms[requireByName(names.vm, name)].resource;
    if (resource)
      configureResource(
        world,
        world.resources[world.resources[resource].dependsOn[0]],
        configurationResource,
      );
  }
  const luns = scenario.arrays
    .flatMap((array) => array.luns)
    .filter((it) => it.diskResource ?? it.volumeGroup);
  const disks = new Map(luns.length > 0 ? Object.values(world.resources).map((it) => [it.lun, it]) : []);
  for (const { name, kind, diskResource, volumeGroup } of luns) {
    const disk = disks.get(requireByName(names.lun, name));
    if (disk && kind === 'csv') configureGroup(world, world.groups[disk.group], volumeGroup);
    configureResource(world, disk, diskResource);
  }
};
