/** Handles replicas on an array that lost its data. No repair brings such a copy back. */
import { isLocked, isUnawareOfFailover } from '../../../domain/replica/replica.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { isReplicated, type Replicated } from './ends.ts';
import { editReplica, changeLog, emitReplicaEvent } from './record.ts';
import { forgetFirstCopy, startSendingDisks } from './stages.ts';
import { replicatedDataMB } from './comparison.ts';

export const updateDestroyedCopy = (ctx: Ctx, vm: Replicated): void => {
  const { world, cause } = ctx;
  const { id, replica } = vm;
  if (replica.former || replica.log.lastCopyAt === null || isLocked(replica)) return;
  if (!replica.machine.luns.some((lun) => world.arrays[world.luns[lun].array].dataLost)) return;
  forgetFirstCopy(ctx, id);
  startSendingDisks(ctx, id, replicatedDataMB(world, vm));
  changeLog(ctx, id, { lastCopyAt: null, compareMs: 0 });
  emitReplicaEvent(ctx, id, 'replicaChanged', {
    data: { what: 'lost its replica, and needs a new first copy' },
    cause,
  });
};

/**
 * Rule: the array has new disks, or a machine has failed over from such disks. A former primary that was there can only
 * become the replica, by a copy of all data. After a disaster, a first copy begins only now.
 */
export const arrayEmptied: Rule = (ctx, { array, vm: only }) => {
  const { world, cause } = ctx;
  for (const vm of (only ? [world.vms[only]] : Object.values(world.vms)).filter(isReplicated)) {
    if (array && vm.replica.machine.luns.every((lun) => world.luns[lun].array !== array)) continue;
    if (array && world.nextId.recovery && vm.replica.stage === 'copying' && !vm.replica.firstCopy) {
      // The copy drops the logs, so those of ten days need not be calculated first. That took most of the play.
      ctx.edit('vms', vm.id).replica!.log = { ...vm.replica.log, at: world.now, unsent: [] };
      startSendingDisks(ctx, vm.id, replicatedDataMB(world, vm));
    }
    if (!isUnawareOfFailover(vm.replica)) continue;
    editReplica(ctx, vm.id, { stage: 'marked', pointsFrom: world.now + 1 }).former!.restarts = false;
    changeLog(ctx, vm.id, { resyncMB: replicatedDataMB(world, vm) });
    emitReplicaEvent(ctx, vm.id, 'replicaChanged', {
      data: { what: 'lost its former primary, and can only be reversed' },
      cause,
    });
  }
};

/** Rule: ransomware encrypts a guest before it stops the host, so a replica that was receiving gets that data (R-2105). */
export const sendLastCycle: Rule<'vm'> = (ctx, { vm }) => {
  const { stage, log } = ctx.world.vms[vm].replica!;
  if (stage === 'replicating' && log.sendsMBs > 0)
    changeLog(ctx, vm, { unsent: [], lastCopyAt: ctx.world.now });
};
