/**
 * Removes a replication. Each end is removed separately and keeps its copy, and the last copy is never deleted
 * (R-1821).
 */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { isRemovedAt, type ReplicaEnd } from '../../../domain/replica/replica.ts';
import { refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { isServed } from '../../hardware/lun-access.ts';
import { storedOnMB } from '../../hyperv/own-luns.ts';
import { noteCopy } from '../../hyperv/replica-luns.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import {
  runInstantJob,
  checkNothingBlocksSending,
  checkEndAnswers,
  refusalDetailsOf,
  checkHasNoTest,
  checkNotLastCopy,
  checkReached,
  checkReplicaCommand,
  takeSpace,
} from './checks.ts';
import { areConnected, senderOf, serverName, type Replicated } from './ends.ts';
import { editReplica, replicatedIn, emitReplicaEvent } from './record.ts';
import { dropWaitingLogs } from './waiting-logs.ts';
import { forgetFirstCopy } from './stages.ts';

export const checkFormerOff = (world: ReadWorld, vm: Replicated): CheckResult =>
  (vm.replica.former?.runsSince ?? null) === null
    ? null
    : refuse('former-primary-runs', 'vm', refusalDetailsOf(world, vm));

/** A standalone host can delete a copy that the datacenter file placed on a LUN that it cannot open. */
const isStranded = (world: ReadWorld, { replica: { cluster, host, machine } }: Replicated): boolean =>
  cluster === null &&
  world.hosts[host].power.kind === 'on' &&
  machine.luns.every((lun) => isServed(world, world.luns[lun]));

export const checkCanDeleteCopy = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkHasNoTest(world, vm) ??
  checkFormerOff(world, vm) ??
  (isStranded(world, vm) ? null : checkReached(world, vm)) ??
  checkNotLastCopy(world, vm);

export const deleteCopy = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const { replica } = replicatedIn(ctx.world, id);
  const what = `was removed, and its copy on ${serverName(ctx.world, replica)} was deleted`;
  const eventId = emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what }, cause });
  dropWaitingLogs(ctx, id, eventId);
  for (const lun of replica.machine.luns) {
    takeSpace(ctx, lun, -storedOnMB(replica.machine, lun), eventId);
    noteCopy(ctx.edit('luns', lun), id, false);
  }
  ctx.edit('vms', id).replica = undefined;
  return eventId;
};

const checkCanRemoveBoth = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkCanDeleteCopy(world, vm) ??
  checkNothingBlocksSending(
    world,
    vm,
    areConnected(world, senderOf(world, vm)!, vm.replica.host) ? null : 'network',
    vm.replica,
  );

const checkCanRemoveAt = (world: ReadWorld, vm: Replicated, end: ReplicaEnd): CheckResult =>
  isRemovedAt(vm.replica, end)
    ? refuse('vm-not-replicated', 'end', { vm: `the ${end} of ${vm.name}` })
    : (checkEndAnswers(world, vm, end) ?? (end === 'replica' ? checkHasNoTest(world, vm) : null));

/**
 * Removes replication at one end. A primary stops logging, and is unlocked. A replica loses its recovery points, which
 * makes a failover final.
 */
const removeAt = (ctx: Ctx, id: VmId, end: ReplicaEnd, cause: CauseId): CauseId => {
  const replica = editReplica(ctx, id, { paused: null });
  replica.removedAt = [...(replica.removedAt ?? []), end];
  if (end === 'primary') forgetFirstCopy(ctx, id);
  if (end === 'primary' && replica.former === null)
    replica.stage = replica.log.lastCopyAt === null ? 'ready' : 'waiting';
  if (end === 'replica') replica.pointsFrom = ctx.world.now + 1;
  if (end === 'replica' && replica.stage === 'failedOver') replica.stage = 'completed';
  return emitReplicaEvent(ctx, id, 'replicaChanged', {
    data: { what: `was removed at the ${end}; both copies were kept` },
    cause,
  });
};

export const removeVmReplication: CommandRule<'removeVmReplication'> = (ctx, { vm: id, end }) =>
  checkReplicaCommand(ctx.world, id, (vm) =>
    end ? checkCanRemoveAt(ctx.world, vm, end) : checkCanRemoveBoth(ctx.world, vm),
  ) ??
  runInstantJob(ctx, 'removeVmReplication', id, (cause) =>
    end ? removeAt(ctx, id, end, cause) : deleteCopy(ctx, id, cause),
  );
