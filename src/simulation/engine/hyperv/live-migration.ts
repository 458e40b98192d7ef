/**
 * Live migration, from 2008 R2. The target reserves memory. All memory is copied while the machine runs, then
 * the pages that changed meanwhile, in at most ten rounds. The machine then pauses briefly, its storage is handed over,
 * and it resumes on the target.
 */
import type { AppKey } from '../../domain/machines/guests.ts';
import type { CauseId, HostId, JobId, MigrationId, VmId } from '../../domain/ids.ts';
import { vmMemoryMB } from '../../domain/hosts/memory.ts';
import type { GuestPhase, Migration, Vm } from '../../domain/records/virtual-machines.ts';
import { SECOND } from '../../domain/units.ts';
import { lacksIso } from '../../domain/machines/vm-devices.ts';
import { isVmotion } from '../../domain/vmware/esx.ts';
import { resourceHasFailed } from '../cluster/resources/failure.ts';
import { isEligible } from '../cluster/groups/failover-policy.ts';
import { isFrozen, setWork, settleGroup } from '../cluster/groups/group.ts';
import { handOver } from '../cluster/groups/move.ts';
import { isActiveNode } from '../cluster/resources/resource.ts';
import { networkBetween } from '../cluster/membership/routes.ts';
import { networkMBs, networkPath } from '../hardware/links.ts';
import { reachesLun } from '../hardware/lun-access.ts';
import { carries, lacksNetworkFor, whyConnectionRefused } from '../hardware/network.ts';
import { accessOf, isShared, volumeObstacle } from '../hardware/shared-volume.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { endFlow, startFlow } from '../kernel/flows.ts';
import { PRIORITY } from '../kernel/priority.ts';
import type { RuleNameFor } from '../kernel/rule-ids.ts';
import { freezeGuest, thawGuest } from './guest.ts';
import { UNDRAWN } from './saved-state.ts';
import { loseMemory } from './power.ts';
import { endRecord, newMigrationRecord } from './quick-migration.ts';
import { freeMemoryMB } from '../hardware/free-memory.ts';
import { assignedMB } from './memory.ts';
import { hasProcessorsFor } from './processors.ts';
import { transportShare } from './transport.ts';
import { isFull, reserveShell, setPhase } from './virtual-machine.ts';
import { lunOutOfReach } from './vm-files.ts';
import { shellMs, whyNotAuthenticated } from './live-needs.ts';

/** The length of the final pause, which includes copying up to `LAST_MB` of remaining memory. */
const SWITCH_MS = SECOND;
const LAST_MB = 32;
const MAX_ROUNDS = 10;
const RETRY_MS = 500;

/** The rate at which each application dirties memory, in MB/s. */
const DIRTY_MBS: Partial<Record<AppKey, number>> = { none: 0, 'sql-server': 25 };
const DEFAULT_DIRTY_MBS = 5;

/** Returns how much memory a machine dirties in `ms`. */
const changedMB = ({ app, usedMB }: Vm, ms: number): number =>
  Math.min(usedMB, Math.round(((DIRTY_MBS[app] ?? DEFAULT_DIRTY_MBS) * ms) / 1000));

const isLast = (changed: number, round: number): boolean => changed <= LAST_MB || round >= MAX_ROUNDS;

/** Returns the length of the pause. Remaining memory beyond `LAST_MB` makes it longer. */
const pauseMs = (rateMBs: number, megabytes: number): number =>
  SWITCH_MS + Math.ceil((Math.max(0, megabytes - LAST_MB) / rateMBs) * 1000);

/** Predicts the phases of a live migration on an idle network. */
export const predictLive = (world: ReadWorld, id: VmId, to?: HostId): Migration['predicted'] => {
  const vm = world.vms[id] as Vm;
  let megabytes = assignedMB(world, id);
  let saveMs = shellMs(world, id);
  // Without a target, take the network that the host itself prefers.
  const rateMBs = networkMBs(world, networkBetween(world, vm.lastHost, to ?? vm.lastHost) ?? null);
  for (let round = 1; ; round += 1) {
    const ms = Math.ceil(((megabytes * transportShare(world, id)) / rateMBs) * 1000);
    saveMs += ms;
    megabytes = changedMB(vm, ms);
    if (isLast(megabytes, round)) return { saveMs, ownerMs: pauseMs(rateMBs, megabytes), restoreMs: 0 };
  }
};

