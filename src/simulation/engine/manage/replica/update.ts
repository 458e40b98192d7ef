/**
 * The rule of Hyper-V Replica. Actions and faults only change hosts, storage and the stage of a replication; this rule
 * then recomputes the send rates, the health, and the next check. A healthy replica has no queue entry.
 */
import type { SimEvent, SimEventName } from '../../../domain/events.ts';
import type { VmId } from '../../../domain/ids.ts';
import { cpuActivityOf } from '../../../domain/load/activity.ts';
import { idleUntilNow } from '../../../domain/replica/log.ts';
import type { Replica } from '../../../domain/replica/replica.ts';
import { changesAt, replicaStatusOf } from '../../../domain/replica/status.ts';
import { same } from '../../../../lib/same.ts';
import { SECOND, type SimMs } from '../../../domain/units.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { recordIn } from '../../hardware/esx-object.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { numberOf } from '../../kernel/world.ts';
import { triggeringEvent } from '../../kernel/triggering-event.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { updateAddress, updateFormerPrimary } from './after-failover.ts';
import {
  replicatedDisksMB,
  holderOf,
  hostsAtLocation,
  isReplicated,
  replicaObstacleOf,
  replicasIn,
  type Replicated,
} from './ends.ts';
import { continueFailoverJob } from './failover-job.ts';
import { editReplica, changeLog, clockIn, loadOf, logNow, replicatedIn, emitReplicaEvent } from './record.ts';
import { sentDataOf, sendRatesOf } from './sharing.ts';
import { advanceStages, needResync } from './stages.ts';
import { countWaitingLogs, logsCountedAt } from './waiting-logs.ts';
import { updateDestroyedCopy } from './destroyed.ts';

export const UPDATE_RULE = 'replicas.follow';

/** How many cycles are simulated ahead. Fewer for a booting guest, whose write rate will soon change. */
const CYCLES_AHEAD = { normal: 288, starting: 4 };

const byNextCheck = indexBy('vms', ({ replica }) => replica?.lookAt);
const sending = indexBy(
  'vms',
  ({ replica }) => replica && (replica.log.sendsMBs !== 0 || sentDataOf(replica) !== 'nothing'),
);

/** Returns the replicas that are due, and those that are `named`, in the order of their table. */
const dueIn = (world: ReadWorld, named: Iterable<VmId> = []): Replicated[] => {
  const ids = new Set(named);
  for (const at of byNextCheck.keys(world))
    if (at <= world.now) for (const id of byNextCheck.ids(world, at)) ids.add(id);
  return [...ids]
    .sort((a, b) => numberOf(a) - numberOf(b))
    .flatMap((id) => recordIn(world.vms, id) ?? [])
    .filter(isReplicated);
};

const shareLinks = (ctx: Ctx): void => {
  const { world } = ctx;
  if (sending.sum(world) === 0) return;
  const all = replicasIn(world);
  const rates = sendRatesOf(world, all);
  for (const { id, replica } of all) {
    const sendsMBs = rates.get(id) ?? 0;
    if (sendsMBs !== replica.log.sendsMBs) changeLog(ctx, id, { sendsMBs });
  }
};

const isDue = (world: ReadWorld, { replica }: Replicated): boolean =>
  (replica.lookAt ?? Infinity) <= world.now;

/** The broker finds the replica on its new node (R-1801). An evicted node loses the replica. */
const updateHolder = (ctx: Ctx, { id, replica }: Replicated): void => {
  const { world } = ctx;
  const isGone = replica.cluster !== null && recordIn(world.hosts, replica.host)?.cluster !== replica.cluster;
  const host = holderOf(world, replica) ?? (isGone ? hostsAtLocation(world, replica)[0] : replica.host);
  if (host !== replica.host) editReplica(ctx, id, { host });
};

