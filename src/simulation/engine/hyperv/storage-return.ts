/**
 * Resumes a virtual machine when its storage returns, and handles a save that has no storage to write to (R-1360,
 * R-1365).
 */
import type { GuestPhase } from '../../domain/records/virtual-machines.ts';
import { waitsForStorage } from '../../domain/machines/vm-status.ts';
import { volumeObstacle } from '../hardware/shared-volume.ts';
import type { Rule } from '../kernel/context.ts';
import { forceOff, resumeProcessors } from './power.ts';
import { setPhase } from './virtual-machine.ts';

/** Rule: a host can use a volume again. A virtual machine that was paused before it lost the volume stays paused. */
export const storageReturns: Rule<'host'> = (ctx, ids) => {
  for (const id of ctx.world.hosts[ids.host].vms) {
    const vm = ctx.world.vms[id];
    if (vm.phase.kind !== 'paused' || !vm.phase.withoutStorage) continue;
    if (volumeObstacle(ctx.world, vm, ids.host) !== null) continue;
    const { withoutStorage, guest, ...paused } = vm.phase;
    if (withoutStorage.wasPaused) setPhase(ctx, id, { ...paused, guest: guest as GuestPhase }, ctx.cause);
    else resumeProcessors(ctx, id, ctx.cause);
  }
};

/** Rule: a machine cannot be saved because its memory cannot be written, so it is forced off. */
export const saveFails: Rule<'vm'> = (ctx, ids) => {
  const isLost = waitsForStorage(ctx.world.vms[ids.vm].phase);
  const why = isLost
    ? 'its memory cannot be saved without its storage'
    : 'its volume has no space for its memory';
  forceOff(ctx, ids.vm, why, ctx.cause);
};
