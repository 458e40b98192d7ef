/**
 * Brings individual resources online: disks are reserved and mounted, configurations are registered, and names and
 * addresses are activated.
 */
import { holdMs } from '../../../domain/storage/fabrics.ts';
import type { CauseId, GroupId, HostId, LunId, ResourceId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import type { IdsWith, RuleNameFor } from '../../kernel/rule-ids.ts';
import { canReserve, mount, reserve, unmount } from '../../hardware/lun.ts';
import { isSwitching, reachesLun } from '../../hardware/lun-access.ts';
import { isStray, paced, setState } from './resource.ts';
import { addressObstacleOf, refuseOnline } from './address.ts';
import { takeLocks } from '../storage/shared-volumes.ts';
import { registerName } from './name-registration.ts';
import { configurationFault, refuseConfiguration } from './configuration.ts';

type GroupAsRead = ReadWorld['groups'][string];
type ResourceAsRead = ReadWorld['resources'][string];
type LunAsRead = ReadWorld['luns'][string];

const ownerHost = (ctx: Ctx, group: GroupId): HostId => ctx.world.nodes[ctx.world.groups[group].owner!].host;
const hostOf = (ctx: Ctx, id: ResourceId): HostId => ownerHost(ctx, ctx.world.resources[id].group);

/** Starts to bring a resource online on its group's owner; its dependencies are Online. */
export const startOnline = (ctx: Ctx, of: GroupAsRead, resource: ResourceAsRead): void => {
  const { id, type, group, vm } = resource;
  const t = timingOf(ctx.world);
  if (type === 'Virtual Machine') {
    setState(ctx, id, 'OnlinePending', ctx.cause);
    ctx.request('vmOnline', { resource: id, vm: vm!, group });
    return;
  }
  if (type === 'Physical Disk') return startDisk(ctx, of, resource);
  const { host } = ctx.world.nodes[of.owner!];
  if (type === 'Virtual Machine Configuration' && configurationFault(ctx.world, resource, host) !== null)
    return refuseConfiguration(ctx, id);
  const obstacle = addressObstacleOf(ctx.world, resource);
  if (obstacle !== null) return refuseOnline(ctx, id, obstacle);
  if (vm !== null) takeLocks(ctx, vm, of.owner!, ctx.cause);
  const ms = paced(of, type === 'Virtual Machine Configuration' ? t.configurationOnline : t.otherOnline);
  setState(ctx, id, 'OnlinePending', ctx.cause, ctx.world.now + ms);
  ctx.after(
    ms,
    'cluster.resourceOnline',
    { resource: id, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id } },
  );
};

/** Fails the online attempt of a disk that cannot be reserved, because nothing would keep other nodes from writing. */
const notReserved = (ctx: Ctx, id: ResourceId, ms: number): void => {
  const { lun, group } = ctx.world.resources[id];
  const eventId = ctx.emit('diskNotReserved', { lun: lun!, host: hostOf(ctx, id), group });
  failsAfter(ctx, id, ms, eventId);
};

/** Fails the online attempt after `ms`, because the owner has no path to the LUN (event 1034). */
const notFound = (ctx: Ctx, id: ResourceId, ms: number): void => {
  const { lun, group } = ctx.world.resources[id];
  const eventId = ctx.emit('diskNotFound', { lun: lun!, host: hostOf(ctx, id), group });
  failsAfter(ctx, id, ms, eventId);
};

const failsAfter = (ctx: Ctx, id: ResourceId, ms: number, eventId: CauseId): void => {
  setState(ctx, id, 'OnlinePending', eventId, ctx.world.now + ms);
  ctx.after(
    ms,
    'cluster.diskNotFound',
    { resource: id, group: ctx.world.resources[id].group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause: eventId },
  );
};

/** Returns how long Chkdsk runs on a dirty volume before any host can mount it, and emits event 1066. */
const dirtyMs = (ctx: Ctx, group: GroupId, { id, checkMs: ms }: LunAsRead): number => {
  if (ms > 0) ctx.emit('diskChecked', { lun: id, group }, { data: { seconds: Math.round(ms / 1000) } });
  return ms;
};

