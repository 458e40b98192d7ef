/** The queue of live migrations. They begin in request order, as their nodes' limits allow (R-1380). */
import type { CauseId, ClusterId, HostId, JobId, VmId } from '../../../domain/ids.ts';
import type { QueuedMove } from '../../../domain/roles/records.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { awaitWindow } from '../../cluster/groups/failback-window.ts';
import { noteLeaving } from '../../cluster/groups/group.ts';
import { beginLive } from '../../hyperv/live-migration.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { busyWith, checkLive } from '../../checks/live-checks.ts';
import { passes, placeVm } from '../placement/targets.ts';
import { whyNotTo, whyStays } from '../../checks/reasons.ts';
import { endJob } from '../../vmm/job.ts';
import { checkIn, clusterOfEvent, whenDue } from './checks.ts';
import { isAtLimit, liveLimit, unreservedMB } from '../../checks/in-flight.ts';

/** The retry interval and timeout for a migration that is blocked by anything but the limit. Both are our choice. */
const CHECK_EVERY_MS = 10 * SECOND;
const TIMEOUT_MS = 15 * MINUTE;

type Request = { to: HostId | null; job: JobId | null; cause: CauseId };

/** Queues a live migration, replacing any earlier request for the same virtual machine. */
export const queueLiveMigration = (ctx: Ctx, vm: VmId, { to, job, cause }: Request): void => {
  const machine = ctx.edit('vms', vm);
  const number = ctx.newNumber('queuedMove');
  machine.queued = {
    number,
    from: machine.lastHost,
    to,
    job,
    because: cause,
    isTold: false,
    blockedAt: null,
  };
  checkIn(ctx, clusterOfEvent(ctx.world, { vm })!, 'queue', 0, cause);
};

const change = (ctx: Ctx, vm: VmId, fields: Partial<QueuedMove>): void => {
  const machine = ctx.edit('vms', vm);
  machine.queued = { ...machine.queued!, ...fields };
};

/** Removes a request from the queue, and notifies a leaving node that may have been waiting for it. */
const dequeue = (ctx: Ctx, vm: VmId): void => {
  const { queued, group } = ctx.world.vms[vm];
  ctx.edit('vms', vm).queued = undefined;
  if (group !== null) noteLeaving(ctx, ctx.world.hosts[queued!.from]?.node ?? null);
};

/** Drops a request without migrating. A failback then waits for the next opening of its window. */
const drop = (ctx: Ctx, vm: VmId): void => {
  dequeue(ctx, vm);
  const { group } = ctx.world.vms[vm];
  if (group !== null) awaitWindow(ctx, ctx.world.groups[group], ctx.cause);
};

/** The step of a virtual machine in the job that drains its node, if it is that job's request. */
const stepOf = (ctx: Ctx, vm: VmId, { from, job }: QueuedMove) => {
  const evacuation = ctx.world.hosts[from]?.evacuation;
  if (!evacuation || evacuation.job !== job) return undefined;
  return ctx.edit('jobs', job).steps[evacuation.machines.findIndex((one) => one.vm === vm)];
};

const isLiveMigrateJob = (world: ReadWorld, job: JobId | null): job is JobId =>
  job !== null && world.jobs[job].kind === 'liveMigrate';

const giveUp = (ctx: Ctx, vm: VmId, move: QueuedMove, reason: string): void => {
  const { from, to, job, because: cause } = move;
  drop(ctx, vm);
  const eventId =
    to === null
      ? ctx.emit('vmStaysOnHost', { vm, host: from }, { data: { reason }, cause })
      : ctx.emit('liveMigrationNotStarted', { vm, host: to }, { data: { reason }, cause });
  if (isLiveMigrateJob(ctx.world, job)) return endJob(ctx, ctx.edit('jobs', job), 'failed', eventId);
  const step = stepOf(ctx, vm, move);
  if (step === undefined) return;
  Object.assign(step, { state: 'failed', since: step.since ?? ctx.world.now, endedAt: ctx.world.now });
  ctx.after(0, 'vmm.evacuationGoesOn', { host: from }, { class: PRIORITY.action, cause: eventId });
};

const begin = (ctx: Ctx, vm: VmId, move: QueuedMove, to: HostId): void => {
  dequeue(ctx, vm);
  const step = stepOf(ctx, vm, move);
  if (step?.state === 'waiting') Object.assign(step, { state: 'running', since: ctx.world.now });
  const migration = beginLive(ctx, vm, to, move.job, move.because);
  if (isLiveMigrateJob(ctx.world, move.job)) ctx.edit('jobs', move.job).migration = migration;
};

