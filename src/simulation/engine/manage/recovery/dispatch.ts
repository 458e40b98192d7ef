/**
 * Begins the restores and installations that can begin (R-2109). A store restores one machine at a time, in the order
 * given; a machine without room lets the next ones pass. One that runs machines starts them instead, and copies them last
 * (R-2114). Installations run side by side.
 */
import { MOUNT_MS, type LossBlocker } from '../../../domain/backup/disaster.ts';
import type { CauseId, HostId, JobId, StoreId, VmId } from '../../../domain/ids.ts';
import { isEncrypted, encryptedAt } from '../../../domain/machines/encryption.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { isController } from '../../hardware/directory.ts';
import { attackIn } from '../../hardware/disasters.ts';
import { reachesStore, siteOfStore } from '../../hardware/stores.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { updatePauses } from '../backup/pauses.ts';
import { backupAt, storeOf } from '../backup/points.ts';
import type { Machine } from '../moving/route.ts';
import { doesDirectoryWork, isDirectoryLost, virtualControllersIn } from './controllers.ts';
import { dispatchesDue, isOfDirectory, queueJobsIn, requestDispatch, type QueueJob } from './queues.ts';
import { updateEquipment } from './equipment.ts';
import { updateFromStore } from './from-store.ts';
import { canRunFromStore, capacityOf } from './sizes.ts';
import { assessedAt, isProvider, restorableAt } from './waits.ts';
import {
  beginMount,
  beginRebuild,
  copyMs,
  dropRebuildWork,
  interruptRebuild,
  whyInterrupted,
} from './rebuild.ts';
import { lacksHome, memoryFor, Room } from './room.ts';
import { updateServers } from './servers.ts';
import { checkBackupWork } from '../backup/rules.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { allOf } from '../../kernel/small-tables.ts';

/** Returns the work of the machines that a store is restoring or starting, and has not handed on. */
const worksOf = (world: ReadWorld, store: StoreId | null) =>
  queueJobsIn(world)
    .flatMap(({ queue }) => (queue.store === store ? queue.running : []))
    .map((vm) => world.vms[vm].loss!.rebuild!.work!);

const isStoreBusy = (world: ReadWorld, store: StoreId | null): boolean =>
  worksOf(world, store).some(({ stage }) => stage === 'copying' || stage === 'mounting');

/** A store starts one machine at a time, also while it copies another. */
const canMount = (world: ReadWorld, id: StoreId | null): boolean => {
  const store = storeOf(world, id);
  if (!store?.runsMachines) return false;
  const mounted = worksOf(world, id).filter(({ isMounted }) => isMounted);
  return (
    !mounted.some(({ stage }) => stage === 'mounting') &&
    store.runs.length + mounted.length < capacityOf(store)
  );
};

const isStoreUp = (world: ReadWorld, id: StoreId | null): boolean => {
  const store = storeOf(world, id);
  return !store || reachesStore(world, siteOfStore(world, store), store);
};

/** A domain controller without a backup to restore is promoted from another. */
const awaitsController = (world: ReadWorld, { id, loss }: Machine): boolean =>
  loss!.rebuild!.point === null && isController(world, id) && !doesDirectoryWork(world);

/** Returns what a machine in a queue waits for. */
export const awaitedBy = (world: ReadWorld, vm: Machine): LossBlocker['step'] => {
  const { job, point } = vm.loss!.rebuild!;
  const attack = attackIn(world)?.attack;
  if (attack && !isOfDirectory(world.jobs[job]))
    return attack.containedAt === null ? 'containment' : 'directory';
  if (assessedAt(world, vm) > world.now) return 'assessment';
  if (point && restorableAt(world, vm, point.store) > world.now) return 'backupServer';
  if (point && !isStoreUp(world, point.store)) return 'store';
  if (awaitsController(world, vm)) return 'directory';
  const isMounting = point && worksOf(world, point.store).some(({ stage }) => stage === 'mounting');
  if (lacksHome(world, vm) && !isMounting) return 'hardware';
  return point && isStoreBusy(world, point.store) ? 'queued' : 'room';
};

