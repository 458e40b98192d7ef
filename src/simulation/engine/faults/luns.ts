/** F-21, F-23, F-24: a stolen reservation, a full volume, a dirty volume. */
import type { LunId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import { freeSpaceMB } from '../hardware/lun-space.ts';
import { steal } from '../hardware/lun.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

const checkNotHeld = (world: ReadWorld, id: LunId): Refusal | null => {
  const { cluster, mountedOn, stolen, name, witness } = world.luns[id];
  if (witness) return refuseFault('witness-is-defended', 'lun', { lun: name });
  return cluster !== null && mountedOn !== null && !stolen
    ? null
    : refuseFault('lun-not-held', 'lun', { lun: name });
};

export const reservationStolen: FaultRule<'reservationStolen'> = {
  check: (world, { lun }) => checkNotHeld(world, lun),
  inject: (ctx, { lun }, cause) => steal(ctx, lun, cause),
  heal: () => {},
};

export const lunFill: FaultRule<'lunFill'> = {
  check: (world, { lun, freeMB }): Refusal | null => {
    const { name, passThrough } = world.luns[lun];
    const free = freeSpaceMB(world, lun);
    if (passThrough) return refuseFault('lun-has-no-files', 'lun', { lun: name });
    return free > freeMB ? null : refuseFault('lun-has-less-free', 'freeMB', { lun: name, freeMB: free });
  },
  inject: (ctx, { lun: id, freeMB }, cause) => {
    const free = freeSpaceMB(ctx.world, id);
    const lun = ctx.edit('luns', id);
    lun.fillMB = free - freeMB;
    lun.usedMB += lun.fillMB;
    ctx.emit('lunFilled', { lun: id }, { data: { freeMB }, cause });
  },
  heal: (ctx, { lun: id }, cause) => {
    const lun = ctx.edit('luns', id);
    lun.usedMB -= lun.fillMB;
    lun.fillMB = 0;
    ctx.emit('lunEmptied', { lun: id }, { data: { freeMB: freeSpaceMB(ctx.world, id) }, cause });
  },
};

/**
 * Whether Chkdsk is never run on this LUN. A standalone host mounts its disks as they are, and guests mount their own;
 * a witness and a cluster file system have other checks.
 */
const isUnchecked = (world: ReadWorld, id: LunId): boolean => {
  const { cluster, reservedBy, witness, kind } = world.luns[id];
  const ofHost = cluster === null && reservedBy !== null;
  const ofGuests = allOf(world.guestClusters).some(({ lun }) => lun === id);
  return ofHost || ofGuests || witness || kind === 'cluster-file-system' || kind === 'smb';
};

export const dirtyVolume: FaultRule<'dirtyVolume'> = {
  check: (world, { lun }): Refusal | null => {
    const { name, passThrough } = world.luns[lun];
    const because = passThrough ? 'lun-has-no-files' : isUnchecked(world, lun) ? 'volume-not-checked' : null;
    return because && refuseFault(because, 'lun', { lun: name });
  },
  inject: (ctx, { lun, checkMs }) => {
    ctx.edit('luns', lun).checkMs = checkMs;
  },
  heal: () => {},
};
