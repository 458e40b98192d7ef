/**
 * Presents a LUN to a cluster, a single host, or no host. This includes what an administrator does next on the
 * hosts: rescan, format, and add the disk to the cluster. None of it takes simulated time.
 */
import type { CauseId, ClusterId, GroupId, HostId, LunId, NodeId, ResourceId } from '../../../domain/ids.ts';
import { volumeName } from '../../../domain/storage/lun-sharing.ts';
import type { VolumeKind } from '../../../domain/records/hardware.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import { unmountAndRelease, mount, mountOwn, reserve } from '../../hardware/lun.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { erase } from '../../kernel/erase.ts';
import { newGroup, newResource } from '../../records/groups.ts';
import { availableStorage } from './available-storage.ts';
import { writeDatabase } from '../quorum/database.ts';
import { onlineByRequest } from '../resources/failure.ts';
import { fallbackOwnerOf, noteLeaving } from '../groups/group.ts';
import { diskOf, isActiveNode, setState } from '../resources/resource.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { clusterDiskName, sharedFolder } from '../../../domain/clusters/resource-names.ts';
import { indexBy } from '../../kernel/indexes.ts';

/**
 * A single host, or a cluster with the kind of volume that the LUN becomes there. `on` is the host whose virtual
 * machine gets the LUN.
 */
export type LunOwner = { cluster: ClusterId; kind?: VolumeKind; on?: HostId } | { host: HostId };

export const ownerOfLun = (world: ReadWorld, id: LunId): LunOwner | null => {
  const { cluster, kind, reservedBy } = world.luns[id];
  if (cluster !== null && kind !== 'vmfs') return kind === 'smb' ? { cluster } : { cluster, kind };
  return reservedBy === null ? null : { host: reservedBy };
};

export const ownerName = (world: ReadWorld, owner: LunOwner): string =>
  'host' in owner ? world.hosts[owner.host].name : world.clusters[owner.cluster].name;

const lunsByOwner = indexBy('luns', ({ cluster, reservedBy }) => cluster ?? reservedBy);

/** The LUNs of a cluster or of a single host. */
export const lunsOfOwner = (world: ReadWorld, owner: LunOwner) =>
  lunsByOwner.records(world, 'host' in owner ? owner.host : owner.cluster);

/** Removes the disk resource of a LUN. For a Cluster Shared Volume, the group is removed too. */
const removeDisk = (ctx: Ctx, lun: LunId, cause: CauseId): void => {
  const id = diskOf(ctx.world, lun);
  if (id === null) return;
  const group = ctx.edit('groups', ctx.world.resources[id].group);
  group.resources = group.resources.filter((other) => other !== id);
  erase(ctx, 'resources', id, { cause });
  if (group.kind === 'csv') {
    const cluster = ctx.edit('clusters', group.cluster);
    cluster.groups = cluster.groups.filter((other) => other !== group.id);
    noteLeaving(ctx, group.owner);
    return erase(ctx, 'groups', group.id, { cause });
  }
  if (group.heldFailure === id) group.heldFailure = null;
  if (group.work.kind !== 'none')
    return ctx.after(0, 'cluster.advance', { group: group.id }, { class: PRIORITY.group });
  if (group.resources.some((other) => ctx.world.resources[other].state === 'Failed')) return;
  group.retryAt = null;
  group.timer = null;
};

/** Takes a LUN from its cluster or host without an event. No resource may depend on its disk any more. */
export const detachLun = (ctx: Ctx, id: LunId, cause = ctx.cause): void => {
  removeDisk(ctx, id, cause);
  const lun = ctx.edit('luns', id);
  if (lun.cluster !== null && lun.kind !== 'plain') {
    const cluster = ctx.edit('clusters', lun.cluster);
    cluster.volumes = cluster.volumes.filter((other) => other !== id);
  }
  lun.kind = 'plain';
  lun.access = [];
  lun.backedUp = false;
  if (lun.volumeNumber) lun.volumeNumber = undefined;
  lun.cluster = null;
  unmountAndRelease(ctx, id);
};

/** Whether a node can have a disk Online at this instant. */
const canMountImmediately = (world: ReadWorld, node: NodeId, lun: LunId): boolean =>
  !world.nodes[node].paused && reachesLun(world, world.nodes[node].host, world.luns[lun]);

/**
 * Moves a LUN into a group as a disk. The disk is Online immediately if the group is at rest on a node that can mount
 * it. Otherwise it comes online with the rest of the group.
 */