/** Work that was under way when the files were lost ends within minutes, and must not find new ones. */
const isAtRest = ({ phase, move, migration, backupWork, fileWork }: Machine): boolean =>
  !isActive(phase) && !move && !migration && !backupWork && (!fileWork || fileWork.kind === 'merge');

const isDue = (world: ReadWorld, vm: Machine): boolean => {
  const { point } = vm.loss!.rebuild!;
  return (point ? restorableAt(world, vm, point.store) : assessedAt(world, vm)) <= world.now;
};

const isReady = (world: ReadWorld, vm: Machine): boolean =>
  isDue(world, vm) && isAtRest(vm) && !awaitsController(world, vm);

/** Machines with the same key are due at the same time, need as much memory, and belong to the same cluster. */
const byWait = indexBy('vms', (vm) => {
  const { loss } = vm;
  if (!loss?.rebuild) return null;
  const { job, point } = loss.rebuild;
  const home = vm.fromStore ? vm.id : vm.group && vm.luns[0];
  return [job, point?.store, loss.by, loss.at, encryptedAt(vm), memoryFor(vm), home].join(' ');
});

/** Whether a machine's storage and hosts are back, and only its cluster has yet to start. */
const awaitsCluster = (world: ReadWorld, vm: Machine): boolean =>
  vm.group !== null &&
  world.clusters[world.groups[vm.group].cluster].component === null &&
  [...allOf(world.hosts), ...allOf(world.arrays)].every(({ damage }) => !damage);

/** Spares a look at each of a thousand machines whenever a host boots. */
const mayBegin = (world: ReadWorld, job: JobId, room: Room, mounts: boolean): boolean => {
  const hasController = () => virtualControllersIn(world).some(({ loss }) => loss?.rebuild?.job === job);
  const hasPlace = (vm: Machine) => room.hasMemoryFor(vm) && (!awaitsCluster(world, vm) || hasController());
  return byWait
    .keys(world)
    .map((key) => byWait.any(world, key))
    .filter(({ loss }) => loss!.rebuild!.job === job)
    .some((vm) => isDue(world, vm) && (mounts || hasPlace(vm)));
};

/** Returns whether the work on a machine has begun. One that is copied as quickly as it is started is copied. */
const begin = (
  ctx: Ctx,
  vm: Machine,
  room: Room,
  { isBusy, mounts }: { isBusy: boolean; mounts: boolean },
): boolean => {
  const { world } = ctx;
  const store = vm.loss!.rebuild!.point?.store ?? null;
  const isReached = (host: HostId) => reachesStore(world, world.hosts[host].site, storeOf(world, store));
  const place = isBusy ? null : room.placeFor(vm, isReached);
  const isQuick = () => place && copyMs(world, vm, place.host, vm.luns[0]) <= MOUNT_MS;
  if (mounts && canRunFromStore(vm) && !isQuick()) {
    const host = isProvider(world, store) ? null : room.hostFor(vm, isReached);
    if (host || isProvider(world, store)) beginMount(ctx, vm.id, host);
  }
  if (place && !vm.loss!.rebuild!.work) beginRebuild(ctx, vm.id, place);
  const { work } = world.vms[vm.id].loss!.rebuild!;
  if (work) room.take(vm, work.host, work.lun);
  return work !== undefined;
};

const rankOf = ({ vms }: ReadWorld, vm: VmId): number => Number(vms[vm].fromStore !== undefined);

