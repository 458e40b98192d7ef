/** Helpers for the replication actions: common checks, and a job that ends immediately. */
import { jobLabel } from '../../../domain/actions/job-labels.ts';
import type { ReplicaJob } from '../../../domain/replica/action-rows.ts';
import type { CauseId, ClusterId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import {
  ownEnd,
  type ReplicaEnd,
  type ReplicaObstacle,
  type ReplicaStage,
} from '../../../domain/replica/replica.ts';
import { outgrownDisks } from '../../../domain/replica/disks.ts';
import { replicaNextStepText, START_OVER } from '../../../domain/replica/text.ts';
import { shortage } from '../../checks/lun-checks.ts';
import { accept, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { freeSpaceMB, PAUSE_BELOW_MB } from '../../hardware/lun-space.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { completeStep } from '../../vmm/job.ts';
import {
  holderOf,
  isReplicated,
  senderOf,
  serverName,
  replicaServerOf,
  replicaObstacleText,
  type Machine,
  type ReplicaLocation,
  type Replicated,
  mayReturn,
} from './ends.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';

export const refusalDetailsOf = (world: ReadWorld, { name, replica }: Replicated) => ({
  vm: name,
  server: serverName(world, replica),
});

export const checkReplicated = (world: ReadWorld, id: VmId): CheckResult => {
  if (!Object.hasOwn(world.vms, id)) return refuse('unknown-vm', 'vm', { id });
  return isReplicated(world.vms[id]) ? null : refuse('vm-not-replicated', 'vm', { vm: world.vms[id].name });
};

/** Runs the common checks of a replication action, then `more`. No action is accepted during a failover job. */
export const checkReplicaCommand = (
  world: ReadWorld,
  id: VmId,
  more: (vm: Replicated) => CheckResult,
): CheckResult => {
  const refusal = checkReplicated(world, id);
  if (refusal) return refusal;
  const vm = world.vms[id] as Replicated;
  const { work } = vm.replica;
  const state = work && `part of the job "${jobLabel(world.jobs[work.job].kind)}"`;
  return state ? refuse('operation-pending', 'vm', { group: vm.name, state }) : more(vm);
};

export const replicaPositionOf = (vm: Replicated) => {
  const { stage, paused, former, lastFailover, machine, firstCopy } = vm.replica;
  return {
    firstCopy,
    stage,
    paused,
    former,
    lastFailover,
    isOutgrown: outgrownDisks(vm, machine).length > 0,
  };
};

const REMEDIES: Record<ReplicaObstacle, string> = {
  primary: 'Repair the host or the storage of the primary.',
  network: 'Repair the replica server, or the connection to it.',
  replica: 'Repair the replica server, or its storage.',
  broker: 'Add the Replica Broker, or bring it online.',
  server: 'Configure it as a replica server.',
  space: 'Extend that volume, or free space on it.',
  disk: 'Expand the replica first.',
  removed: START_OVER,
};

/** Returns the next step to suggest. An obstacle comes first, because every other step would be refused or wait for it. */
export const replicaNextStepOf = (vm: Replicated): string => {
  const { obstacle, stage, removedAt } = vm.replica;
  // Replicating encrypted data again would replace the recovery points from before.
  if (isEncrypted(vm)) return '';
  if (removedAt) return START_OVER;
  const step = replicaNextStepText(replicaPositionOf(vm));
  return step !== '' && obstacle && obstacle.why !== 'disk' && stage !== 'prepared'
    ? REMEDIES[obstacle.why]
    : step;
};

/** `needs` completes "This action needs". */
export const checkState = ({ name: vm, replica }: Replicated, needs: string, nextStep = ''): CheckResult =>
  refuse('replica-in-other-state', 'vm', { vm, is: replica.state, needs, nextStep });

/**
 * Refuses an action, and suggests the next step toward the state Replicating, which would allow it or make it
 * unnecessary.
 */
export const checkReplicating = (vm: Replicated, needs: string): CheckResult =>
  checkState(vm, needs, replicaNextStepOf(vm));

export const checkAtStage = (vm: Replicated, stages: readonly ReplicaStage[], needs: string): CheckResult =>
  stages.includes(vm.replica.stage) ? null : checkState(vm, needs);

export const checkNothingBlocksSending = (
  world: ReadWorld,
  vm: Machine,
  why: ReplicaObstacle | null,
  location: ReplicaLocation,
): CheckResult =>
  why &&
  refuse('replica-cannot-send', 'vm', {
    vm: vm.name,
    why: replicaObstacleText(world, vm, why, location),
    nextStep: REMEDIES[why],
  });

export const checkReached = (world: ReadWorld, vm: Replicated): CheckResult =>
  holderOf(world, vm.replica) === null
    ? refuse('replica-not-reached', 'vm', refusalDetailsOf(world, vm))
    : null;

const checkOwnEndAnswers = (world: ReadWorld, vm: Replicated): CheckResult => {
  if (senderOf(world, vm) !== null) return null;
  if (vm.replica.former === null) return checkNothingBlocksSending(world, vm, 'primary', vm.replica);
  const canReturn = mayReturn(world, vm) && checkReached(world, vm) === null;
  return checkState(
    vm,
    `the replica, but ${replicaObstacleText(world, vm, 'primary', vm.replica)}`,
    `Repair the host or the storage of the replica${canReturn ? ', or return to the former primary' : ''}.`,
  );
};

/** R-1821: an action at one end needs only that end. */
export const checkEndAnswers = (world: ReadWorld, vm: Replicated, end: ReplicaEnd): CheckResult =>
  end === ownEnd(vm.replica) ? checkOwnEndAnswers(world, vm) : checkReached(world, vm);

export const checkNotRemoved = (world: ReadWorld, vm: Replicated): CheckResult =>
  checkNothingBlocksSending(world, vm, vm.replica.removedAt ? 'removed' : null, vm.replica);

/** Refuses to give up the other copy while it is the only one that works. */
export const checkNotLastCopy = (world: ReadWorld, vm: Replicated): CheckResult =>
  senderOf(world, vm) === null ? refuse('last-copy', 'vm', refusalDetailsOf(world, vm)) : null;

export const checkHasNoTest = (world: ReadWorld, { name: vm, replica: { test } }: Replicated): CheckResult =>
  test && refuse('replica-test-runs', 'vm', { vm, test: world.vms[test.vm].name });

export const checkHasBroker = (world: ReadWorld, id: ClusterId | null, field: string): CheckResult =>
  id === null || world.clusters[id].replicaBroker !== undefined
    ? null
    : refuse('no-broker', field, { cluster: world.clusters[id].name });

/** Checks that the receiving side accepts replicas (R-1800). */
export const checkAcceptsReplicas = (world: ReadWorld, host: HostId, field: string): CheckResult => {
  const { cluster } = world.hosts[host];
  const server = serverName(world, { host, cluster });
  return (
    checkHasBroker(world, cluster, field) ??
    (replicaServerOf(world, host) ? null : refuse('not-a-replica-server', field, { server }))
  );
};

export const checkSpaceForReplica = (
  world: ReadWorld,
  vm: Machine,
  lun: LunId,
  megabytes: number,
  field = 'vm',
): CheckResult => {
  const [needMB, freeMB] = [Math.ceil(megabytes) + PAUSE_BELOW_MB, freeSpaceMB(world, lun)];
  return needMB <= freeMB
    ? null
    : refuse('replica-lacks-space', field, {
        vm: vm.name,
        lun: world.luns[lun].name,
        ...shortage(needMB, freeMB),
      });
};

export const takeSpace = (ctx: Ctx, id: LunId, moreMB: number, cause: CauseId): void => {
  settleGrowth(ctx, id);
  const lun = ctx.edit('luns', id);
  lun.usedMB = Math.max(0, lun.usedMB + moreMB);
  ctx.after(0, 'hyperv.watchSpace', { lun: id }, { class: PRIORITY.vm, cause });
};

/** Runs an action in a job that ends in the same instant. Any other job of the virtual machine continues. */
export const runInstantJob = (
  ctx: Ctx,
  kind: ReplicaJob,
  id: VmId,
  act: (cause: CauseId) => CauseId | void,
) => {
  const { job: other, queued, name } = ctx.world.vms[id];
  const { cause, job } = accept(ctx, kind, other === null && !queued ? { vm: id } : { subject: name });
  completeStep(ctx, job, act(cause) ?? cause);
  return { ok: true as const, value: { job } };
};
