/** Background work on checkpoints: writing their memory succeeds or fails, and deleted ones are merged. */
import type { CauseId, VmId } from '../../domain/ids.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { changeFiles, dropMemory, dropWork, prune } from './vm-files.ts';

export const finishCheckpoint = (ctx: Ctx, vm: VmId, checkpoint: string, cause: CauseId): void => {
  ctx.edit('vms', vm).lastFact = ctx.emit('checkpointTaken', { vm }, { data: { checkpoint }, cause });
};

/** Rule: a checkpoint's memory has been written. */
export const checkpointWritten: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.edit('vms', ids.vm);
  if (vm.fileWork?.kind !== 'checkpoint') return;
  const { number } = vm.fileWork;
  vm.fileWork = null;
  finishCheckpoint(ctx, vm.id, vm.checkpoints.find((it) => it.number === number)!.name, ctx.cause);
};

/** Deletes a checkpoint whose memory could not be written, since it cannot be restored. */
export const checkpointFails = (ctx: Ctx, id: VmId, number: number): void => {
  dropWork(ctx, id);
  const { name: checkpoint } = ctx.world.vms[id].checkpoints.find((it) => it.number === number)!;
  markCheckpointDeleted(ctx, id, number, ctx.emit('checkpointFailed', { vm: id }, { data: { checkpoint } }));
};

/** Marks a checkpoint as deleted. `merge.ts` merges its files with those of the next one as soon as that is allowed. */
export const markCheckpointDeleted = (ctx: Ctx, id: VmId, number: number, cause: CauseId): void => {
  changeFiles(ctx, id, cause, (vm: Vm) => {
    const checkpoint = vm.checkpoints.find((it) => it.number === number)!;
    checkpoint.deleted = true;
    dropMemory(ctx, vm, checkpoint);
    prune(ctx, vm);
  });
  ctx.after(0, 'hyperv.mergeLook', { vm: id }, { class: PRIORITY.vm, cause });
};