const beginNext = (ctx: Ctx, job: QueueJob, room: Room): void => {
  const { world } = ctx;
  const { store, waiting } = job.queue;
  const isRestore = waiting.length > 0 && world.vms[waiting[0]].loss!.rebuild!.point !== null;
  const state = { isBusy: isRestore && isStoreBusy(world, store), mounts: canMount(world, store) };
  if (isRestore && ((state.isBusy && !state.mounts) || !isStoreUp(world, store))) return;
  if (!mayBegin(world, job.id, room, state.mounts)) return;
  const begun = new Set<VmId>();
  // A machine that has stopped again comes before those that still run.
  const order = job.queue.isCopyBack
    ? waiting.toSorted((a, b) => rankOf(world, a) - rankOf(world, b))
    : waiting;
  for (const id of order) {
    if (!isReady(world, world.vms[id]) || !begin(ctx, world.vms[id], room, state)) continue;
    begun.add(id);
    if (isRestore) break;
  }
  if (begun.size === 0) return;
  const isFirst = begun.size === 1 && begun.has(waiting[0]);
  ctx.edit('jobs', job.id).queue!.waiting = isFirst
    ? waiting.slice(1)
    : waiting.filter((id) => !begun.has(id));
  if (!isOfDirectory(job) && job.steps[0].state === 'running') completeStep(ctx, job.id, job.because);
};

/** Rule: begins what can begin, and completes the jobs that have no machine left. */
export const dispatch: Rule = (ctx) => {
  const { world } = ctx;
  dispatchesDue.delete(world);
  const jobs = queueJobsIn(world);
  const turnOf = ({ queue }: QueueJob) => Number(queue.isCopyBack ?? false);
  const open = attackIn(world) ? jobs.filter(isOfDirectory) : jobs.toSorted((a, b) => turnOf(a) - turnOf(b));
  let room: Room | undefined;
  for (const job of open)
    if (job.queue.waiting.length > 0) beginNext(ctx, job, (room ??= new Room(world, jobs)));
  for (const job of jobs) {
    if (job.queue.waiting.length + job.queue.running.length > 0) continue;
    if (isOfDirectory(job)) giveUpQueue(ctx, job.id, ctx.cause, 'failed');
    while (job.state === 'running') completeStep(ctx, job.id, ctx.cause);
  }
};

/** Ends a job. Its machines stay without files, except encrypted ones whose files were not yet touched. */
export const giveUpQueue = (ctx: Ctx, id: JobId, cause: CauseId, state?: 'failed'): void => {
  const job = ctx.edit('jobs', id);
  const [waiting, running] = [job.queue!.waiting, [...job.queue!.running]];
  for (const vm of running) dropRebuildWork(ctx, vm, cause);
  for (const vm of [...waiting, ...running]) ctx.edit('vms', vm).loss!.rebuild = undefined;
  for (const vm of waiting)
    if (ctx.world.vms[vm].loss!.by === 'encryption' && isEncrypted(ctx.world.vms[vm]))
      ctx.edit('vms', vm).loss = undefined;
  job.queue!.waiting = [];
  if (isOfDirectory(job)) ctx.edit('faults', attackIn(ctx.world)!.id).work = undefined;
  if (state) endJob(ctx, job, state, cause);
  requestDispatch(ctx, cause);
};

/** A later disaster can take the backups that a job was to restore. */
const checkBackups = (ctx: Ctx, job: QueueJob): void => {
  const { world } = ctx;
  const vm = job.queue.waiting.find((id) => {
    const { point } = world.vms[id].loss!.rebuild!;
    return point ? !backupAt(world, world.vms[id], point) : isController(world, id) && isDirectoryLost(world);
  });
  if (vm === undefined) return;
  const why = world.vms[vm].loss!.rebuild!.point ? 'its backup was lost' : 'the directory was lost';
  giveUpQueue(ctx, job.id, ctx.emit('restoreFailed', { vm }, { data: { why } }), 'failed');
};

/** Rule: something has failed, returned or made room. `isFault`: only a fault can take a backup. */
export const followHardware =
  (isFault: boolean): Rule =>
  (ctx) => {
    const { world } = ctx;
    updatePauses(ctx);
    updateServers(ctx);
    updateEquipment(ctx);
    updateFromStore(ctx);
    if (isFault) checkBackupWork(ctx);
    const jobs = world.nextId.recovery ? queueJobsIn(world) : [];
    for (const job of jobs) {
      for (const id of job.queue.running.toReversed()) {
        const why = whyInterrupted(world, world.vms[id]);
        if (why !== null) interruptRebuild(ctx, id, why);
      }
      if (isFault) checkBackups(ctx, job);
    }
    if (jobs.length > 0) requestDispatch(ctx, ctx.cause);
  };
