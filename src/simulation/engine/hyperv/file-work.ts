/**
 * Interrupts work on a virtual machine's files when the machine, its disks or its host no longer allow it (R-624,
 *
 */
import type { HostId, VmId } from '../../domain/ids.ts';
import { hasFileWork } from '../../domain/machines/vm-status.ts';
import { recheckMoves } from '../hardware/moves.ts';
import type { ReadWorld, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { diskNotAdded } from './added-disks.ts';
import { checkpointFails } from './checkpoints.ts';
import { diskWorkFails } from './disk-work.ts';
import { isDue } from './merge.ts';
import { canWork, dropWork, owningHostOf } from './vm-files.ts';

/** Rule: checks whether file work can continue after a change to the machine, its files or its host. */
export const fileWorkBreaks: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  const { fileWork, phase } = vm;
  if (fileWork === null) return;
  if ('waitsSince' in fileWork) return ctx.after(0, 'vmm.copyChecked', ids, { class: PRIORITY.vm });
  if (fileWork.kind === 'merge') {
    if (isDue(ctx.world, vm)) return;
    const { name } = vm.checkpoints.find((it) => it.number === fileWork.number)!;
    ctx.emit('mergeInterrupted', { vm: vm.id, host: fileWork.on }, { data: { checkpoint: name } });
    return dropWork(ctx, vm.id);
  }
  const there = owningHostOf(ctx.world, vm.id) === fileWork.on && canWork(ctx.world, vm.id, fileWork.on);
  if (fileWork.kind === 'create')
    return there
      ? undefined
      : diskNotAdded(ctx, vm.id, `its creation on ${ctx.world.hosts[fileWork.on].name} was interrupted`);
  const hasStopped = 'live' in fileWork && phase.kind !== 'running' && phase.kind !== 'paused';
  if (fileWork.kind !== 'checkpoint')
    return there && !hasStopped ? undefined : diskWorkFails(ctx, vm.id, ctx.cause);
  const still = phase.kind === 'running' || phase.kind === 'paused' || phase.kind === 'saved';
  if (!still || !there) checkpointFails(ctx, vm.id, fileWork.number);
};

const onHost = (world: ReadWorld, host: HostId): VmId[] => [
  ...world.hosts[host].mounted.flatMap((lun) => world.luns[lun].vms),
  ...Object.values(world.flows).flatMap((flow) => (flow.host === host ? [flow.vm] : [])),
];

/** Rule: a LUN was mounted or unmounted, or a host has stopped working. Rechecks the file work of the affected machines. */
export const updateFileWork: Rule = (ctx, { lun, host }) => {
  recheckMoves(ctx, ctx.cause);
  const all = lun === undefined ? onHost(ctx.world, host!) : ctx.world.luns[lun].vms;
  for (const id of new Set(all)) {
    const { fileWork, phase } = ctx.world.vms[id];
    if (!hasFileWork(ctx.world.vms[id])) continue;
    if (fileWork !== null) ctx.after(0, 'hyperv.fileWorkBreaks', { vm: id }, { class: PRIORITY.vm });
    else if (phase.kind === 'off') ctx.after(0, 'hyperv.mergeLook', { vm: id }, { class: PRIORITY.vm });
  }
};
