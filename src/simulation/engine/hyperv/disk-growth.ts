/**
 * Disks that grow while their guest runs. Growth is calculated on demand and when a rate changes. The next
 * check is scheduled for when free space crosses a level or a disk reaches its full size.
 */
import type { LunId, VmId } from '../../domain/ids.ts';
import { WARN_BELOW_MB } from '../../domain/storage/low-space.ts';
import { HOUR, type SimMs } from '../../domain/units.ts';
import { growthMBh } from '../../domain/machines/virtual-disks.ts';
import { freeSpaceMB, fullBelowMB, grownMB, spaceLevelOf } from '../hardware/lun-space.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { spaceChanged } from './disk-space.ts';
import { extendWaitingFiles } from './memory-file.ts';

/** The displayed sizes are updated each time this much has been written. */
const STEP_MB = 1_024;

type Growing = { vm: VmId; index: number };

const growersOn = (world: ReadWorld, id: LunId): Growing[] =>
  world.luns[id].vms.flatMap((vm) =>
    world.vms[vm].disks.flatMap((disk, index) =>
      disk.lun === id && growthMBh(world.vms[vm], disk) > 0 ? [{ vm, index }] : [],
    ),
  );

/** Returns the time until free space falls below a level or the display needs an update. */
const untilNextCheck = (freeMB: number, rateMBh: number, fullMB: number): SimMs => {
  const levels = [WARN_BELOW_MB, fullMB].filter((level) => freeMB >= level);
  const steps = [STEP_MB, ...levels.map((level) => freeMB - level)];
  // The extra millisecond takes free space below the level, not just to it.
  return Math.floor((Math.min(...steps) / rateMBh) * HOUR) + 1;
};

/** Records the growth since the last check, recalculates the rates and schedules the next check. */
export const settleGrowth = (ctx: Ctx, id: LunId): void => {
  const { growth } = ctx.world.luns[id];
  if (growth === null) return;
  const { now } = ctx.world;
  const grown = grownMB(ctx.world, id);
  const lun = ctx.edit('luns', id);
  const before = growth.rateMBh;
  let rate = 0;
  let msUntilFull = Infinity;
  for (const { vm, index } of growersOn(ctx.world, id)) {
    const machine = ctx.edit('vms', vm);
    const disk = machine.disks[index];
    if (before > 0) disk.usedMB = Math.min(disk.sizeMB, disk.usedMB + (grown * disk.rateMBh) / before);
    const left = disk.sizeMB - disk.usedMB;
    disk.rateMBh = machine.phase.kind === 'running' && left > 0.001 ? growthMBh(machine, disk) : 0;
    if (disk.rateMBh > 0) msUntilFull = Math.min(msUntilFull, (left / disk.rateMBh) * HOUR);
    rate += disk.rateMBh;
  }
  lun.usedMB += grown;
  const freeMB = lun.sizeMB - lun.usedMB;
  const ends = rate === 0 || freeMB < 0.001;
  const ms = ends
    ? null
    : Math.min(untilNextCheck(freeMB, rate, fullBelowMB(ctx.world, id)), Math.max(1, Math.ceil(msUntilFull)));
  lun.growth = { rateMBh: rate, at: now, nextAt: ms === null ? null : now + ms };
  if (ms !== null) ctx.after(ms, 'hyperv.disksGrow', { lun: id }, { class: PRIORITY.vm });
};

/** Rule: the scheduled growth check of a LUN. Does nothing if a change of rates has rescheduled it. */
export const disksGrow: Rule<'lun'> = (ctx, ids) => {
  const id = ids.lun;
  if (ctx.world.luns[id].growth?.nextAt !== ctx.world.now) return;
  settleGrowth(ctx, id);
  const freeMB = freeSpaceMB(ctx.world, id);
  if (spaceLevelOf(ctx.world, id, freeMB) === ctx.world.luns[id].space) return;
  spaceChanged(ctx, id, ctx.emit('disksGrew', { lun: id }, { data: { freeMB } }));
};

/** Rule: a virtual machine with growing disks begins to run, or stops. */
export const growthChanges: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  for (const disk of vm.disks) if (growthMBh(vm, disk) > 0) settleGrowth(ctx, disk.lun);
};

/** Rule: files were added to or removed from a LUN. */
export const watchSpace: Rule<'lun'> = (ctx, ids) => {
  settleGrowth(ctx, ids.lun);
  extendWaitingFiles(ctx, ids.lun);
  const freeMB = freeSpaceMB(ctx.world, ids.lun);
  if (spaceLevelOf(ctx.world, ids.lun, freeMB) === ctx.world.luns[ids.lun].space) return;
  // Only a guest's memory demand takes up space without a preceding event.
  const cause = ctx.cause || ctx.emit('memoryFilesGrew', { lun: ids.lun }, { data: { freeMB } });
  spaceChanged(ctx, ids.lun, cause);
};
