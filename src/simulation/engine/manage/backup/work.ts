/** What a backup and a restore have in common: their record, their copy, and how they end (R-1120, R-1123). */
import { can } from '../../../domain/versions/versions.ts';
import { isRestore, type BackupWork } from '../../../domain/backup/backup.ts';
import type { CauseId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import { transferPath } from '../../hardware/links.ts';
import { isStalled } from '../../hardware/lun-access.ts';
import { lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { endFlow, rerouteFlow, stallFlow, startFlow } from '../../kernel/flows.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { resumeAfterMove, unplanOutage } from '../moving/ending.ts';
import { releaseSpace } from '../moving/files.ts';
import type { Machine } from '../moving/route.ts';
import { storedMB } from '../moving/storage.ts';
import { endJob } from '../../vmm/job.ts';
import { firstStoreOf, reachesStore, storeMBs } from '../../hardware/stores.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';

/** The size of a backup (virtual hard disks and checkpoints) in MB (10^6 bytes). */
export const backupMB = (world: ReadWorld, vm: Machine): number =>
  Math.max(1, storedMB(vm)) * timingOf(world).megabytesPerMiB;

export const newWork = (
  world: ReadWorld,
  input: Pick<BackupWork, 'job' | 'host' | 'stage' | 'resumes'>,
): BackupWork => ({
  ...input,
  since: world.now,
  lookAt: null,
  flow: null,
  lun: null,
  reservedMB: 0,
});

export const updateBackupWork = (ctx: Ctx, id: VmId, change: Partial<BackupWork>): void => {
  const vm = ctx.edit('vms', id);
  vm.backupWork = { ...vm.backupWork!, ...change };
};

/** Checks the job again in a second. The short stages poll, because any change to the virtual machine can affect them. */
export const scheduleBackupPoll = (ctx: Ctx, vm: VmId, cause = ctx.cause): void => {
  const { now, vms } = ctx.world;
  if ((vms[vm].backupWork!.lookAt ?? now) > now) return;
  updateBackupWork(ctx, vm, { lookAt: now + SECOND });
  ctx.after(SECOND, 'backup.goesOn', { vm }, { class: PRIORITY.action, cause });
};

/** The LUNs that the copy uses: the virtual machine's own, unless it is restored to another LUN. */
const lunsOf = ({ luns, backupWork }: Machine): readonly LunId[] =>
  backupWork!.lun ? [backupWork!.lun] : luns;

/** The store that a job reads from or writes to; undefined while the datacenter has none. */
const storeOfWork = (world: ReadWorld, { point }: Pick<BackupWork, 'point'>) =>
  point?.store ? world.stores[point.store] : firstStoreOf(world);

/** The rate of a backup or a restore on a host in MB/s, before the storage limits it. */
export const streamMBs = (world: ReadWorld, work: Pick<BackupWork, 'host' | 'point'>): number =>
  storeMBs(world, world.hosts[work.host].site, storeOfWork(world, work));

/** All copies to and from a store share its rate. */
const storeLinks = (world: ReadWorld, work: BackupWork): string[] => {
  const store = storeOfWork(world, work);
  return store ? [`${store.id}|copy`] : [];
};

const routeOf = (world: ReadWorld, vm: Machine) => {
  const { host, stage } = vm.backupWork!;
  const luns = lunsOf(vm).map((id) => world.luns[id]);
  return {
    links: [
      ...storeLinks(world, vm.backupWork!),
      ...new Set(luns.flatMap((it) => transferPath(world, host, it, stage === 'writing' ? 'write' : 'read'))),
    ],
    stalled: luns.some((it) => isStalled(world, host, it)),
  };
};

export const startBackupCopy = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const vm = ctx.world.vms[id];
  // A store cannot be changed while it is in use, so an idle link only needs its present rate.
  for (const key of storeLinks(ctx.world, vm.backupWork!)) {
    const link = (ctx.world.links[key] ??= { capacity: 0, flows: [], throughput: null });
    link.capacity = storeOfWork(ctx.world, vm.backupWork!)!.restoreMBs / SECOND;
  }
  const flow = startFlow(ctx, {
    kind: 'backup',
    vm: id,
    host: vm.backupWork!.host,
    lun: lunsOf(vm)[0],
    total: backupMB(ctx.world, vm),
    cap: streamMBs(ctx.world, vm.backupWork!) / SECOND,
    ...routeOf(ctx.world, vm),
    next: 'backup.copied',
    cause,
  });
  updateBackupWork(ctx, id, { flow, lookAt: null });
};

/** Returns the copy's flow, or null. The id of a flow that ended in this instant may already be reused. */
const flowOf = ({ flows }: ReadWorld, { id, backupWork }: Machine) => {
  const flow = backupWork!.flow === null ? undefined : flows[backupWork!.flow];
  return flow?.kind === 'backup' && flow.vm === id ? flow.id : null;
};

/** Reroutes the copy over the current paths to its LUNs, and stalls it while their I/O is paused. */
export const updateCopy = (ctx: Ctx, vm: Machine): void => {
  const flow = flowOf(ctx.world, vm);
  if (flow === null) return;
  const { links, stalled } = routeOf(ctx.world, vm);
  rerouteFlow(ctx, flow, links);
  stallFlow(ctx, flow, stalled, ctx.cause);
};

/** Why a host cannot continue the job, as a clause; null if it can. */
export const whyHostFails = (world: ReadWorld, vm: Machine, id: HostId): string | null => {
  const { name, power, vmms, site } = world.hosts[id];
  if (power.kind !== 'on') return `${name} went down`;
  if (vmms === 'stopped') return `the Virtual Machine Management service on ${name} stopped`;
  const store = storeOfWork(world, vm.backupWork!);
  if (!reachesStore(world, site, store)) return `${name} lost access to ${store!.name}`;
  if (vm.loss && vm.loss.at >= vm.backupWork!.since) return 'its files were lost';
  const lun = lunOutOfReach(world, lunsOf(vm), id);
  return lun && `${name} lost access to ${world.luns[lun].name}`;
};

export const checkStoreReached = (
  world: ReadWorld,
  work: Pick<BackupWork, 'host' | 'point'>,
): CheckResult => {
  const [{ name: host, site }, store] = [world.hosts[work.host], storeOfWork(world, work)];
  return reachesStore(world, site, store)
    ? null
    : refuse('store-not-reached', 'vm', { host, store: store!.name });
};

/** A Cluster Shared Volume is redirected for as long as a snapshot of it is read, but not from 2012 R2 (R-1122, R-1367). */
export const markVolumes = (ctx: Ctx, luns: readonly LunId[], cause: CauseId): void => {
  const { world } = ctx;
  const isRead = (vm: VmId) => world.vms[vm].backupWork?.stage === 'reading';
  for (const lun of luns) {
    const { kind, vms, backedUp, cluster } = world.luns[lun];
    if (kind !== 'csv' || vms.some(isRead) === backedUp) continue;
    if (can(world.clusters[cluster!].os, 'blockRedirection')) continue;
    ctx.edit('luns', lun).backedUp = !backedUp;
    ctx.request('volumeAccess', { lun }, cause);
  }
};

export const forgetWork = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const flow = flowOf(ctx.world, ctx.world.vms[id]);
  if (flow !== null) endFlow(ctx, flow);
  const vm = ctx.edit('vms', id);
  vm.backupWork = null;
  markVolumes(ctx, vm.luns, cause);
};

/** Aborts the job, leaving the virtual machine and its backups unchanged. `why` is null if the job was canceled. */
export const giveUp = (ctx: Ctx, id: VmId, why: string | null): void => {
  const work = ctx.world.vms[id].backupWork!;
  const { job, lun, reservedMB, resumes } = work;
  const eventName = isRestore(work) ? 'restoreFailed' : 'backupFailed';
  const eventId = why === null ? ctx.cause : ctx.emit(eventName, { vm: id }, { data: { why } });
  if (why !== null) endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
  forgetWork(ctx, id, eventId);
  if (lun !== null) releaseSpace(ctx, id, lun, reservedMB, eventId);
  if (!resumes) return;
  if (why !== null) unplanOutage(ctx, id, eventId);
  resumeAfterMove(ctx, id, eventId);
};