/** Begins a live migration. The caller has checked all preconditions. */
export const beginLive = (ctx: Ctx, vm: VmId, to: HostId, job: JobId | null, cause: CauseId): MigrationId => {
  const { group, lastHost: from } = ctx.world.vms[vm];
  const network = networkBetween(ctx.world, from, to) ?? null;
  const shown = job === null ? undefined : ctx.world.jobs[job].forecast?.parts;
  const predicted = shown === undefined ? predictLive(ctx.world, vm, to) : { ...shown };
  const of = { vm, group: group!, job, from, to, drawn: { ...UNDRAWN }, predicted };
  const migration = newMigrationRecord(ctx, { ...of, live: { round: 0, megabytes: 0, network } });
  setWork(ctx, group!, { kind: 'movingLive', to: ctx.world.hosts[to].node!, since: ctx.world.now });
  const data = { from: ctx.world.hosts[from].name };
  const eventId = ctx.emit('liveMigrationStarted', { vm, host: to, migration }, { data, cause });
  scheduleStep(ctx, migration, shellMs(ctx.world, vm), 'hyperv.shellReady', eventId);
  return migration;
};

const scheduleStep = (ctx: Ctx, id: MigrationId, ms: number, rule: RuleNameFor<'vm'>, cause: CauseId): void =>
  ctx.after(
    ms,
    rule,
    { vm: ctx.world.migrations[id].vm },
    { class: PRIORITY.vm, owner: { kind: 'migrations', id }, cause },
  );

/** Returns a virtual machine's live migration in progress, for editing, or null. */
const liveOf = (ctx: Ctx, vm: VmId): Migration | null => {
  const { migration } = ctx.world.vms[vm];
  return migration !== null && ctx.world.migrations[migration].live
    ? ctx.edit('migrations', migration)
    : null;
};

/** Rule: the target creates a shell for the machine, if it has the capacity, and copying begins. */
export const shellReady: Rule<'vm'> = (ctx, ids) => {
  const it = liveOf(ctx, ids.vm);
  if (it === null) return;
  const broken =
    connectionProblem(ctx.world, it) ??
    whyConnectionRefused(ctx.world, it) ??
    whyNotAuthenticated(ctx.world, it);
  if (broken !== null) return fail(ctx, it, broken, ctx.cause);
  const movesMB = assignedMB(ctx.world, it.vm);
  const needMB = vmMemoryMB(movesMB);
  if (needMB > freeMemoryMB(ctx, it.to))
    return fail(ctx, it, 'the target does not have enough memory', ctx.cause);
  if (isFull(ctx.world, ctx.world.hosts[it.to]))
    return fail(ctx, it, 'the target already runs its maximum number of virtual machines', ctx.cause);
  if (!hasProcessorsFor(ctx.world.hosts[it.to], ctx.world.vms[it.vm]))
    return fail(ctx, it, 'the target has too few logical processors', ctx.cause);
  reserveShell(ctx, it.vm, it.to, true);
  const eventId = ctx.emit('liveShellReady', { vm: it.vm, host: it.to }, { data: { megabytes: needMB } });
  copy(ctx, it, movesMB, eventId);
};

const copy = (ctx: Ctx, it: Migration, megabytes: number, cause: CauseId): void => {
  const { round, network } = it.live!;
  it.live = { round: round + 1, megabytes, network };
  it.phase = { kind: 'copying', since: ctx.world.now };
  it.flow = startFlow(ctx, {
    kind: 'live',
    vm: it.vm,
    host: it.from,
    lun: ctx.world.vms[it.vm].luns[0],
    links: networkPath(it.from, it.to, network),
    total: megabytes * transportShare(ctx.world, it.vm),
    cap: networkMBs(ctx.world, network) / 1000,
    stalled: false,
    next: 'hyperv.liveCopied',
    cause,
  });
};

/** Rule: a copy round ends. Memory that changed meanwhile is copied again, until little is left. */
export const liveCopied: Rule<'vm'> = (ctx, ids) => {
  const it = liveOf(ctx, ids.vm);
  if (it === null || it.phase.kind !== 'copying') return;
  it.flow = null;
  const dirty = changedMB(ctx.world.vms[it.vm] as Vm, ctx.world.now - it.phase.since);
  if (isLast(dirty, it.live!.round)) {
    it.live = { ...it.live!, megabytes: dirty };
    return pause(ctx, it, ctx.cause);
  }
  const data = { megabytes: dirty, round: it.live!.round + 1 };
  copy(ctx, it, dirty, ctx.emit('liveRound', { vm: it.vm }, { data }));
};

/** Rule: retries the final pause after a wait. */
export const livePauses: Rule<'vm'> = (ctx, ids) => {
  const it = liveOf(ctx, ids.vm);
  if (it !== null) pause(ctx, it, ctx.cause);
};

