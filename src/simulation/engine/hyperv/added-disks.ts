/**
 * Adding a disk: a host writes the file, whatever state the machine is in, and attaches it once
 * complete.
 */
import { diskName, diskSlotOf, plugObstacle } from '../../domain/machines/disk-slots.ts';
import type { VmId } from '../../domain/ids.ts';
import { growthMBh } from '../../domain/machines/virtual-disks.ts';
import { vmStatus } from '../../domain/machines/vm-status.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { changeFiles, dropWork, versionOf } from './vm-files.ts';
import { forgetLoadAcrossArrays } from '../kernel/activity-log.ts';

/** Rule: the file of a new disk is complete. */
export const diskWritten: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.fileWork?.kind !== 'create') return;
  const { id, phase } = vm;
  const adds = { ...vm.fileWork.adds };
  const { lun } = adds;
  const [name, place] = [diskName(vm, adds), diskSlotOf(adds)];
  const cause = ctx.emit('diskCreated', { vm: id, lun }, { data: { disk: name } });
  // The machine may have been started, saved or paused meanwhile.
  if (plugObstacle(vm, versionOf(ctx.world, id), place) !== null)
    return diskNotAdded(ctx, id, `the state of the virtual machine is ${vmStatus(phase)}`);
  forgetLoadAcrossArrays(ctx.world, id, lun);
  changeFiles(ctx, id, cause, (it) => {
    it.disks.push(adds);
    it.diskMB += adds.sizeMB;
    it.fileWork = null;
    if (growthMBh(it, adds) > 0)
      ctx.edit('luns', lun).growth ??= { rateMBh: 0, at: ctx.world.now, nextAt: null };
  });
  const data = { disk: name, place };
  ctx.edit('vms', id).lastFact = ctx.emit('diskAttached', { vm: id, lun }, { data, cause });
};

/** Abandons the creation of a disk and deletes the partial file. */
export const diskNotAdded = (ctx: Ctx, id: VmId, why: string, cause = ctx.cause): void => {
  const vm = ctx.world.vms[id];
  if (vm.fileWork?.kind !== 'create') return;
  const { lun } = vm.fileWork.adds;
  const disk = diskName(vm, vm.fileWork.adds);
  changeFiles(ctx, id, cause, () => dropWork(ctx, id));
  ctx.edit('vms', id).lastFact = ctx.emit('diskNotAdded', { vm: id, lun }, { data: { disk, why }, cause });
};
