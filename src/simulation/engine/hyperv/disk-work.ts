/**
 * Finishes converting and expanding virtual hard disks while their machine is off. A conversion copies the disk
 * to a new file and then deletes the old one; an expansion works in place. An interruption leaves the disk unchanged.
 */
import { diskNamed } from '../../domain/machines/disk-slots.ts';
import type { CauseId, VmId } from '../../domain/ids.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { changeFiles, dropWork } from './vm-files.ts';

/** Rule: a conversion or expansion has written its last block. */
export const diskDone: Rule<'vm'> = (ctx, ids) => {
  const { id, fileWork } = ctx.world.vms[ids.vm];
  if (fileWork?.kind !== 'convert' && fileWork?.kind !== 'expand') return;
  changeFiles(ctx, id, ctx.cause, (vm) => {
    const disk = diskNamed(vm, fileWork.disk)!;
    const newMB = fileWork.extra[vm.disks.indexOf(disk)];
    if (fileWork.kind === 'convert') {
      ctx.edit('luns', disk.lun).usedMB -= disk.usedMB;
      Object.assign(disk, { type: fileWork.type, usedMB: newMB, parent: null });
    } else {
      vm.diskMB += fileWork.sizeMB - disk.sizeMB;
      disk.sizeMB = fileWork.sizeMB;
      disk.usedMB += newMB;
    }
    vm.fileWork = null;
  });
  const { lun, type, usedMB, sizeMB } = diskNamed(ctx.world.vms[id], fileWork.disk)!;
  const eventName = fileWork.kind === 'convert' ? 'diskConverted' : 'diskExpanded';
  const megabytes = Math.ceil(fileWork.kind === 'convert' ? usedMB : sizeMB);
  const data = { disk: fileWork.disk, type, megabytes };
  ctx.edit('vms', id).lastFact = ctx.emit(eventName, { vm: id, lun }, { data });
};

/** Abandons a conversion or expansion, and deletes what was written so far. */
export const diskWorkFails = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { fileWork } = ctx.world.vms[id];
  if (fileWork?.kind !== 'convert' && fileWork?.kind !== 'expand') return;
  const { on: host, kind, disk } = fileWork;
  const { lun } = diskNamed(ctx.world.vms[id], disk)!;
  changeFiles(ctx, id, cause, () => dropWork(ctx, id));
  const data = { disk, work: kind === 'convert' ? 'conversion' : 'expansion' };
  ctx.edit('vms', id).lastFact = ctx.emit('diskWorkInterrupted', { vm: id, lun, host }, { data, cause });
};