const pause = (ctx: Ctx, it: Migration, cause: CauseId): void => {
  if (mustWait(ctx.world, it)) return scheduleStep(ctx, it.id, RETRY_MS, 'hyperv.livePauses', cause);
  if (lacksNetworkFor(ctx.world.hosts[it.to], ctx.world.vms[it.vm])) {
    const eventId = ctx.emit('liveNetworkMissing', { vm: it.vm, host: it.to }, { cause });
    return fail(ctx, it, 'its virtual network does not exist on the target', eventId);
  }
  const { phase } = ctx.world.vms[it.vm];
  const why = obstacle(ctx.world, it);
  if (why !== null || phase.kind !== 'running')
    return fail(ctx, it, why ?? 'the virtual machine is not running', cause);
  const guest = freezeGuest(ctx, phase.guest as GuestPhase);
  const eventId = ctx.emit('livePaused', { vm: it.vm, host: it.from }, { cause });
  setPhase(ctx, it.vm, { kind: 'switching', on: it.from, to: it.to, since: ctx.world.now, guest }, eventId);
  it.phase = { kind: 'switching', since: ctx.world.now };
  it.savedAt = ctx.world.now;
  scheduleStep(
    ctx,
    it.id,
    pauseMs(networkMBs(ctx.world, it.live!.network), it.live!.megabytes),
    'hyperv.liveSwitches',
    eventId,
  );
};

/**
 * Whether the switch must wait for a regroup, or for a volume whose I/O is queued until it has a new coordinator.
 * Neither fails the migration.
 */
const mustWait = (world: ReadWorld, { group, vm, to }: Migration): boolean =>
  isFrozen(world, group) ||
  world.vms[vm].luns.some((id) => {
    const access = accessOf(world.luns[id], to);
    return access?.how === 'waiting' && access.until === null;
  });

/** Returns why the machine cannot run on the target, or null. */
const obstacle = (world: ReadWorld, it: Migration): string | null => {
  const { to, vm, group } = it;
  const broken = connectionProblem(world, it);
  if (broken !== null) return broken;
  const node = world.hosts[to].node!;
  if (!isActiveNode(world, node)) return 'the cluster service on the target is not responding';
  // The target may have been paused or begun to leave meanwhile (I-13, R-89).
  if (!isEligible(world, group, node)) return 'the target no longer accepts services and applications';
  return isReached(world, world.vms[vm], to)
    ? null
    : 'the target cannot reach the storage of the virtual machine';
};

const isReached = (world: ReadWorld, vm: ReadWorld['vms'][string], host: HostId): boolean =>
  volumeObstacle(world, vm, host) === null &&
  vm.luns.map((lun) => world.luns[lun]).every((lun) => isShared(lun) || reachesLun(world, host, lun));

/** Rule: the pause ends, and the machine resumes on the target, or else on the source. */
export const liveSwitches: Rule<'vm'> = (ctx, ids) => {
  const it = liveOf(ctx, ids.vm);
  const { phase } = ctx.world.vms[ids.vm];
  if (it === null || phase.kind !== 'switching') return;
  if (mustWait(ctx.world, it)) return scheduleStep(ctx, it.id, RETRY_MS, 'hyperv.liveSwitches', ctx.cause);
  const why = obstacle(ctx.world, it);
  if (why !== null) return backOnSource(ctx, it, why);
  reserveShell(ctx, it.vm, it.to, false);
  handOver(ctx, it.group, ctx.world.hosts[it.to].node!, ctx.cause);
  it.phase = { kind: 'completed', at: ctx.world.now };
  it.restoringAt = ctx.world.now;
  endRecord(ctx, it);
  const seconds = Math.round((ctx.world.now - it.startedAt) / 100) / 10;
  const eventId = ctx.emit(
    'liveMigrationCompleted',
    { vm: it.vm, host: it.to, migration: it.id },
    { data: { seconds } },
  );
  runOn(ctx, it.vm, it.to, eventId);
};

const runOn = (ctx: Ctx, vm: VmId, on: HostId, eventId: CauseId): void => {
  const { phase } = ctx.world.vms[vm];
  if (phase.kind !== 'switching') return;
  const guest = phase.guest as GuestPhase;
  setPhase(ctx, vm, { kind: 'running', on, since: ctx.world.now, guest }, eventId);
  thawGuest(ctx, vm, eventId);
};

/**
 * Resumes the machine on the source after a failed switch, where it may have to wait for its storage. If the source has
 * lost that storage, the machine is off and its resource fails.
 */
