/** Handles failures and repairs between hosts and LUNs: paths, presentation and whole arrays. */
import { pathPorts, pathsOf, wasStandbyPath, switchMs } from '../../domain/storage/fabrics.ts';
import type { ArrayId, CauseId, HostId, LunId, NetworkId } from '../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { stallFlow } from '../kernel/flows.ts';
import { triggeringEvent } from '../kernel/triggering-event.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { rerate } from './links.ts';
import { isStalled, serves, watchAccess } from './lun-access.ts';
import { mountOwn } from './lun.ts';
import { recheckMoves } from './moves.ts';
import { isShared } from './shared-volume.ts';

/** Stalls or resumes transfers and boots along with their I/O. CPU work continues. */
const stallFlows = (ctx: Ctx, cause: CauseId, concerns: (host: HostId, lun: LunId) => boolean): void => {
  for (const id in ctx.world.flows) {
    const flow = ctx.world.flows[id];
    if (
      flow.kind !== 'bootCpu' &&
      flow.kind !== 'live' &&
      flow.kind !== 'move' &&
      flow.kind !== 'backup' &&
      concerns(flow.host, flow.lun)
    )
      stallFlow(ctx, flow.id, isStalled(ctx.world, flow.host, ctx.world.luns[flow.lun]), cause);
  }
  recheckMoves(ctx, cause);
};

/** Requests that each node that has the shared volume mounted recheck its access. */
const sharedChanged = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const lun = ctx.world.luns[id];
  if (isShared(lun) && (lun.cluster !== null || lun.kind === 'vmfs'))
    ctx.request('volumeAccess', { lun: id }, cause);
};

/** Applies a change to one LUN, such as its presentation or zoning. */
export const lunChanged = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  watchAccess(ctx, id, cause);
  mountOwn(ctx, id, cause);
  sharedChanged(ctx, id, cause);
  stallFlows(ctx, cause, (_, lun) => lun === id);
};

/** Pauses a rebuild while the array is down, and resumes it where it stopped. */
export const updateRebuild = (ctx: Ctx, id: ArrayId, cause: CauseId): void => {
  const { rebuildUntil, rebuildLeftMs: left } = ctx.world.arrays[id];
  const isOn = serves(ctx.world.arrays[id]);
  if (rebuildUntil === null || isOn === (left === null)) return;
  const array = ctx.edit('arrays', id);
  array.rebuildLeftMs = isOn ? null : rebuildUntil - ctx.world.now;
  if (left === null) return;
  array.rebuildUntil = ctx.world.now + left;
  ctx.after(left, 'hardware.rebuildEnds', { array: id }, { class: PRIORITY.fault, cause });
};

/** Applies a change that affects all LUNs of an array. */
export const arrayChanged = (ctx: Ctx, id: ArrayId, cause: CauseId): void => {
  updateRebuild(ctx, id, cause);
  for (const lun of ctx.world.arrays[id].luns) {
    watchAccess(ctx, lun, cause);
    mountOwn(ctx, lun, cause);
    sharedChanged(ctx, lun, cause);
  }
  stallFlows(ctx, cause, (_, lun) => ctx.world.luns[lun].array === id);
};

/** Applies the loss, return or addition of a host's paths. */
export const pathsChanged = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  rerate(ctx, id);
  for (const lun of ctx.world.hosts[id].mounted) watchAccess(ctx, lun, cause);
  for (const key in ctx.world.luns) {
    const { id: lun, reservedBy, access } = ctx.world.luns[key];
    if (reservedBy === id) mountOwn(ctx, lun, cause);
    if (access.length > 0) sharedChanged(ctx, lun, cause);
  }
  // I/O that is redirected through this host stalls with it.
  stallFlows(ctx, cause, (host, lun) => host === id || ctx.world.luns[lun].mountedOn === id);
};

/**
 * Handles a lost path. If another is left, I/O waits for the path failover and loses only time; losing a standby path
 * causes no wait. `pathIndex` counts among the paths that worked, of which the first ones are active.
 */