const startDisk = (ctx: Ctx, of: GroupAsRead, resource: ResourceAsRead): void => {
  const t = timingOf(ctx.world);
  const { id, group } = resource;
  const lun = ctx.world.luns[resource.lun!];
  const { host } = ctx.world.nodes[of.owner!];
  if (!reachesLun(ctx.world, host, lun)) return notFound(ctx, id, t.failedOnline);
  if (!canReserve(ctx.world, lun, host)) return notReserved(ctx, id, t.failedOnline);
  const { work } = of;
  const unplanned =
    work.kind === 'comingOnline' && ['nodeLoss', 'clusterStart', 'placement'].includes(work.reason);
  if (unplanned) mayBeDirty(ctx, lun.id);
  const checkMs = dirtyMs(ctx, group, ctx.world.luns[lun.id]);
  const until = unplanned
    ? takeoverMount(ctx, host, checkMs)
    : ctx.world.now + paced(of, t.diskOnline) + checkMs;
  setState(ctx, id, 'OnlinePending', ctx.cause, until);
  const wait = Math.min(t.preempt, until - ctx.world.now);
  ctx.after(
    wait,
    'cluster.preempt',
    { resource: id, group },
    { class: PRIORITY.storage, owner: { kind: 'resources', id } },
  );
};

/**
 * Returns when an unplanned takeover finishes mounting a volume. A host mounts only a few at a time, and checks a dirty
 * one first.
 */
const takeoverMount = (ctx: Ctx, id: HostId, checkMs: number): number => {
  const t = timingOf(ctx.world);
  if (t.takeoverMount === null) return ctx.world.now + t.diskOnline + checkMs;
  const host = ctx.edit('hosts', id);
  let slot = 0;
  for (let i = 0; i < t.takeoverMount.slots; i += 1)
    if ((host.mountSlots[i] ?? 0) < (host.mountSlots[slot] ?? 0)) slot = i;
  const until = Math.max(ctx.world.now, host.mountSlots[slot] ?? 0) + t.takeoverMount.ms + checkMs;
  host.mountSlots[slot] = until;
  return until;
};

/** Draws whether a crashed host left this volume dirty. */
const mayBeDirty = (ctx: Ctx, id: LunId): void => {
  const { probability, min, max } = timingOf(ctx.world).chkdsk;
  if (probability === 0 || !ctx.world.timing.jitter || ctx.world.luns[id].checkMs > 0) return;
  if (ctx.draw('chkdsk', id) >= probability) return;
  ctx.edit('luns', id).checkMs = min + Math.floor(ctx.draw('chkdskLength', id) * (max - min));
};

/** Takes a disk from a node that is cut off and may still be using it (rule R-49, event 1038). */
const fence = (ctx: Ctx, lun: LunId, host: HostId, cause: CauseId): void => {
  const { mountedOn } = ctx.world.luns[lun];
  if (mountedOn === null || mountedOn === host) return;
  ctx.emit('diskFenced', { lun, host: mountedOn }, { cause });
  unmount(ctx, lun);
};

/** Polls a disk again in a second while its I/O is stalled, which delays the remaining steps too. */
const pollAgain = (ctx: Ctx, ids: IdsWith<'resource'>, rule: RuleNameFor<'resource'>): void => {
  const id = ids.resource;
  ctx.edit('resources', id).until! += SECOND;
  ctx.after(SECOND, rule, ids, { class: PRIORITY.storage, owner: { kind: 'resources', id } });
};

/** Schedules the mount. While Chkdsk reads the volume, it is polled every second instead. */
const mountInTime = (ctx: Ctx, { id, group, until, lun }: ResourceAsRead, cause: CauseId): void => {
  const left = Math.max(0, until! - ctx.world.now);
  ctx.after(
    ctx.world.luns[lun!].checkMs > 0 ? Math.min(left, SECOND) : left,
    'cluster.resourceOnline',
    { resource: id, group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause },
  );
};

/**
 * Holds Chkdsk's I/O while the LUN is unreachable. The check continues if a path returns before the host disconnects
 * the LUN.
 */