const updateObstacle = (ctx: Ctx, vm: Replicated): void => {
  const { obstacle: before, former, paused } = vm.replica;
  const why = former === null ? replicaObstacleOf(ctx.world, vm) : null;
  if (why === (before?.why ?? null)) return;
  // A disk that is too small fails the replication, which another obstacle may have hidden so far.
  const persists = before !== null && why !== 'disk';
  const begun = persists ? before : { since: ctx.world.now, isNoticed: false, because: ctx.cause };
  editReplica(ctx, vm.id, { obstacle: why && { ...begun, why } });
  if (
    why === null &&
    before!.isNoticed &&
    paused === null &&
    sentDataOf(replicatedIn(ctx.world, vm.id).replica) !== 'nothing'
  )
    emitReplicaEvent(ctx, vm.id, 'replicaChanged', { data: { what: 'is sending again' }, cause: ctx.cause });
};

const updateReplica = (ctx: Ctx, id: VmId): void => {
  const { world } = ctx;
  const vm = replicatedIn(world, id);
  updateHolder(ctx, vm);
  updateDestroyedCopy(ctx, vm);
  updateFormerPrimary(ctx, vm);
  updateObstacle(ctx, vm);
  const load = loadOf(world, vm);
  if (load.iops > 0 && vm.replica.log.load.iops === 0)
    changeLog(ctx, id, { idle: idleUntilNow(logNow(world, vm.replica), vm.replica.former !== null) });
  if (!same(load, vm.replica.log.load)) changeLog(ctx, id, { load });
  updateAddress(ctx, vm);
  if (isDue(world, vm)) {
    editReplica(ctx, id);
    advanceStages(ctx, id);
  }
  if (vm.replica.work !== null) continueFailoverJob(ctx, vm);
};

/** Computes the derived fields of a record whose logs are current. `lookAt` is the time of the next check. */
export const judged = (
  world: ReadWorld,
  vm: Replicated,
): Pick<Replica, 'mode' | 'state' | 'health' | 'trouble' | 'lookAt'> => {
  const { replica } = vm;
  const clock = clockIn(world);
  const cycles = CYCLES_AHEAD[cpuActivityOf(vm.phase) === 'starting' ? 'starting' : 'normal'];
  // The short steps of a job are polled, because any change to the virtual machine can affect them.
  const isPolled = replica.work !== null && replica.stage !== 'preparing';
  const lookAt = Math.min(
    changesAt(replica, clock, { disksMB: replicatedDisksMB(world, vm), cycles }) ?? Infinity,
    replica.addressAt ?? Infinity,
    logsCountedAt(world, vm),
    isPolled ? world.now + SECOND : Infinity,
  );
  return {
    ...replicaStatusOf(replica, clock),
    lookAt: lookAt === Infinity ? null : Math.max(lookAt, world.now + 1),
  };
};

const judge = (ctx: Ctx, id: VmId): void => {
  const { trouble } = editReplica(ctx, id);
  countWaitingLogs(ctx, replicatedIn(ctx.world, id));
  const now = editReplica(ctx, id, judged(ctx.world, replicatedIn(ctx.world, id))).trouble;
  if (trouble === null && (now === 'old' || now === 'missed'))
    emitReplicaEvent(ctx, id, 'replicaFallsBehind');
  if (now === null && (trouble === 'old' || trouble === 'missed'))
    emitReplicaEvent(ctx, id, 'replicaChanged', { data: { what: 'is healthy again' } });
};

/**
 * One queue entry serves all replicas, so that a thousand copies sharing a link do not fill the queue with stale
 * entries.
 */
const scheduleUpdate = (ctx: Ctx, at: SimMs): void => {
  const { now, queue } = ctx.world;
  if (
    at === Infinity ||
    queue.entries.some((due) => due?.rule === UPDATE_RULE && due.at > now && due.at <= at)
  )
    return;
  ctx.after(at - now, UPDATE_RULE, {}, { class: PRIORITY.bookkeeping });
};

/**
 * The updates requested in the current instant. They are empty once an instant has settled, so they are kept outside
 * the world.
 */