export const pathLost = (ctx: Ctx, id: HostId, cause: CauseId, pathIndex = 0): void => {
  const { up, of } = pathsOf(ctx.world.hosts[id]);
  const ms = switchMs(ctx.world.hosts[id]);
  const host = ctx.edit('hosts', id);
  if (up === 0 || host.power.kind !== 'on') {
    host.pathStallUntil = null;
    return pathsChanged(ctx, id, cause);
  }
  if (wasStandbyPath(host, pathIndex)) {
    const eventId = ctx.emit('standbyPathLost', { host: id }, { data: { up, of }, cause });
    return pathsChanged(ctx, id, eventId);
  }
  const eventId = ctx.emit(
    'storagePathLost',
    { host: id },
    { data: { up, of, seconds: Math.round(ms / 1000) }, cause },
  );
  host.pathStallUntil = ctx.world.now + ms;
  ctx.after(ms, 'hardware.pathSwitched', { host: id }, { class: PRIORITY.fault, cause: eventId });
  pathsChanged(ctx, id, eventId);
};

/**
 * Rule: the lost path is abandoned, and I/O continues over the remaining ones. Does nothing if a later loss has
 * extended the stall.
 */
export const pathSwitched: Rule<'host'> = (ctx, ids) => {
  const host = ctx.world.hosts[ids.host];
  if (host.pathStallUntil !== ctx.world.now) return;
  ctx.edit('hosts', host.id).pathStallUntil = null;
  const { up, of } = pathsOf(host);
  const eventId = ctx.emit('storagePathSwitched', { host: host.id }, { data: { up, of } });
  pathsChanged(ctx, host.id, eventId);
};

/** Whether the path whose loss stalled I/O is still lost, as a port without a link or a path that was cut. */
const waitsOn = ({ faults }: ReadWorld, host: ReadWorld['hosts'][string]): boolean => {
  const lostAt = host.pathStallUntil! - switchMs(host);
  return (
    host.nics.some((nic) => nic.purpose === 'storage' && nic.link === 'down' && nic.since === lostAt) ||
    allOf(faults).some(
      ({ fault, since }) => fault.kind === 'storagePathLoss' && fault.host === host.id && since === lostAt,
    )
  );
};

/** Handles a returned path, and ends the stall if I/O was waiting for that path. */
export const pathBack = (ctx: Ctx, id: HostId, cause: CauseId): void => {
  const { up, of } = pathsOf(ctx.world.hosts[id]);
  const host = ctx.edit('hosts', id);
  if (host.pathStallUntil !== null && !waitsOn(ctx.world, host)) host.pathStallUntil = null;
  const eventId = up === 0 ? cause : ctx.emit('storagePathBack', { host: id }, { data: { up, of }, cause });
  pathsChanged(ctx, id, eventId);
};

/**
 * Returns the hosts whose port on a network lost or regained its link at this instant. A failed port stays down, so it
 * does not count.
 */
const changedOn = ({ hosts, now }: ReadWorld, network: NetworkId): HostId[] =>
  Object.values(hosts)
    .filter(({ nics }) => nics.some((nic) => nic.network === network && nic.since === now))
    .map(({ id }) => id);

/** How many ports before the first one on a network have a link. */
const pathIndexOf = (world: ReadWorld, id: HostId, network: NetworkId): number => {
  const ports = pathPorts(world.hosts[id]);
  const first = ports.findIndex((nic) => nic.network === network);
  return ports.slice(0, first).filter(({ link }) => link === 'up').length;
};

/** Rule: storage ports lost or regained their links. A switch failure affects every host on it. */
export const linksChange: Rule<'network'> = (ctx, ids) => {
  if (ctx.world.networks[ids.network].purpose !== 'storage') return;
  const lost = ['linkLost', 'adapterLost', 'networkLost'].includes(triggeringEvent(ctx).kind);
  const hosts = ids.host === undefined ? changedOn(ctx.world, ids.network) : [ids.host];
  const hasPathThere = (id: HostId) => {
    const host = ctx.world.hosts[id];
    return !host.lacks || pathPorts(host).some(({ network }) => network === ids.network);
  };
  for (const host of hosts.filter(hasPathThere))
    if (lost) pathLost(ctx, host, ctx.cause, pathIndexOf(ctx.world, host, ids.network));
    else pathBack(ctx, host, ctx.cause);
};