const holdCheck = (
  ctx: Ctx,
  { id, group }: ResourceAsRead,
  host: HostId,
  lun: LunAsRead,
  reached: boolean,
): void => {
  if (reached === (lun.timer === null)) return;
  if (reached) ctx.edit('luns', lun.id).timer = null;
  else
    ctx.after(
      holdMs(ctx.world.hosts[host]),
      'cluster.checkBreaks',
      { resource: id, group, lun: lun.id, host },
      { class: PRIORITY.resource, owner: { kind: 'luns', id: lun.id } },
    );
};

/** Rule: no path came back in time to a disk that Chkdsk is checking. */
export const checkBreaks: Rule<'resource'> = (ctx, ids) => {
  const { id, state } = ctx.world.resources[ids.resource];
  if (state !== 'OnlinePending' || hostOf(ctx, id) !== ids.host) return;
  if (!reachesLun(ctx.world, ids.host, ctx.world.luns[ids.lun!])) notFound(ctx, id, 0);
};

/** Rule: the new owner takes the reservation, so no other node can write (rule R-49). */
export const preempt: Rule<'resource'> = (ctx, ids) => {
  const resource = ctx.world.resources[ids.resource];
  const lun = ctx.world.luns[resource.lun!];
  const host = ownerHost(ctx, resource.group);
  if (!reachesLun(ctx.world, host, lun)) return notFound(ctx, resource.id, 0);
  if (isSwitching(ctx.world, host, lun)) return pollAgain(ctx, ids, 'cluster.preempt');
  if (!canReserve(ctx.world, lun, host)) return notReserved(ctx, resource.id, 0);
  const eventId = ctx.emit('diskReserved', { lun: resource.lun!, host, group: resource.group });
  fence(ctx, resource.lun!, host, eventId);
  reserve(ctx, resource.lun!, host);
  mountInTime(ctx, resource, eventId);
};

/** Rule: a disk, configuration, address or name has come online. */
export const resourceOnline: Rule<'resource'> = (ctx, ids) => {
  const resource = ctx.world.resources[ids.resource];
  const { group } = resource;
  const node = ctx.world.groups[group].owner!;
  const { host } = ctx.world.nodes[node];
  let eventId: CauseId;
  if (
    resource.type === 'Virtual Machine Configuration' &&
    configurationFault(ctx.world, resource, host) !== null
  )
    return refuseConfiguration(ctx, resource.id);
  const obstacle = addressObstacleOf(ctx.world, resource);
  if (obstacle !== null) return refuseOnline(ctx, resource.id, obstacle, 0);
  if (resource.lun !== null) {
    const lun = ctx.world.luns[resource.lun];
    const reached = reachesLun(ctx.world, host, lun);
    if (lun.checkMs > 0) holdCheck(ctx, resource, host, lun, reached);
    else if (!reached) return notFound(ctx, resource.id, 0);
    if (!reached || isSwitching(ctx.world, host, lun)) return pollAgain(ctx, ids, 'cluster.resourceOnline');
    if (lun.checkMs > 0 && resource.until! > ctx.world.now) return mountInTime(ctx, resource, ctx.cause);
    eventId = ctx.emit('diskOnline', { lun: lun.id, host, group });
    mount(ctx, lun.id, host);
    if (lun.checkMs > 0) ctx.edit('luns', lun.id).checkMs = 0;
  } else if (resource.vm !== null) {
    eventId = ctx.emit('configurationOnline', { vm: resource.vm, node, group });
  } else {
    eventId = ctx.emit('addressOnline', { resource: resource.id, node, group });
  }
  resourceIsOnline(ctx, resource.id, eventId);
  if (resource.type === 'Network Name') registerName(ctx, resource.id, eventId);
};

/** Marks a resource Online and advances its group. Called by the code that brought the resource online. */
export const resourceIsOnline = (ctx: Ctx, id: ResourceId, because: CauseId): void => {
  if (isStray(ctx.world, id)) return;
  const { group } = setState(ctx, id, 'Online', because);
  ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause: because });
};
