import type { CauseId, HostId, LunId } from '../../domain/ids.ts';
import type { Lun } from '../../domain/records/hardware.ts';
import { hasFileWork } from '../../domain/machines/vm-status.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { takeOut } from '../kernel/list.ts';
import { reachesLun, watchAccess } from './lun-access.ts';

/** Whether the host already holds the reservation, or the array supports persistent reservations. */
export const canReserve = (
  world: ReadWorld,
  { array, reservedBy }: ReadWorld['luns'][string],
  host: HostId,
): boolean => reservedBy === host || world.arrays[array].persistentReservations;

/** Takes the SCSI-3 persistent reservation, even from a dead holder. */
export const reserve = (ctx: Ctx, id: LunId, host: HostId): void => {
  const { reservedBy, stolen } = ctx.world.luns[id];
  if (reservedBy === host && !stolen) return;
  const lun = ctx.edit('luns', id);
  lun.reservedBy = host;
  lun.stolen = false;
};

export const releaseLun = (ctx: Ctx, id: LunId): void => {
  if (ctx.world.luns[id].reservedBy !== null) ctx.edit('luns', id).reservedBy = null;
};

export const unmountAndRelease = (ctx: Ctx, id: LunId): void => {
  unmount(ctx, id);
  releaseLun(ctx, id);
};

/** A host outside the cluster preempts the reservation. The owner continues until a health check notices. */
export const steal = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const lun = ctx.edit('luns', id);
  const host = lun.mountedOn!;
  lun.reservedBy = null;
  lun.stolen = true;
  ctx.emit('reservationStolen', { lun: id, host }, { cause });
};

/** Mounts the volume on a host, unmounting it from any other. */
export const mount = (ctx: Ctx, id: LunId, host: HostId): void => {
  unmount(ctx, id);
  const lun = ctx.edit('luns', id);
  lun.mountedOn = host;
  ctx.edit('hosts', host).mounted.push(id);
  coordinatorChanges(ctx, lun);
  filesChange(ctx, lun);
  watchAccess(ctx, id, ctx.cause);
};

export const unmount = (ctx: Ctx, id: LunId): void => {
  const on = ctx.world.luns[id].mountedOn;
  if (on === null) return;
  const lun = ctx.edit('luns', id);
  lun.mountedOn = null;
  lun.frozen = null;
  lun.stolen = false;
  lun.timer = null;
  takeOut(ctx.edit('hosts', on).mounted, id);
  coordinatorChanges(ctx, lun);
  filesChange(ctx, lun);
};

/** Notifies file operations that use or wait for this LUN that its mount changed. */
const filesChange = (ctx: Ctx, { id, vms, incoming }: Lun): void => {
  if (ctx.cause !== 0 && (incoming.length > 0 || vms.some((vm) => waitsForFiles(ctx.world.vms[vm]))))
    ctx.request('filesFollow', { lun: id });
};

const waitsForFiles = (vm: ReadWorld['vms'][string]): boolean =>
  vm.move !== null || vm.backupWork !== null || hasFileWork(vm);

/**
 * Requests an update of the other nodes' access, since the host that mounts a Cluster Shared Volume coordinates them. A
 * host failure triggers that update through its own event.
 */
const coordinatorChanges = (ctx: Ctx, { id, kind }: Lun): void => {
  if (kind === 'csv' && ctx.cause !== 0) ctx.request('volumeAccess', { lun: id });
};

/**
 * Rule: no path came back in time. A cluster notices at its next health check; an unclustered LUN is unmounted
 * immediately.
 */
export const disconnectLun: Rule<'lun'> = (ctx, ids) => {
  const lun = ctx.edit('luns', ids.lun);
  lun.frozen = { ...lun.frozen!, removed: true };
  ctx.emit('lunRemoved', { lun: lun.id, host: ids.host });
  if (lun.cluster === null) unmount(ctx, lun.id);
};

/** Mounts an unclustered LUN on its host as soon as it is reachable. Clustered disks wait for the cluster. */
export const mountOwn = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  const lun = ctx.world.luns[id];
  const { cluster, reservedBy, mountedOn } = lun;
  if (cluster !== null || reservedBy === null || mountedOn !== null) return;
  if (!reachesLun(ctx.world, reservedBy, lun)) return;
  ctx.emit('diskOnline', { lun: id, host: reservedBy }, { cause });
  mount(ctx, id, reservedBy);
};
