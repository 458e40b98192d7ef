/** Reads the settings of groups and resources. */
import type { ScenarioGroup, ScenarioResource } from '../../../domain/clusters/own-settings.ts';
import type { Group, Resource } from '../../../domain/records/groups.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { newGroup } from '../../../engine/records/groups.ts';
import { same } from '../../../../lib/same.ts';
import { GROUP_FIELDS } from '../fields/clusters.ts';
import { copied } from '../fields/field.ts';
import { nodeNames } from './source.ts';

export const DEFAULT_GROUP = newGroup({
  id: 'group:0',
  cluster: 'cluster:0',
  kind: 'vm',
  name: '',
  owner: null,
});

export const readGroup = (world: World, group: Group): ScenarioGroup => ({
  ...copied(group, GROUP_FIELDS),
  preferredOwners: nodeNames(world, group.preferredOwners),
  ...group.role,
  ...group.resiliency,
});

/** Returns the settings of a group without a virtual machine, if they differ from the defaults. */
export const readOwnGroup = (world: World, group: Group | undefined): ScenarioGroup | undefined => {
  const settings = group && readGroup(world, group);
  return same(settings, readGroup(world, DEFAULT_GROUP)) ? undefined : settings;
};

export type ResourceSettings = Pick<Resource, 'possibleOwners' | 'policies'>;

export const DEFAULT_RESOURCE: ResourceSettings = { possibleOwners: null, policies: null };

export const readResource = (world: World, resource: ResourceSettings): ScenarioResource => ({
  possibleOwners: nodeNames(world, resource.possibleOwners),
  policies: resource.policies ?? {},
});

/** Returns the settings of a resource, unless they are those that it gets from `like`. */
export const readOwnResource = (
  world: World,
  resource: ResourceSettings | undefined,
  like = DEFAULT_RESOURCE,
): ScenarioResource | undefined => {
  const settings = resource && readResource(world, resource);
  return same(settings, readResource(world, like)) ? undefined : settings;
};