const backOnSource = (ctx: Ctx, it: Migration, why: string): void => {
  if (lunOutOfReach(ctx.world, ctx.world.vms[it.vm].luns, it.from) === null) {
    const eventId = ctx.emit('liveRestored', { vm: it.vm, host: it.from });
    runOn(ctx, it.vm, it.from, eventId);
    return fail(ctx, it, why, eventId);
  }
  const eventId = ctx.emit('liveRestoreFailed', { vm: it.vm, host: it.from });
  loseMemory(ctx, it.vm, eventId);
  fail(ctx, it, why, eventId);
  resourceHasFailed(
    ctx,
    ctx.world.vms[it.vm].resource!,
    'the virtual machine could not be resumed on either host',
    eventId,
  );
};

/** Fails a live migration (event 21111). Before the pause, the machine keeps running unaffected. */
const fail = (ctx: Ctx, it: Migration, reason: string, cause: CauseId): void => {
  if (it.flow !== null) endFlow(ctx, it.flow);
  it.flow = null;
  it.timer = null;
  reserveShell(ctx, it.vm, it.to, false);
  const eventId = ctx.emit(
    'liveMigrationFailed',
    { vm: it.vm, host: it.to, migration: it.id },
    // Windows logs the failure on the source node.
    { data: { reason, ...(ctx.world.hosts[it.from].power.kind === 'on' && { loggedBy: it.from }) }, cause },
  );
  it.phase = { kind: 'failed', at: ctx.world.now, because: eventId };
  endRecord(ctx, it);
  const { work, resources } = ctx.world.groups[it.group];
  if (work.kind !== 'movingLive') return;
  const restarts = resources.some((id) => ctx.world.resources[id].state === 'Failed');
  if (!restarts) return settleGroup(ctx, it.group);
  setWork(ctx, it.group, { kind: 'comingOnline', reason: 'restart' });
  // The resource's policy may leave it Failed, in which case the group has nothing to wait for.
  if (!isFrozen(ctx.world, it.group))
    ctx.after(0, 'cluster.advance', { group: it.group }, { class: PRIORITY.group, cause: eventId });
};

/** Whether a live migration can be canceled. Until the pause, the machine runs unchanged on the source. */
export const canTurnBack = ({ phase, live }: Pick<ReadWorld['migrations'][string], 'phase' | 'live'>) =>
  live !== null && (phase.kind === 'preparing' || phase.kind === 'copying');

export const abandonLiveMigration = (ctx: Ctx, vm: VmId, cause: CauseId): void => {
  const it = liveOf(ctx, vm);
  if (it !== null && canTurnBack(it)) fail(ctx, it, 'the job was canceled', cause);
};

/** Rule: fails a live migration whose machine has stopped running. */
export const liveBreaks: Rule<'vm'> = (ctx, ids) => {
  if (ctx.world.vms[ids.vm].esx) return ctx.after(0, 'vmware.vmotionFollows', ids, { class: PRIORITY.vm });
  const it = liveOf(ctx, ids.vm);
  const { kind } = ctx.world.vms[ids.vm].phase;
  if (it !== null && kind !== 'running' && kind !== 'switching')
    fail(ctx, it, 'the virtual machine stopped running on the source', ctx.cause);
};

/** Returns what has broken the migration's link to its target, or null. A migration cannot switch to another network. */
const connectionProblem = (
  world: ReadWorld,
  { vm, from, to, live }: ReadWorld['migrations'][string],
): string | null => {
  // The target may have died undetected.
  if (!isActiveNode(world, world.hosts[to].node)) return 'the target is not responding';
  if (world.hosts[to].vmms === 'stopped')
    return 'the Virtual Machine Management service on the target is not running';
  if (lacksIso(world.vms[vm], to)) return 'the target cannot open the ISO image in the DVD drive';
  const { network } = live!;
  const isConnected =
    network === null ? networkBetween(world, from, to) === null : carries(world, from, to, network);
  return isConnected ? null : 'the connection to the target was lost';
};

/**
 * Rule: a host, its management service or a network has failed. Migrations that lose their connection before the pause
 * fail.
 */
export const updateLiveMigrations: Rule = (ctx) => {
  for (const key in ctx.world.migrations) {
    const it = ctx.world.migrations[key];
    if (isVmotion(it)) {
      if (it.endedAt === null) ctx.after(0, 'vmware.vmotionFollows', { vm: it.vm }, { class: PRIORITY.vm });
      continue;
    }
    if (it.live === null || it.endedAt !== null || it.phase.kind === 'switching') continue;
    const broken = connectionProblem(ctx.world, it);
    if (broken !== null) fail(ctx, liveOf(ctx, it.vm)!, broken, ctx.cause);
  }
};
