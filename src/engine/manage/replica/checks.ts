/** What the actions on a replication have in common: their checks, and a job that ends at once. */
import type { CauseId, ClusterId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import type { ReplicaJob } from '../../../domain/replica/actions.ts';
import type { ReplicaObstacle, ReplicaStage } from '../../../domain/replica/replica.ts';
import { shortage } from '../../checks/lun-checks.ts';
import { accept, refuse, type Check } from '../../checks/order.ts';
import { freeSpaceMB, PAUSE_BELOW_MB } from '../../hardware/lun-space.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { completeStep } from '../../vmm/job.ts';
import { jobLabel } from '../../../domain/actions.ts';
import {
  holderOf,
  isReplicated,
  serverName,
  serverOf,
  whyText,
  type Machine,
  type Place,
  type Replicated,
} from './ends.ts';

export const factsOf = (world: ReadWorld, { name, replica }: Replicated) => ({
  vm: name,
  server: serverName(world, replica),
});

export const checkReplicated = (world: ReadWorld, id: VmId): Check => {
  if (!Object.hasOwn(world.vms, id)) return refuse('unknown-vm', 'vm', { id });
  return isReplicated(world.vms[id]) ? null : refuse('vm-not-replicated', 'vm', { vm: world.vms[id].name });
};

/** For an action on a replication. None is accepted while the job of a failover is working on it. */
export const replicaChecks = (world: ReadWorld, id: VmId, more: (vm: Replicated) => Check): Check => {
  const refusal = checkReplicated(world, id);
  if (refusal) return refusal;
  const vm = world.vms[id] as Replicated;
  const { work } = vm.replica;
  const state = work && `part of the job "${jobLabel(world.jobs[work.job].kind)}"`;
  return state ? refuse('operation-pending', 'vm', { group: vm.name, state }) : more(vm);
};

/** `needs` completes "This action needs". */
export const inOtherState = ({ name: vm, replica }: Replicated, needs: string): Check =>
  refuse('replica-in-other-state', 'vm', { vm, is: replica.state, needs });

export const isAtStage = (vm: Replicated, stages: readonly ReplicaStage[], needs: string): Check =>
  stages.includes(vm.replica.stage) ? null : inOtherState(vm, needs);

export const cannotSend = (world: ReadWorld, vm: Machine, why: ReplicaObstacle | null, place: Place): Check =>
  why && refuse('replica-cannot-send', 'vm', { vm: vm.name, why: whyText(world, why, place) });

export const isReached = (world: ReadWorld, vm: Replicated): Check =>
  holderOf(world, vm.replica) === null ? refuse('replica-not-reached', 'vm', factsOf(world, vm)) : null;

export const hasNoTest = (world: ReadWorld, { name: vm, replica: { test } }: Replicated): Check =>
  test && refuse('replica-test-runs', 'vm', { vm, test: world.vms[test.vm].name });

export const hasBroker = (world: ReadWorld, id: ClusterId | null, field: string): Check =>
  id === null || world.clusters[id].replicaBroker !== undefined
    ? null
    : refuse('no-broker', field, { cluster: world.clusters[id].name });

/** R-1800: the receiving side must allow it. */
export const acceptsReplicas = (world: ReadWorld, host: HostId, field: string): Check => {
  const { cluster } = world.hosts[host];
  const server = serverName(world, { host, cluster });
  return (
    hasBroker(world, cluster, field) ??
    (serverOf(world, host) ? null : refuse('not-a-replica-server', field, { server }))
  );
};

export const hasRoom = (
  world: ReadWorld,
  vm: Machine,
  lun: LunId,
  megabytes: number,
  field = 'vm',
): Check => {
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
  ctx.after(0, 'hyperv.watchSpace', { lun: id }, { class: 7, cause });
};

/** Carries an action out in a job that ends in the same instant. Another job of the virtual machine goes on beside it. */
export const atOnce = (ctx: Ctx, kind: ReplicaJob, id: VmId, act: (cause: CauseId) => CauseId | void) => {
  const { job: other, queued, name } = ctx.world.vms[id];
  const { cause, job } = accept(ctx, kind, other === null && !queued ? { vm: id } : { subject: name });
  completeStep(ctx, job, act(cause) ?? cause);
  return { ok: true as const, value: { job } };
};
