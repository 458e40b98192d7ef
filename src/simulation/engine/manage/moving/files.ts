/** The files of a virtual machine that moves, and the space that they take at both ends. */
import type { CauseId, LunId, VmId } from '../../../domain/ids.ts';
import { growthMBh, passThroughLuns } from '../../../domain/machines/virtual-disks.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import { fileLunsOf } from '../../hyperv/own-luns.ts';
import { deleteFiles } from '../../hyperv/removal.ts';
import type { Ctx } from '../../kernel/context.ts';
import { filesMB } from './storage.ts';
import { forgetLoadAcrossArrays } from '../../kernel/activity-log.ts';
import { PRIORITY } from '../../kernel/priority.ts';

const changeUsed = (ctx: Ctx, id: LunId, moreMB: number, cause: CauseId) => {
  settleGrowth(ctx, id);
  const lun = ctx.edit('luns', id);
  lun.usedMB = Math.max(0, lun.usedMB + moreMB);
  ctx.after(0, 'hyperv.watchSpace', { lun: id }, { class: PRIORITY.vm, cause });
  return lun;
};

/** Reserves the whole size before the first byte is copied, so that a copy never fails halfway for lack of space. */
export const reserveSpace = (ctx: Ctx, vm: VmId, id: LunId, sizeMB: number, cause: CauseId): void => {
  const lun = changeUsed(ctx, id, sizeMB, cause);
  lun.incoming = [...lun.incoming, vm];
};

export const releaseSpace = (ctx: Ctx, vm: VmId, id: LunId, sizeMB: number, cause: CauseId): void => {
  const lun = changeUsed(ctx, id, -sizeMB, cause);
  lun.incoming = lun.incoming.filter((other) => other !== vm);
  ctx.request('filesFollow', { lun: id }, cause);
};

/** Deletes the originals. From now on all files of the virtual machine are on the one LUN with the copies. Pass-through disks stay. */
export const switchFiles = (ctx: Ctx, id: VmId, to: LunId, cause: CauseId): void => {
  forgetLoadAcrossArrays(ctx.world, id, to);
  deleteFiles(ctx, id, cause, fileLunsOf(ctx.world.vms[id]));
  const vm = ctx.edit('vms', id);
  const lun = changeUsed(ctx, to, filesMB(vm), cause);
  lun.vms.push(id);
  vm.luns = [to, ...passThroughLuns(vm)];
  vm.disks = vm.disks.map((disk) =>
    disk.type === 'pass-through' ? disk : { ...disk, lun: to, parent: disk.parent && to },
  );
  if (vm.phase.kind === 'saved') vm.phase = { ...vm.phase, lun: to };
  if (vm.checkpoint !== null || vm.disks.some((disk) => growthMBh(vm, disk) > 0))
    lun.growth ??= { rateMBh: 0, at: ctx.world.now, nextAt: null };
};