type PendingUpdates = { vms: Set<VmId>; isAll: boolean; shares: boolean };
const pendingUpdates = new WeakMap<object, PendingUpdates>();

/** Rule: updates the replicas that events have named, and those whose check is due. */
export const updateReplicas: Rule = (ctx) => {
  const { world } = ctx;
  const { vms, isAll, shares } = pendingUpdates.get(world) ?? {
    vms: new Set<VmId>(),
    isAll: false,
    shares: false,
  };
  pendingUpdates.delete(world);
  const some = isAll ? replicasIn(world) : dueIn(world, vms);
  const flows = () => some.map(({ id }) => sentDataOf(replicatedIn(world, id).replica)).join();
  const before = isAll || shares ? null : flows();
  for (const { id } of some) updateReplica(ctx, id);
  if (before === null || before !== flows()) shareLinks(ctx);
  for (const { id } of dueIn(world)) judge(ctx, id);
  scheduleUpdate(ctx, Math.min(...byNextCheck.keys(world)));
};

/** R-1808: the events after which the logs no longer describe the disks. */
const SPOILS_LOGS: Partial<Record<SimEventName, string>> = {
  checkpointRestored: 'a checkpoint was restored',
  backupRestored: 'a backup was restored',
  vmCopiedFromStore: 'a backup was restored',
  vmInstalled: 'it was reinstalled',
  vmPausedCritical: 'its log could not be written',
};

const spoils = (world: ReadWorld, { kind }: SimEvent, vm: Replicated): string | undefined =>
  SPOILS_LOGS[kind] ??
  (kind === 'vmDied' && world.hosts[vm.lastHost].power.kind !== 'on'
    ? 'the host of the running primary went down'
    : undefined);

/** After these events, a virtual machine may send a different amount, or use another link. */
const CHANGES_SHARES: ReadonlySet<SimEventName> = new Set([
  'ordered',
  'vmMoved',
  'diskAttached',
  'diskRemoved',
  'vmStarting',
  'vmRestoring',
  'liveMigrationCompleted',
  'replicaFailedOver',
  'replicaChanged',
  'replicaCopying',
  'replicaStopped',
]);

/** The replicas that an event concerns; null if it may concern any. */
const concernedBy = (world: ReadWorld, { ids: { vm, group, job } }: SimEvent): VmId[] | null => {
  const named =
    vm === undefined
      ? group && recordIn(world.groups, group)?.kind === 'vm'
        ? vmsOf(world, group)
        : null
      : [vm];
  return named?.filter((id) => recordIn(world.vms, id)?.replica) ?? (job === undefined ? null : []);
};

/**
 * Rule: subscribes to every event of a datacenter that has had a replica, and requests one update at the end of the
 * instant.
 */
export const requestUpdate: Rule = (ctx) => {
  const { world } = ctx;
  const event = triggeringEvent(ctx);
  const vms = concernedBy(world, event);
  if (vms?.length === 0 && event.kind !== 'ordered') return;
  if (!pendingUpdates.has(world)) ctx.after(0, UPDATE_RULE, {}, { class: PRIORITY.bookkeeping });
  const it = pendingUpdates.get(world) ?? { vms: new Set<VmId>(), isAll: false, shares: false };
  pendingUpdates.set(world, it);
  it.isAll ||= vms === null;
  it.shares ||= CHANGES_SHARES.has(event.kind);
  for (const id of vms ?? []) it.vms.add(id);
  const why = event.ids.vm && vms?.length === 1 && spoils(world, event, replicatedIn(world, event.ids.vm));
  if (why) ctx.after(0, 'replicas.spoil', { vm: event.ids.vm! }, { class: PRIORITY.action });
};

/** Rule: an event has invalidated the logs of a virtual machine. */
export const spoilLogs: Rule<'vm'> = (ctx, { vm: id }) => {
  const [event, vm] = [triggeringEvent(ctx), ctx.world.vms[id]];
  const why = isReplicated(vm) && spoils(ctx.world, event, vm);
  if (why) needResync(ctx, vm.id, why, event.id);
};
