/** Disks of an array: RAID hides the loss of one, and not always that of a second. */
import type { ArrayId, CauseId } from '../../domain/ids.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { endFaults } from './ended-faults.ts';
import { rerateArray } from './links.ts';
import { arrayChanged, updateRebuild } from './storage-changes.ts';

export const loseArrayDisk = (ctx: Ctx, id: ArrayId, ms: SimMs, cause: CauseId): void => {
  const array = ctx.edit('arrays', id);
  array.rebuildUntil = ctx.world.now + ms;
  const data = { array: array.name, minutes: Math.round(ms / MINUTE) };
  const eventId = ctx.emit('arrayDegraded', { array: id }, { data, cause });
  rerateArray(ctx, id);
  ctx.after(ms, 'hardware.rebuildEnds', { array: id }, { class: PRIORITY.fault, cause: eventId });
  updateRebuild(ctx, id, eventId);
};

/** The faults that end once all disks work again. */
const OF_DISKS = ['diskFailure', 'secondDiskFailure'] as const;

/** Ends a rebuild: the spare or a new disk has replaced the failed one. */
export const endRebuild = (ctx: Ctx, id: ArrayId, cause: CauseId): void => {
  if (ctx.world.arrays[id].rebuildUntil === null) return;
  const array = ctx.edit('arrays', id);
  array.rebuildUntil = null;
  array.rebuildLeftMs = null;
  const eventId = ctx.emit('arrayRebuilt', { array: id }, { data: { array: array.name }, cause });
  endFaults(ctx, id, OF_DISKS, eventId);
  rerateArray(ctx, id);
};

/** Rule: ends the rebuild, unless the disk was replaced meanwhile or the rebuild is paused. */
export const rebuildEnds: Rule<'array'> = (ctx, ids) => {
  const { id, rebuildUntil, rebuildLeftMs } = ctx.world.arrays[ids.array];
  if (rebuildUntil === ctx.world.now && rebuildLeftMs === null) endRebuild(ctx, id, ctx.cause);
};

/** A second failure destroys the data of RAID-5, and of RAID-10 if it hits the other half of the mirror. */
export const loseSecondDisk = (ctx: Ctx, id: ArrayId, cause: CauseId): void => {
  const { name, raid, disks } = ctx.world.arrays[id];
  const gone = raid === 'RAID-5' || (raid === 'RAID-10' && ctx.draw('mirror', id) * (disks - 1) < 1);
  const eventId = ctx.emit(
    gone ? 'arrayDataLost' : 'arrayBears',
    { array: id },
    { data: { array: name, raid }, cause },
  );
  if (!gone) return;
  const array = ctx.edit('arrays', id);
  array.dataLost = true;
  array.rebuildUntil = null;
  array.rebuildLeftMs = null;
  rerateArray(ctx, id);
  arrayChanged(ctx, id, eventId);
};

export const restoreData = (ctx: Ctx, id: ArrayId, cause: CauseId): void => {
  ctx.edit('arrays', id).dataLost = false;
  endFaults(ctx, id, OF_DISKS, cause);
  arrayChanged(ctx, id, cause);
};
