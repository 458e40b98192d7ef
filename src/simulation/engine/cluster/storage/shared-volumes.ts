/**
 * Access to volumes that all nodes of a cluster mount. With a cluster file system, no node owns the volume and
 * each detects its own path loss. A Cluster Shared Volume of R2 has a coordinator, which owns the disk: a node
 * without a path redirects its I/O through the coordinator, and without one all nodes wait for the next.
 */
import { holdMs } from '../../../domain/storage/fabrics.ts';
import type { CauseId, HostId, Ids, LunId, NetworkId, NodeId, VmId } from '../../../domain/ids.ts';
import type { VolumeAccess } from '../../../domain/records/hardware.ts';
import { MINUTE } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { vmHost, waitsForStorage } from '../../../domain/machines/vm-status.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import { accessOf, isShared, setAccess } from '../../hardware/shared-volume.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { unsharedNetwork } from './file-sharing.ts';
import { hasUnmonitored } from '../membership/isolation.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { diskOf, isActiveNode, isPending } from '../resources/resource.ts';
import { networkBetween } from '../membership/routes.ts';
import { isLostTooLong } from './volume-retry.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import { unclusteredByHost } from '../../hardware/version.ts';

/** Returns the shared volumes that an event concerns: a single one, or all of a cluster. */
const volumesOf = (world: ReadWorld, { lun, group, cluster, node, host, network }: Ids): readonly LunId[] => {
  if (lun !== undefined) return [lun];
  if (group !== undefined) {
    const { kind, resources } = world.groups[group];
    return kind === 'csv' ? resources.map((id) => world.resources[id].lun!) : [];
  }
  const id = cluster ?? (node && world.nodes[node].cluster) ?? (host && world.hosts[host].cluster);
  if (id) return world.clusters[id].volumes;
  if (host !== undefined && world.hosts[host].esx !== null) return datastores(world);
  if (network === undefined) return [];
  return [...Object.values(world.clusters).flatMap(({ volumes }) => volumes), ...datastores(world)];
};

/** ESX hosts use a VMFS datastore as nodes use a cluster file system, for as long as they run. */
const datastores = (world: ReadWorld): LunId[] =>
  allOf(world.luns).flatMap(({ id, kind }) => (kind === 'vmfs' ? id : []));

const hasOwnMachine = (world: ReadWorld, lun: LunId, host: HostId): boolean =>
  unclusteredByHost.ids(world, host).some((vm) => world.luns[lun].vms.includes(vm));

const isOwnedWhere = (world: ReadWorld, id: LunId, isThere: (host: HostId) => boolean): boolean => {
  const disk = world.arrays[world.luns[id].array].site === null ? null : diskOf(world, id);
  const owner = disk && world.groups[world.resources[disk].group].owner;
  return owner !== null && isThere(world.nodes[owner].host);
};

/**
 * Whether a node has a volume open, as it does while its cluster service runs; a file share needs no service. A node in
 * another site than a Cluster Shared Volume runs nothing from it (R-1140), so its redirected access is not simulated.
 * After a site failover, no node opens the volume until its owner has followed. A node that already has it open keeps
 * it open, even with an owner in the other site: it then loses the volume like any that has no coordinator, unless its
 * side is cut off and has the disk mounted.
 */
const isOpenOn = (world: ReadWorld, id: LunId, node: NodeId): boolean => {
  const { kind, array, mountedOn } = world.luns[id];
  const { host, phase } = world.nodes[node];
  const isFar = (it: HostId) => isApart(world.hosts[it], world.arrays[array]);
  const isMountedNear = mountedOn !== null && !isFar(mountedOn);
  const awaitsOwner = () => accessOf(world.luns[id], host) === null && isOwnedWhere(world, id, isFar);
  if (kind === 'csv' && (isFar(host) || (!isMountedNear && awaitsOwner()))) return false;
  if (phase.kind === 'active') return true;
  const isOn = kind === 'smb' && world.hosts[host].power.kind === 'on';
  return isOn && (hasUnmonitored(world, node) || hasOwnMachine(world, id, host));
};

