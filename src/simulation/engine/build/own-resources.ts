/** Applies the settings of the resources that differ from those of their virtual machine. */
import { policiesSet, type ScenarioResource } from '../../domain/clusters/policies.ts';
import type { ResourceId } from '../../domain/ids.ts';
import type { Group, Resource } from '../../domain/records/groups.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { withNeeded } from '../cluster/resources/resource.ts';
import type { World } from '../kernel/world.ts';
import { requireByName, type IdsByName } from './names.ts';

/** Only the resources of virtual machines can be configured. */
const configure = (
  world: World,
  resource: Resource | undefined,
  settings: ScenarioResource | undefined,
): void => {
  const group = resource && world.groups[resource.group];
  if (!settings || group?.kind !== 'vm') return;
  const owners = world.clusters[group.cluster].nodes.filter((node) =>
    settings.possibleOwners.includes(world.nodes[node].name),
  );
  resource!.policies = policiesSet(settings.policies);
  resource!.possibleOwners = settings.possibleOwners.length > 0 ? owners : null;
};

const takeOffline = (world: World, resource: Resource): void => {
  resource.state = 'Offline';
  const lun = resource.lun && world.luns[resource.lun];
  if (!lun) return;
  const host = lun.mountedOn && world.hosts[lun.mountedOn];
  if (host) host.mounted = host.mounted.filter((id) => id !== lun.id);
  Object.assign(lun, { mountedOn: null, reservedBy: null });
};

/**
 * A resource starts Offline on a node that may not own it. If a machine that is running or saved needs it, the
 * node becomes a possible owner instead.
 */
const settleOwner = (world: World, { resources, owner, cluster }: Group): void => {
  const excludes = (id: ResourceId) => world.resources[id].possibleOwners?.includes(owner!) === false;
  if (!resources.some(excludes)) return;
  const inUse = resources.filter((id) => {
    const { type, vm } = world.resources[id];
    return type === 'Virtual Machine' && world.vms[vm!].phase.kind !== 'off';
  });
  for (const id of inUse.flatMap((it) => withNeeded(world, it)).filter(excludes)) {
    const owners = [owner, ...world.resources[id].possibleOwners!];
    world.resources[id].possibleOwners = world.clusters[cluster].nodes.filter((it) => owners.includes(it));
  }
  for (const id of resources)
    if (withNeeded(world, id).some(excludes)) takeOffline(world, world.resources[id]);
};

export const configureResources = (world: World, { vms, arrays }: Scenario, names: IdsByName): void => {
  for (const { name, configurationResource } of vms) {
    const own = configurationResource && world.vms[requireByName(names.vm, name)].resource;
    if (own) configure(world, world.resources[world.resources[own].dependsOn[0]], configurationResource);
  }
  const luns = arrays.flatMap((array) => array.luns).filter(({ diskResource }) => diskResource);
  const disks = new Map(luns.length > 0 ? Object.values(world.resources).map((it) => [it.lun, it]) : []);
  for (const { name, diskResource } of luns)
    configure(world, disks.get(requireByName(names.lun, name)), diskResource);
  for (const group of Object.values(world.groups)) if (group.kind === 'vm') settleOwner(world, group);
};
