/** Applies the settings of the resources that differ from those of their virtual machine. */
import { policiesSet, type ScenarioResource } from '../../domain/clusters/policies.ts';
import type { Resource } from '../../domain/records/groups.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { World } from '../kernel/world.ts';
import { requireByName, type IdsByName } from './names.ts';

/** Only the resources of virtual machines can be configured. The first owner is always a possible one. */
const configure = (
  world: World,
  resource: Resource | undefined,
  settings: ScenarioResource | undefined,
): void => {
  const group = resource && world.groups[resource.group];
  if (!settings || group?.kind !== 'vm') return;
  const owners = world.clusters[group.cluster].nodes.filter(
    (node) => node === group.owner || settings.possibleOwners.includes(world.nodes[node].name),
  );
  resource!.policies = policiesSet(settings.policies);
  resource!.possibleOwners = settings.possibleOwners.length > 0 ? owners : null;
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
};