/** The hosts that may have a volume open, and whether they do. */
const usersOf = (world: ReadWorld, id: LunId): [host: HostId, isOpen: boolean][] => {
  const { cluster, virtualCenter } = world.luns[id];
  if (cluster !== null)
    return world.clusters[cluster].nodes.map((it) => [world.nodes[it].host, isOpenOn(world, id, it)]);
  const hosts = allOf(world.hosts).filter(({ esx }) => esx?.virtualCenter === virtualCenter);
  return hosts.map((host) => [host.id, host.power.kind === 'on']);
};

/** Rule: updates volume access after a node, path, network or coordinator came or went. */
export const updateVolumes: Rule = (ctx, ids) => {
  for (const lun of volumesOf(ctx.world, ids)) refresh(ctx, lun, ctx.cause);
};

const refresh = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const { kind, access } = ctx.world.luns[id];
  const awaited = (one: Readonly<VolumeAccess>) => one.how === 'waiting' && one.until === null;
  const before = access.some(awaited);
  const pausing = kind === 'csv' && coordinatorOf(ctx.world, id) === 'awaited' && access.length > 0;
  const because = pausing && !before ? emitPause(ctx, id, cause) : cause;
  const isTooLate = isLostTooLong(ctx.world, ctx.world.luns[id]);
  for (const user of usersOf(ctx.world, id)) updateAccess(ctx, id, user, because);
  const lost = access.some(({ how }) => how === 'lost');
  if (lost && !isTooLate && ctx.world.luns[id].access.every(({ how }) => how !== 'lost'))
    retryOn(ctx, id, cause);
  const host = ctx.world.luns[id].mountedOn;
  if (before && host !== null) ctx.emit('volumeGoesOn', { lun: id, host }, { cause });
  if (kind === 'csv' && needsCoordinator(ctx.world, id))
    ctx.after(COORDINATOR_POLL_MS, 'cluster.coordinatorLook', { lun: id }, { class: PRIORITY.group, cause });
};

/** With this delay plus the steps of a move, a coordinator without paths hands over in 5 s. */
const COORDINATOR_POLL_MS = 500;

const hasBlockRedirection = (world: ReadWorld, id: LunId): boolean =>
  can(world.clusters[world.luns[id].cluster!].os, 'blockRedirection');

/** Whether some node reaches the disk although no coordinator does (R-1362, R-1368). */
const needsCoordinator = (world: ReadWorld, id: LunId): boolean => {
  const lun = world.luns[id];
  if (!lun.access.some(({ host }) => reachesLun(world, host, lun)) || !hasBlockRedirection(world, id))
    return false;
  return lun.mountedOn === null ? coordinatorOf(world, id) === null : !reachesLun(world, lun.mountedOn, lun);
};

/**
 * Retries the virtual machines that failed without their files as soon as all nodes reach the volume, as if they
 * depended on its disk.
 */
const retryOn = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  for (const vm of ctx.world.luns[id].vms) {
    const { group } = ctx.world.vms[vm];
    if (group === null) continue;
    const { retryAt, resources } = ctx.world.groups[group];
    if (retryAt !== null) ctx.after(0, 'cluster.retryGroup', { group }, { class: PRIORITY.group, cause });
    // The group has no retry, but a resource that its policy left Failed may have one.
    else
      for (const resource of resources)
        if (ctx.world.resources[resource].retryAt !== null)
          ctx.after(0, 'cluster.retryResource', { resource, group }, { class: PRIORITY.resource, cause });
  }
};

/** Emits the pause of a volume: event 5120 or 5157, unless the change of coordinator was planned. */
const emitPause = (ctx: Ctx, id: LunId, cause: CauseId): CauseId => {
  const { work } = ctx.world.groups[ctx.world.resources[diskOf(ctx.world, id)!].group];
  const isRequested = 'reason' in work && (work.reason === 'move' || work.reason === 'leave');
  if (isRequested) return ctx.emit('volumeChangesHands', { lun: id }, { cause });
  const loggedBy = ctx.world.luns[id].cluster!;
  const isLater = can(ctx.world.clusters[loggedBy].os, 'expectedPauses');
  return ctx.emit('volumePaused', { lun: id }, { data: { loggedBy, ...(isLater && { later: 1 }) }, cause });
};

