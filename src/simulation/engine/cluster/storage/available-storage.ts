/** Available Storage: the group of clustered disks that no service uses, Online on its owner. */
import type { CauseId, ClusterId, GroupId, NodeId, ResourceId } from '../../../domain/ids.ts';
import { releaseLun, unmount } from '../../hardware/lun.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { newGroup } from '../../records/groups.ts';
import { fallbackOwnerOf } from '../groups/group.ts';
import { onlineByRequest } from '../resources/failure.ts';
import { isActiveNode, setState } from '../resources/resource.ts';

export const storageGroup = (world: ReadWorld, cluster: ClusterId): GroupId | null =>
  world.clusters[cluster].groups.find((id) => world.groups[id].kind === 'storage') ?? null;

/** Until its first disk, Available Storage counts as being with the Cluster Group. It stays there if that node takes groups. */
const firstOwnerOf = (world: ReadWorld, id: ClusterId): NodeId | null => {
  const { owner } = world.groups[world.clusters[id].coreGroup];
  const takesGroups =
    isActiveNode(world, owner) && !world.nodes[owner].paused && world.nodes[owner].leaving === null;
  return takesGroups ? owner : fallbackOwnerOf(world, id);
};

const openStorage = (ctx: Ctx, id: ClusterId): GroupId => {
  const group: GroupId = `group:${ctx.newNumber('group')}`;
  ctx.add(
    'groups',
    newGroup({
      id: group,
      cluster: id,
      kind: 'storage',
      name: 'Available Storage',
      owner: firstOwnerOf(ctx.world, id),
    }),
  );
  ctx.edit('clusters', id).groups.push(group);
  return group;
};

/** Returns the group Available Storage of a running cluster, which is created with its first disk. */
export const availableStorage = (ctx: Ctx, cluster: ClusterId): GroupId =>
  storageGroup(ctx.world, cluster) ?? openStorage(ctx, cluster);

/** Puts a resource into another group of its cluster. */
export const regroup = (ctx: Ctx, id: ResourceId, to: GroupId): void => {
  const from = ctx.edit('groups', ctx.world.resources[id].group);
  from.resources = from.resources.filter((other) => other !== id);
  if (!from.resources.some((other) => ctx.world.resources[other].state === 'Failed')) {
    from.retryAt = null;
    from.timer = null;
  }
  const group = ctx.edit('groups', to);
  group.resources = [...group.resources, id];
  ctx.edit('resources', id).group = to;
};

/** Takes a disk Offline, unmounts it and releases its reservation. */
export const takeDown = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const { lun } = ctx.edit('resources', id);
  ctx.edit('resources', id).restartTimes = [];
  unmount(ctx, lun!);
  releaseLun(ctx, lun!);
  setState(ctx, id, 'Offline', cause);
};

/**
 * Moves a former witness disk to Available Storage. It stays Online if it is already on that group's owner, and is
 * otherwise brought Online there.
 */
export const toAvailableStorage = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const { lun, group: from, state } = ctx.world.resources[id];
  const { cluster } = ctx.world.groups[from];
  const group = availableStorage(ctx, cluster);
  const { owner, stranded } = ctx.world.groups[group];
  const eventId = ctx.emit('diskAvailable', { lun: lun!, group }, { cause });
  const mountedBy = ctx.world.luns[lun!].mountedOn;
  const stays = state === 'Online' && !stranded && mountedBy === ctx.world.nodes[owner!].host;
  regroup(ctx, id, group);
  if (stays) return;
  takeDown(ctx, id, eventId);
  if (!stranded) onlineByRequest(ctx, group, eventId);
};