export const addDiskTo = (ctx: Ctx, to: GroupId, lun: LunId, cause: CauseId): ResourceId => {
  const { world } = ctx;
  if (world.groups[to].kind !== 'csv') detachLun(ctx, lun, cause);
  const id: ResourceId = `resource:${ctx.newNumber('resource')}`;
  const name = clusterDiskName(world.luns[lun]);
  ctx.add('resources', newResource({ id, group: to, type: 'Physical Disk', name, lun, since: world.now }));
  const group = ctx.edit('groups', to);
  group.resources = [...group.resources, id];
  ctx.edit('luns', lun).cluster = group.cluster;
  const { owner, work, stranded } = group;
  if (work.kind !== 'none') ctx.after(0, 'cluster.advance', { group: to }, { class: PRIORITY.group, cause });
  if (work.kind !== 'none' || stranded || !isActiveNode(world, owner)) return id;
  if (!canMountImmediately(world, owner, lun)) {
    onlineByRequest(ctx, to, cause);
    return id;
  }
  const { host } = world.nodes[owner];
  const eventId = ctx.emit('diskOnline', { lun, host, group: to }, { cause });
  reserve(ctx, lun, host);
  mount(ctx, lun, host);
  setState(ctx, id, 'Online', eventId);
  return id;
};

/** Windows takes the first volume folder that is free (R-1956). */
const freeVolumeNumber = (world: ReadWorld, cluster: ClusterId): number => {
  const taken = new Set(world.clusters[cluster].volumes.map((lun) => sharedFolder(world.luns[lun])));
  let volumeNumber = 1;
  while (taken.has(sharedFolder({ name: '', volumeNumber }))) volumeNumber += 1;
  return volumeNumber;
};

const share = (ctx: Ctx, lun: LunId, cluster: ClusterId, kind: VolumeKind, cause: CauseId): void => {
  if (kind === 'csv' && ctx.world.luns[lun].diskNumber)
    Object.assign(ctx.edit('luns', lun), {
      volumeNumber: freeVolumeNumber(ctx.world, cluster),
      letter: null,
    });
  Object.assign(ctx.edit('luns', lun), { kind, cluster });
  ctx.edit('clusters', cluster).volumes.push(lun);
  if (kind === 'csv') {
    const id: GroupId = `group:${ctx.newNumber('group')}`;
    const name = volumeName(ctx.world.luns[lun].name);
    ctx.add('groups', newGroup({ id, cluster, kind, name, owner: fallbackOwnerOf(ctx.world, cluster) }));
    ctx.edit('clusters', cluster).groups.push(id);
    addDiskTo(ctx, id, lun, cause);
  }
  ctx.request('volumeAccess', { lun }, cause);
};

/** Drops a drive letter that another disk of the new owner has. The volume is then reached by its GUID path. */
const yieldLetter = (ctx: Ctx, id: LunId, to: LunOwner): void => {
  const { letter } = ctx.world.luns[id];
  if (letter !== null && lunsOfOwner(ctx.world, to).some((other) => other.letter === letter))
    ctx.edit('luns', id).letter = null;
};

/** Takes a LUN that nothing uses from its cluster or host. */
export const unpresentLun = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const from = ownerOfLun(ctx.world, id);
  if (from === null) return;
  detachLun(ctx, id, cause);
  const eventId = ctx.emit(
    'lunUnpresented',
    { lun: id },
    { data: { from: ownerName(ctx.world, from) }, cause },
  );
  if ('cluster' in from) writeDatabase(ctx, from.cluster, eventId);
};

/**
 * Presents a LUN to a host, which mounts it, or to a cluster. There it becomes a shared volume, or a disk of `group`, by
 * default of Available Storage. Returns the event.
 */
export const presentLun = (ctx: Ctx, id: LunId, to: LunOwner, cause: CauseId, group?: GroupId): CauseId => {
  const { world } = ctx;
  unpresentLun(ctx, id, cause);
  yieldLetter(ctx, id, to);
  const eventId = ctx.emit('lunPresented', { lun: id }, { data: { to: ownerName(world, to) }, cause });
  if ('host' in to) {
    ctx.edit('luns', id).kind = 'plain';
    reserve(ctx, id, to.host);
    mountOwn(ctx, id, eventId);
    return eventId;
  }
  const { cluster, kind = 'plain' } = to;
  if (kind !== 'plain') share(ctx, id, cluster, kind, eventId);
  else addDiskTo(ctx, group ?? availableStorage(ctx, cluster), id, eventId);
  writeDatabase(ctx, cluster, eventId);
  return eventId;
};