const waitForTurn = (ctx: Ctx, vm: VmId, move: QueuedMove, host: HostId): void => {
  if (move.isTold && move.blockedAt === null) return;
  const data = { most: liveLimit(ctx.world, host) };
  if (!move.isTold) ctx.emit('liveMigrationQueued', { vm, host }, { data, cause: move.because });
  change(ctx, vm, { isTold: true, blockedAt: null });
};

const waitForOthers = (ctx: Ctx, vm: VmId, move: QueuedMove): void => {
  if (move.blockedAt === null) change(ctx, vm, { blockedAt: ctx.world.now });
  else if (ctx.world.now - move.blockedAt >= TIMEOUT_MS)
    giveUp(ctx, vm, move, 'other operations did not finish in time');
};

const toNamedNode = (ctx: Ctx, vm: VmId, move: QueuedMove, to: HostId): void => {
  const { world } = ctx;
  const refusal = checkLive(world, vm, to);
  if (passes(refusal)) return waitForOthers(ctx, vm, move);
  if (refusal !== null)
    return giveUp(ctx, vm, move, refusal.field === 'vm' ? whyStays(refusal) : whyNotTo(world, to, refusal));
  const busy = busyWith(world, vm, to);
  return busy === null ? begin(ctx, vm, move, to) : waitForTurn(ctx, vm, move, busy);
};

const toBestNode = (ctx: Ctx, vm: VmId, move: QueuedMove): void => {
  const { world } = ctx;
  const place = placeVm(world, vm, true, (host) => unreservedMB(world, host));
  if ('to' in place) return begin(ctx, vm, move, place.to);
  if ('why' in place) return giveUp(ctx, vm, move, place.why);
  const { nodes } = world.clusters[world.hosts[move.from].cluster!];
  const busy = nodes.map((node) => world.nodes[node].host).find((host) => isAtLimit(world, host));
  return busy === undefined ? waitForOthers(ctx, vm, move) : waitForTurn(ctx, vm, move, busy);
};

const tryOne = (ctx: Ctx, vm: VmId, full: Set<HostId>): void => {
  const { world } = ctx;
  const { queued, group, phase } = world.vms[vm];
  const move = queued!;
  const { from, to, job } = move;
  const isGone = to !== null && !Object.hasOwn(world.hosts, to);
  if (job !== null && world.jobs[job]?.state !== 'running') return drop(ctx, vm);
  if (group === null || vmHost(phase) !== from || isGone)
    return isLiveMigrateJob(world, job)
      ? giveUp(ctx, vm, isGone ? { ...move, to: null } : move, 'it stopped, or its node or target is gone')
      : drop(ctx, vm);
  if (full.has(from) || isAtLimit(world, from)) {
    full.add(from);
    return waitForTurn(ctx, vm, move, from);
  }
  return to === null ? toBestNode(ctx, vm, move) : toNamedNode(ctx, vm, move, to);
};

const queuedMachines = indexBy('vms', ({ queued }) => queued !== undefined);

/**
 * Returns a cluster's queued virtual machines in request order. Those whose host was evicted are handled by whichever
 * cluster checks next.
 */
export const queuedIn = (world: ReadWorld, cluster: ClusterId): VmId[] =>
  queuedMachines
    .records(world)
    .filter(({ queued }) => (world.hosts[queued!.from]?.cluster ?? cluster) === cluster)
    .toSorted((a, b) => a.queued!.number - b.queued!.number)
    .map(({ id }) => id);

export const continueQueue = whenDue('queue', (ctx, cluster) => {
  const all = queuedIn(ctx.world, cluster);
  const full = new Set<HostId>();
  for (const vm of all) tryOne(ctx, vm, full);
  if (all.some((vm) => ctx.world.vms[vm].queued)) checkIn(ctx, cluster, 'queue', CHECK_EVERY_MS);
});

/** Rule: a live migration or a job has ended. Only clusters with a queue have a pending queue check. */
export const migrationEnded: Rule = (ctx) => {
  for (const { id, roleChecks } of allOf(ctx.world.clusters))
    if (roleChecks?.queue !== undefined) checkIn(ctx, id, 'queue', 0);
};