/** Returns the host that has the volume's disk Online, `awaited` if another is about to take it, or else null. */
const coordinatorOf = (world: ReadWorld, id: LunId): HostId | 'awaited' | null => {
  const { mountedOn } = world.luns[id];
  if (mountedOn !== null) return mountedOn;
  const disk = world.resources[diskOf(world, id)!];
  const { work, owner, heldFailure } = world.groups[disk.group];
  const moves = work.kind !== 'none' || isPending(disk.state) || disk.timer !== null || heldFailure !== null;
  // The owner may be dead, which the others detect within seconds.
  return moves || (disk.state === 'Online' && !isActiveNode(world, owner)) ? 'awaited' : null;
};

type Way = { how: 'direct' | 'redirected' | 'awaited' | 'none' | 'lost'; network: NetworkId | null };
const way = (how: Way['how'], network: NetworkId | null = null): Way => ({ how, network });

/** Returns how a host can currently access a volume. */
const wayOf = (world: ReadWorld, id: LunId, host: HostId): Way => {
  const lun = world.luns[id];
  const direct = reachesLun(world, host, lun);
  if (lun.kind !== 'csv') return way(direct ? 'direct' : 'none');
  const coordinator = coordinatorOf(world, id);
  if (coordinator === null) return way('lost');
  if (coordinator === 'awaited') return way('awaited');
  if (unsharedNetwork(world, host, id) !== null) return way('none');
  // Only the coordinator knows which blocks a snapshot must keep, so a backup redirects the others (R-1122).
  const through =
    lun.backedUp && coordinator !== host && reachesLun(world, coordinator, lun)
      ? networkBetween(world, host, coordinator)
      : undefined;
  if (through !== undefined) return way('redirected', through);
  if (direct) return way('direct');
  if (coordinator === host || !reachesLun(world, coordinator, lun)) return way('none');
  const network = networkBetween(world, host, coordinator);
  return network === undefined ? way('none') : way('redirected', network);
};

const updateAccess = (ctx: Ctx, id: LunId, [host, isOpen]: [HostId, boolean], cause: CauseId): void => {
  const before = accessOf(ctx.world.luns[id], host);
  if (!isOpen) {
    if (before === null) return;
    setAccess(ctx, id, host, null);
    notifyUnclusteredVms(ctx, id, host, cause);
    // The host's file operations on the volume end too.
    return ctx.request('filesFollow', { lun: id }, cause);
  }
  // The volume is closed on purpose, so no error is logged.
  if (ctx.world.luns[id].maintenance === 'on') {
    if (before?.how !== 'lost') close(ctx, id, host, cause);
    return;
  }
  const { how, network } = wayOf(ctx.world, id, host);
  if (how === 'none') {
    if (before === null) giveUp(ctx, id, host, cause);
    else if (before.how !== 'lost' && !isHeld(before)) hold(ctx, id, host, cause);
    return;
  }
  if (how === 'lost') {
    if (before?.how !== 'lost') giveUp(ctx, id, host, cause);
    return;
  }
  const next = how === 'awaited' ? 'waiting' : how;
  if (before?.how === next && before.network === network && !isHeld(before)) return;
  const because = emitAccessMode(ctx, id, host, how, before, cause);
  setAccess(ctx, id, host, { host, how: next, since: ctx.world.now, until: null, network, because });
  if (before?.how !== next) notifyUnclusteredVms(ctx, id, host, because);
  if (ctx.world.hosts[host].vms.some((vm) => waitsForStorage(ctx.world.vms[vm].phase)))
    ctx.request('volumeOpens', { host }, because);
};

