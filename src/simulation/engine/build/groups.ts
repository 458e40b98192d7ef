/** Builds groups and resources with the default settings of 2008. */
import type { ClusterId, GroupId, NodeId, ResourceId } from '../../domain/ids.ts';
import type { Group, Resource, ResourceType } from '../../domain/records/groups.ts';
import type { World } from '../kernel/world.ts';
import { newGroup, newResource } from '../records/groups.ts';
import { newNumber } from './names.ts';

export const addGroup = (
  world: World,
  cluster: ClusterId,
  kind: Group['kind'],
  name: string,
  owner: NodeId | null,
  settings: Partial<Group> = {},
): Group => {
  const id: GroupId = `group:${newNumber(world, 'group')}`;
  const group = newGroup({ ...settings, id, cluster, kind, name, owner });
  world.groups[id] = group;
  world.clusters[cluster].groups.push(id);
  return group;
};

export const addResource = (
  world: World,
  group: Group,
  type: ResourceType,
  name: string,
  online: boolean,
  settings: Partial<Resource> = {},
): ResourceId => {
  const id: ResourceId = `resource:${newNumber(world, 'resource')}`;
  const state = online ? 'Online' : 'Offline';
  world.resources[id] = newResource({ state, ...settings, id, group: group.id, type, name });
  group.resources = [...group.resources, id];
  return id;
};
