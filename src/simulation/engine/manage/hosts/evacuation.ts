/**
 * Evacuates a host: virtual machines migrate one after another, then those to be saved are saved in parallel. If one
 * cannot leave, nothing is saved and the job fails; those that have left stay away. Used for maintenance mode (VMM 2008
 * R2), and to empty a paused node as an administrator would by hand.
 */
import type { CauseId, HostId, JobId, VmId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { DepartureChoice } from '../../../domain/hosts/maintenance.ts';
import type { Evacuation, VmDeparture } from '../../../domain/records/hardware.ts';
import type { Job, JobStep } from '../../../domain/records/management.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { isActiveNode, vmsOf } from '../../cluster/resources/resource.ts';
import { beginLive } from '../../hyperv/live-migration.ts';
import { beginMigration } from '../../hyperv/quick-migration.ts';
import { startSave } from '../../hyperv/saved-state.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { byPriority, canDrain, drainVm, leavesQuickly, noteQuickDrain } from '../roles/drain.ts';
import { endJob } from '../../vmm/job.ts';
import type { CheckResult } from '../../checks/command-rule.ts';
import { passes, placeByFreeMemory, placeVm, hasRefused } from '../placement/targets.ts';
import { updateMaintenancePause } from './maintenance-pause.ts';
import { whyStays } from '../../checks/reasons.ts';
import { checkRunning, checkVmCommand } from '../../checks/vm-checks.ts';
import { dropRestarts, stopAsRequested } from '../machines/stop.ts';
import { drainRest, giveUpRoles } from '../roles/drain-rest.ts';
import { hasQuickMoveType } from '../../../domain/roles/settings.ts';
import { checkLiveCapable } from '../../checks/live-checks.ts';

/** A blocked virtual machine is checked again at this interval, until `TIMEOUT_MS` has passed. */
const POLL_MS = 10 * SECOND;
const TIMEOUT_MS = 15 * MINUTE;

const isOn = (world: ReadWorld, vm: VmId, host: HostId): boolean => vmHost(world.vms[vm].phase) === host;

/** A paused machine can't be migrated live; maintenance mode saves it. */
const howToLeave = (world: ReadWorld, vm: VmId, choice: DepartureChoice): VmDeparture['how'] => {
  const { group, phase } = world.vms[vm];
  if (choice === 'save' || group === null) return 'save';
  if (choice === 'migrate') {
    if (phase.kind === 'paused') return 'save';
    return hasQuickMoveType(world.groups[group]) ? 'quick' : 'live';
  }
  if (leavesQuickly(world, vm)) return 'quick';
  const isLive = can(world.clusters[world.groups[group].cluster].os, 'liveMigration');
  return isLive && phase.kind !== 'paused' && vmsOf(world, group).length === 1 ? 'live' : 'quick';
};

/**
 * Lists the virtual machines on the host or migrating to it, migrations first. On a paused node, those that no cluster
 * can move are left to the administrator.
 */
export const leavingOf = (world: ReadWorld, host: HostId, choice: DepartureChoice): VmDeparture[] => {
  const arriving = Object.values(world.migrations).filter(
    ({ to, endedAt }) => to === host && endedAt === null,
  );
  const there = new Set([...world.hosts[host].vms, ...arriving.map(({ vm }) => vm)]);
  const all = byPriority(world, [...there]).map((vm): VmDeparture => ({
    vm,
    how: howToLeave(world, vm, choice),
  }));
  const moved = all.filter(({ how }) => how !== 'save');
  return choice === 'move' ? moved : [...moved, ...all.filter(({ how }) => how === 'save')];
};

const stepOf = (name: string): JobStep => ({ name, state: 'waiting', since: null, endedAt: null });

const STEPS: Record<VmDeparture['how'], string> = {
  live: 'Live migrate',
  quick: 'Quick migrate',
  save: 'Save the state of',
};

/** Starts an evacuation. The job gets one step per virtual machine, ahead of the step that it was created with. */
export const beginEvacuation = (
  ctx: Ctx,
  id: HostId,
  choice: DepartureChoice,
  job: JobId,
  cause: CauseId,
): void => {
  const machines = leavingOf(ctx.world, id, choice);
  const lines = machines.map(({ vm, how }) => stepOf(`${STEPS[how]} ${ctx.world.vms[vm].name}`));
  const edited = ctx.edit('jobs', job);
  const drains = choice === 'move' && canDrain(ctx.world, id);
  edited.steps = [...lines, stepOf(drains ? 'Move the remaining roles' : edited.steps[0].name)];
  ctx.edit('hosts', id).evacuation = { job, machines, lookAt: null };
  ctx.after(0, 'vmm.evacuationGoesOn', { host: id }, { class: PRIORITY.action, cause });
};

/** One virtual machine's departure, with its job step. */
type Part = { host: HostId; vm: VmId; how: VmDeparture['how']; step: JobStep };

const isOpen = ({ step }: Part): boolean => step.state === 'waiting' || step.state === 'running';

const run = (ctx: Ctx, { step }: Part): void => {
  if (step.state === 'running') return;
  step.state = 'running';
  step.since = ctx.world.now;
};

const end = (ctx: Ctx, { step }: Part, state: 'completed' | 'failed' | 'canceled'): void => {
  step.since ??= ctx.world.now;
  step.state = state;
  step.endedAt = ctx.world.now;
};

/**
 * Resets the step of a virtual machine that runs on the host again, such as after an abandoned site failover that had
 * saved it.
 */
const reopen = ({ step }: Part): void => {
  Object.assign(step, stepOf(step.name));
};

const stay = (ctx: Ctx, part: Part, reason: string): void => {
  end(ctx, part, 'failed');
  ctx.emit('vmStaysOnHost', { vm: part.vm, host: part.host }, { data: { reason } });
};

/** Keeps the step waiting and returns true, or fails it after the timeout. */
const wait = (ctx: Ctx, part: Part, reason: string): boolean => {
  run(ctx, part);
  if (ctx.world.now - part.step.since! < TIMEOUT_MS) return true;
  stay(ctx, part, reason);
  return false;
};

/** From 2012 R2 on, all live migrations are queued at once. True while one of them is queued or in progress. */
const drainLive = (ctx: Ctx, parts: readonly Part[], job: JobId): boolean => {
  const live = parts.filter((part) => isOpen(part) && part.how === 'live');
  for (const { vm, host } of live) {
    const { queued, migration } = ctx.world.vms[vm];
    if (!(queued?.job ?? migration) && isOn(ctx.world, vm, host))
      drainVm(ctx, vm, job, ctx.world.jobs[job].because);
  }
  return live.length > 0;
};

/** Starts the next migration. Returns true while one is running or being waited for. */
const migrateNext = (ctx: Ctx, parts: readonly Part[], job: JobId): boolean => {
  if (parts.some((part) => isOpen(part) && movesFor(ctx.world, part.vm, job))) return true;
  for (const part of parts.filter(isOpen)) {
    const { vm, how, host } = part;
    const choose = ctx.world.hosts[host].evacuation?.byFreeMemory ? placeByFreeMemory : placeVm;
    const place = choose(ctx.world, vm, how === 'live');
    if ('to' in place) {
      run(ctx, part);
      if (how === 'quick') noteQuickDrain(ctx, vm);
      (how === 'live' ? beginLive : beginMigration)(ctx, vm, place.to, job, ctx.cause);
      return true;
    }
    if ('why' in place) stay(ctx, part, place.why);
    else if (wait(ctx, part, 'other migrations or operations did not finish in time')) return true;
  }
  return false;
};

const movesFor = (world: ReadWorld, vm: VmId, job: JobId): boolean => {
  const { migration } = world.vms[vm];
  return migration !== null && world.migrations[migration].job === job;
};

const checkCanSave = (world: ReadWorld, vm: VmId): CheckResult =>
  checkVmCommand(world, vm, () => checkRunning(world, vm, true));

/**
 * Saves the remaining virtual machines in parallel; they share the host's link. Returns true until all steps have
 * ended.
 */
const saveRest = (ctx: Ctx, parts: readonly Part[]): boolean => {
  for (const part of parts.filter(isOpen)) {
    const { vm, host } = part;
    const refusal = checkCanSave(ctx.world, vm);
    if (refusal === null) {
      run(ctx, part);
      const eventId = ctx.emit('vmSavedForMaintenance', { vm, host });
      dropRestarts(ctx, vm);
      stopAsRequested(ctx, vm, eventId, startSave);
    } else if (passes(refusal))
      wait(ctx, part, 'another operation on the virtual machine did not finish in time');
    else stay(ctx, part, whyStays(refusal));
  }
  return parts.some(isOpen);
};

const partsOf = (host: HostId, machines: readonly VmDeparture[], job: Job): Part[] =>
  machines.map(({ vm, how }, i) => ({ host, vm, how, step: job.steps[i] }));

/** Rule: a virtual machine has left the host or stopped there, the node was resumed, or a poll is due. */
export const continueEvacuation: Rule = (ctx, { vm, node, host }) => {
  if (vm !== undefined) return advance(ctx, ctx.world.vms[vm].lastHost);
  advance(ctx, node === undefined ? host! : ctx.world.nodes[node].host);
};

/** Rule: a migration of the evacuation has completed or failed. */
export const evacuationMoves: Rule<'migration'> = (ctx, ids) => {
  const { vm: moved, from, to, job: id, phase, live } = ctx.world.migrations[ids.migration];
  const { evacuation } = ctx.world.hosts[from];
  if (evacuation?.job !== id) return;
  const part = partsOf(from, evacuation.machines, ctx.edit('jobs', id)).find(({ vm }) => vm === ids.vm);
  // If the target died during a live migration, or refused it, the virtual machine keeps running and tries another node.
  const lost =
    live !== null && (!isActiveNode(ctx.world, ctx.world.hosts[to].node) || hasRefused(ctx.world, moved, to));
  if (phase.kind === 'failed' && !lost && part && isOpen(part)) end(ctx, part, 'failed');
  advance(ctx, from);
};

const advance = (ctx: Ctx, host: HostId): void => {
  const { evacuation, power } = ctx.world.hosts[host];
  // If the host has lost power, the job is ended elsewhere.
  if (evacuation === null || power.kind !== 'on') return;
  const { job: id, machines } = evacuation;
  const job = ctx.edit('jobs', id);
  if (job.state !== 'running') return;
  if (job.kind === 'evacuateNode' && !isPaused(ctx.world, host))
    return giveUp(ctx, host, job, `the node was ${ctx.world.hosts[host].node ? 'resumed' : 'evicted'}`);
  const parts = partsOf(host, machines, job);
  for (const part of parts)
    if (isOpen(part) && hasLeft(ctx.world, part))
      end(ctx, part, isDone(ctx.world, part, job) ? 'completed' : 'canceled');
    else if (!isOpen(part) && part.step.state !== 'failed' && isOn(ctx.world, part.vm, host)) reopen(part);
  const [moved, rest] = [
    parts.filter(({ how }) => how !== 'save'),
    parts.filter(({ how }) => how === 'save'),
  ];
  const stays = () => parts.filter(({ step }) => step.state === 'failed');
  const isDraining = canDrain(ctx.world, host) && drainLive(ctx, moved, id);
  if (isDraining || migrateNext(ctx, moved, id)) return schedulePoll(ctx, host);
  if (stays().length === 0 && saveRest(ctx, rest)) return schedulePoll(ctx, host);
  const drains = job.kind === 'evacuateNode' && canDrain(ctx.world, host);
  if (drains && awaitsRest(ctx, host, job)) return schedulePoll(ctx, host, SECOND);
  const names = drains ? giveUpRoles(ctx, host, ctx.cause) : namesOfStaying(ctx.world, stays());
  if (names.length > 0)
    return giveUp(
      ctx,
      host,
      job,
      `${listed(names, Infinity)} could not be moved${hintFor(ctx.world, stays())}`,
    );
  completeEvacuation(ctx, host, job);
};

/** Names the virtual machines that stayed. After a failed migration, the cluster may have started one on a third node. */
const namesOfStaying = (world: ReadWorld, failed: readonly Part[]): string[] => {
  const here = failed.filter(({ vm, host }) => (vmHost(world.vms[vm].phase) ?? host) === host);
  return (here.length > 0 ? here : failed).map(({ vm }) => world.vms[vm].name);
};

/** Returns the hint in the job's failure text for the first virtual machine that stays because it cannot move live. */
const hintFor = (world: ReadWorld, stayed: readonly Part[]): string => {
  for (const { vm, how } of stayed) {
    const refusal = how === 'live' ? checkLiveCapable(world, vm) : null;
    if (refusal) return `; ${world.vms[vm].name} stays because ${whyStays(refusal)}`;
  }
  return '';
};

/** Runs the last step of a drain, which moves the remaining roles. Returns true while it must be waited for. */
const awaitsRest = (ctx: Ctx, host: HostId, { steps, because }: Job): boolean => {
  const last = steps.at(-1)!;
  if (ctx.world.now - (last.since ?? ctx.world.now) >= TIMEOUT_MS || !drainRest(ctx, host, because))
    return false;
  last.state = 'running';
  last.since ??= ctx.world.now;
  return true;
};

const isPaused = (world: ReadWorld, host: HostId): boolean => {
  const { node } = world.hosts[host];
  return node !== null && world.nodes[node].paused;
};

/**
 * A quick migration takes the virtual machine off the host before it arrives elsewhere, so the migration must have
 * ended too.
 */
const hasLeft = (world: ReadWorld, { vm, host }: Part): boolean =>
  !isOn(world, vm, host) && world.vms[vm].migration === null;

/** A machine whose restore has failed is saved, too, but by an earlier action. */
const isSavedSince = ({ phase }: ReadWorld['vms'][string], since: SimMs): boolean =>
  phase.kind === 'saved' && phase.since >= since;

/** Whether the virtual machine left as its step says. If it left otherwise, as by a failover, the step is canceled. */
const isDone = (world: ReadWorld, { vm, host, how }: Part, { startedAt }: Job): boolean =>
  how === 'save'
    ? isSavedSince(world.vms[vm], startedAt)
    : Object.values(world.migrations).some(
        (one) =>
          one.vm === vm && one.from === host && one.phase.kind === 'completed' && one.endedAt! >= startedAt,
      );

const completeEvacuation = (ctx: Ctx, host: HostId, job: Job): void => {
  const last = job.steps.at(-1)!;
  last.state = 'completed';
  last.since ??= ctx.world.now;
  last.endedAt = ctx.world.now;
  const edited = ctx.edit('hosts', host);
  edited.evacuation = null;
  if (job.kind === 'startMaintenanceMode') edited.maintenance = { since: ctx.world.now, starting: false };
  const eventName = job.kind === 'startMaintenanceMode' ? 'maintenanceModeStarted' : 'nodeEvacuated';
  const eventId = ctx.emit(eventName, { host });
  endJob(ctx, job, 'completed', eventId);
  if (job.kind === 'startMaintenanceMode') updateMaintenancePause(ctx, host, eventId);
};

/** Schedules a poll, unless one is already due within `ms`. */
const schedulePoll = (ctx: Ctx, host: HostId, ms = POLL_MS): void => {
  const evacuation = ctx.edit('hosts', host).evacuation as Evacuation;
  const dueMs = (evacuation.lookAt ?? 0) - ctx.world.now;
  if (dueMs > 0 && dueMs <= ms) return;
  evacuation.lookAt = ctx.world.now + ms;
  ctx.after(ms, 'vmm.evacuationGoesOn', { host }, { class: PRIORITY.action });
};

const giveUp = (ctx: Ctx, host: HostId, job: Job, reason: string): void => {
  const eventName = job.kind === 'startMaintenanceMode' ? 'maintenanceModeNotStarted' : 'nodeNotEvacuated';
  endJob(ctx, job, 'failed', ctx.emit(eventName, { host }, { data: { reason } }));
};

/** Rule: the evacuation's job has failed or was canceled. A host that was entering maintenance mode returns to service. */
export const evacuationEnds: Rule = (ctx, ids) => {
  const host = ctx.world.jobs[ids.job!]?.host ?? null;
  if (host === null || ctx.world.hosts[host].evacuation?.job !== ids.job) return;
  const edited = ctx.edit('hosts', host);
  edited.evacuation = null;
  if (edited.maintenance?.starting) edited.maintenance = null;
};