/** Notifies a host's unclustered virtual machines of a change in volume access, since no cluster manages them (R-1404). */
const notifyUnclusteredVms = (ctx: Ctx, lun: LunId, host: HostId, cause: CauseId): void => {
  if (ctx.world.luns[lun].cluster !== null && hasOwnMachine(ctx.world, lun, host))
    ctx.after(0, 'hyperv.ownMachinesFollow', { lun, host }, { class: PRIORITY.action, cause });
};

const isHeld = ({ how, until }: Readonly<VolumeAccess>): boolean => how === 'waiting' && until !== null;

const emitAccessMode = (
  ctx: Ctx,
  id: LunId,
  host: HostId,
  how: 'direct' | 'redirected' | 'awaited',
  before: Readonly<VolumeAccess> | null,
  cause: CauseId,
): CauseId => {
  if (how === 'redirected') {
    const coordinator = ctx.world.hosts[ctx.world.luns[id].mountedOn!].name;
    const eventName =
      reachesLun(ctx.world, host, ctx.world.luns[id]) && ctx.world.luns[id].backedUp
        ? 'volumeRedirectedForBackup'
        : hasBlockRedirection(ctx.world, id)
          ? 'volumeBlocksRedirected'
          : 'volumeRedirected';
    return ctx.emit(eventName, { lun: id, host }, { data: { coordinator }, cause });
  }
  const known = before !== null && (before.how !== 'waiting' || isHeld(before));
  return how === 'direct' && known ? ctx.emit('volumeBack', { lun: id, host }, { cause }) : cause;
};

/**
 * Holds a host's I/O while it has no access to a volume, as for a disk of its own. A Cluster Shared Volume waits a
 * minute longer, so that its disk can find another coordinator.
 */
const hold = (ctx: Ctx, id: LunId, host: HostId, cause: CauseId): void => {
  const ms = holdMs(ctx.world.hosts[host]) + (ctx.world.luns[id].kind === 'csv' ? MINUTE : 0);
  const data = { seconds: Math.round(ms / 1000) };
  const unshared = unsharedNetwork(ctx.world, host, id);
  const because =
    unshared === null
      ? ctx.emit('volumeWaits', { lun: id, host }, { data, cause })
      : ctx.emit('volumeWithoutSharing', { lun: id, host, network: unshared }, { data, cause });
  const { now } = ctx.world;
  setAccess(ctx, id, host, { host, how: 'waiting', since: now, until: now + ms, network: null, because });
  ctx.after(ms, 'cluster.volumeGivenUp', { lun: id, host }, { class: PRIORITY.fault, cause: because });
};

/** Rule: access to a volume did not come back in time. */
export const volumeGivenUp: Rule<'lun' | 'host'> = (ctx, ids) => {
  const access = accessOf(ctx.world.luns[ids.lun], ids.host);
  if (access !== null && isHeld(access) && access.until === ctx.world.now)
    giveUp(ctx, ids.lun, ids.host, ctx.cause);
};

const giveUp = (ctx: Ctx, id: LunId, host: HostId, cause: CauseId): void => {
  const eventName = ctx.world.luns[id].kind === 'csv' ? 'volumeNotAccessible' : 'volumeLost';
  close(ctx, id, host, ctx.emit(eventName, { lun: id, host }, { cause }));
};

const close = (ctx: Ctx, id: LunId, host: HostId, because: CauseId): void => {
  const since = ctx.world.now;
  setAccess(ctx, id, host, { host, how: 'lost', since, until: null, network: null, because });
};

/**
 * Takes the file locks of a virtual machine that may still run on a cut-off node, which turns it off. No reservation
 * fences that node from a shared volume, so the members take over its locks on the virtual hard disks instead.
 */
export const takeLocks = (ctx: Ctx, vm: VmId, node: NodeId, cause: CauseId): void => {
  const { phase, luns } = ctx.world.vms[vm];
  const runs = vmHost(phase);
  if (runs === null || runs === ctx.world.nodes[node].host) return;
  if (luns.some((lun) => isShared(ctx.world.luns[lun])))
    ctx.emit('fileLocksTaken', { vm, host: runs, node }, { cause });
};
