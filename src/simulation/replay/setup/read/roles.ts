/** Reads the settings of groups and resources. */
import type { Group, Resource } from '../../../domain/records/groups.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { newGroup } from '../../../engine/records/groups.ts';
import { same } from '../../../../lib/same.ts';
import { GROUP_FIELDS } from '../fields/clusters.ts';
import { copied } from '../fields/field.ts';
import { nodeNames } from './source.ts';
import { policiesSet, type ScenarioResource } from '../../../domain/clusters/policies.ts';
import { GROUP_RESILIENCY } from '../../../domain/clusters/resiliency.ts';
import { ROLE_FIELDS } from '../../../domain/roles/settings.ts';

export const DEFAULT_GROUP = newGroup({
  id: 'group:0',
  cluster: 'cluster:0',
  kind: 'vm',
  name: '',
  owner: null,
});

const UNSET = Object.fromEntries(
  [...ROLE_FIELDS, ...Object.keys(GROUP_RESILIENCY)].map((it) => [it, undefined]),
);

export const readGroup = (world: World, group: Group) => ({
  ...copied(group, GROUP_FIELDS),
  preferredOwners: nodeNames(world, group.preferredOwners),
  ...UNSET,
  ...group.role,
  ...group.resiliency,
});

export type ResourceSettings = Pick<Resource, 'possibleOwners' | 'policies' | 'isSeparatedByCluster'>;

export const DEFAULT_RESOURCE: ResourceSettings = { possibleOwners: null, policies: null };

export const readResource = (world: World, resource: ResourceSettings): ScenarioResource => ({
  possibleOwners: nodeNames(world, resource.possibleOwners),
  policies:
    policiesSet({ ...resource.policies, ...(resource.isSeparatedByCluster && { separateMonitor: false }) }) ??
    {},
});

/** Returns the settings of a resource, unless they are those that it gets from `like`. */
export const readOwnResource = (
  world: World,
  resource: ResourceSettings | undefined,
  like: ResourceSettings,
): ScenarioResource | undefined => {
  const settings = resource && readResource(world, resource);
  return same(settings, readResource(world, like)) ? undefined : settings;
};
