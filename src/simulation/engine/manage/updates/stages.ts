/**
 * The stages of a rolling update. The manager polls the cluster every few seconds, as a script would, instead of
 * subscribing to events: the same checks then handle every fault, and cost nothing while no update runs.
 */
import type { ClusterId, HostId, JobId, VmId } from '../../../domain/ids.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { READ_LOG_SECONDS, STAGE_TIMEOUT_MINUTES } from '../../../domain/hosts/rolling-stages.ts';
import type { UpdateStage } from '../../../domain/hosts/updates.ts';
import { isActive, vmHost } from '../../../domain/machines/vm-status.ts';
import { powerUp } from '../../hyperv/boot.ts';
import { beginShutdown } from '../../hyperv/host-shutdown.ts';
import { startShutdown } from '../../hyperv/power.ts';
import { canWork } from '../../hyperv/vm-files.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { awaitReturn, isDraining, isFailingBack, isOverdue, isPreferred } from './cluster-aware.ts';
import {
  beginUpdateMove,
  cannotMove,
  domainControllerBlocker,
  runsDomainController,
  isOnItsWay,
  leaversOf,
  meetsRival,
  targetAt,
  drainTargetOf,
} from './moves.ts';
import {
  awaitingFailover,
  hostsOf,
  isPaused,
  whyNeeded,
  whyNotOn,
  whyNotWhole,
  whyNotWorking,
  type UpdateObstacle,
} from './readiness.ts';
import {
  beginInstalling,
  edit,
  endRun,
  endStep,
  endTurn,
  enterStage,
  EVICTED,
  isNodeOf,
  preferredTargets,
  releaseCurrentNode,
  skipsLostNode,
  stop,
  turnOf,
  type ReadUpdateRun,
  type UpdateRunContext,
  drains,
} from './run.ts';
import { listed } from '../../../domain/text/listed.ts';
import { drainRest, giveUpRoles } from '../roles/drain-rest.ts';
import { whyUnhealthy } from '../pools/health.ts';
import { byPriority, noteQuickDrain } from '../roles/drain.ts';
import { beginSetup } from '../upgrades/upgrade-host.ts';

// All of these durations are our own estimates.
const CHECK_EVERY_MS = 5 * SECOND;
const TIMEOUT_MS = STAGE_TIMEOUT_MINUTES * MINUTE;
const READ_LOG_MS = READ_LOG_SECONDS * SECOND;
const installMs = (count: number): number => (count === 0 ? 0 : (5 + 2 * count) * MINUTE);

const elapsed = ({ ctx, run }: UpdateRunContext): number => ctx.world.now - run.since;

const waitOrStop = (it: UpdateRunContext, why: string): void => {
  if (elapsed(it) >= TIMEOUT_MS) stop(it, { why });
};

const move = (it: UpdateRunContext, vm: VmId, to: HostId): void => {
  const { ctx } = it;
  const from = ctx.world.vms[vm].lastHost;
  if (!beginUpdateMove(ctx, { vm, to }, it.run))
    return waitOrStop(it, `${ctx.world.vms[vm].name} cannot move`);
  noteQuickDrain(ctx, vm);
  const run = edit(it);
  run.moving = { vm, from };
  run.since = ctx.world.now;
  if (!run.homes.some((home) => home.vm === vm)) run.homes.push({ vm, host: from });
};

/** Whether the last move has finished successfully. Stops the run if it failed. */
const hasArrived = (it: UpdateRunContext): boolean => {
  const { world } = it.ctx;
  if (it.run.moving === null) return true;
  const { vm, from } = it.run.moving;
  if (Object.hasOwn(world.vms, vm)) {
    const { name, phase, migration, lastFact } = world.vms[vm];
    if (isOnItsWay(world, vm)) {
      if (migration === null && elapsed(it) >= TIMEOUT_MS)
        stop(it, { why: `${name} did not start after its move`, cause: lastFact });
      return false;
    }
    if (vmHost(phase) === from) {
      stop(it, { why: `the move of ${name} failed` });
      return false;
    }
  }
  Object.assign(edit(it), { moving: null, since: world.now });
  return true;
};

/** Whether a group is on its way to or from the node, or a live migration to it has begun. */
const isInTransit = (world: ReadWorld, id: HostId): boolean => {
  const { node, cluster, shells } = world.hosts[id];
  const groups = world.clusters[cluster!].groups.map((group) => world.groups[group]);
  return shells.length > 0 || groups.some(({ owner, work }) => owner === node && work.kind !== 'none');
};

/** Drains the roles that have nothing to migrate. Returns true while waiting for them. */
const awaitsRest = (it: UpdateRunContext): boolean =>
  elapsed(it) < TIMEOUT_MS && drainRest(it.ctx, turnOf(it.run).host, it.run.because);

/** Whether the roles that remain after the virtual machines have left too. The run stops if they cannot. */
const isDrained = (it: UpdateRunContext): boolean => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  if (awaitsRest(it)) return false;
  const names = giveUpRoles(ctx, host, run.because, run.upgrade !== undefined);
  if (names.length > 0) stop(it, { why: `${listed(names)} could not be moved` });
  return names.length === 0;
};

/** A drain goes by priority, and leaves the choice of the target to the cluster (R-1383). */
const nextLeaverOf = ({ ctx: { world }, run }: UpdateRunContext): VmId | undefined => {
  const { host } = turnOf(run);
  return drains(run)
    ? byPriority(world, world.hosts[host].vms).find((vm) => world.vms[vm].group !== null)
    : leaversOf(world, host).at(0);
};

const empty = (it: UpdateRunContext): void => {
  if (!hasArrived(it)) return;
  if (drains(it.run) && isDraining(it)) return enterStage(it, 'emptying');
  const { world } = it.ctx;
  const { host } = turnOf(it.run);
  const vm = nextLeaverOf(it);
  if (vm === undefined) {
    if (drains(it.run) && !isDrained(it)) return;
    if (isInTransit(world, host)) return waitOrStop(it, `${world.hosts[host].name} did not become empty`);
    endStep(it);
    return beginInstalling(it);
  }
  const preferred = drains(it.run) ? [] : preferredTargets(hostsOf(world, it.cluster), it.run);
  const target = drainTargetOf(world, vm, preferred);
  if ('to' in target) return move(it, vm, target.to);
  const why = cannotMove(world, vm, target);
  if (target.passes) return waitOrStop(it, why);
  if (drains(it.run) && awaitsRest(it)) return;
  if (drains(it.run)) giveUpRoles(it.ctx, host, it.run.because);
  stop(it, { why });
};

const noteInstalled = ({ ctx, run }: UpdateRunContext): void => {
  const { host } = turnOf(run);
  ctx.edit('hosts', host).updateLevel = run.level;
  ctx.emit('updatesInstalled', { host }, { cause: run.because });
};

const restart = (it: UpdateRunContext): void => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  const { vms, name } = ctx.world.hosts[host];
  if (leaversOf(ctx.world, host).length > 0) return stop(it, { why: `${name} is no longer empty` });
  // Until the roles of a lost node run again, it is not known whether they need this one.
  const awaited = awaitingFailover(ctx.world, it.cluster, host).at(0);
  if (awaited) return waitOrStop(it, `${awaited.name} did not fail over`);
  const blocker = domainControllerBlocker(ctx.world, vms);
  if (blocker !== null) return blocker.passes ? waitOrStop(it, blocker.why) : stop(it, blocker);
  endStep(it);
  edit(it).stopped = vms.filter((vm) => ctx.world.vms[vm].phase.kind !== 'stopping');
  for (const vm of run.stopped) if (runsDomainController(ctx.world, vm)) startShutdown(ctx, vm, run.because);
  if (run.upgrade) beginSetup(ctx, host, { ...run.upgrade, updateLevel: run.level }, run.because);
  else beginShutdown(ctx, host, true, run.because);
  enterStage(it, 'restarting');
  if (run.cau) Object.assign(edit(it).cau!, { since: ctx.world.now, isRetried: false });
};

const install = (it: UpdateRunContext): void => {
  const { count, restarts } = turnOf(it.run);
  if (elapsed(it) < installMs(count)) return;
  if (restarts) return restart(it);
  noteInstalled(it);
  endTurn(it);
};

/** Cluster-Aware Updating retries; any other run stops. */
const restartFails = (it: UpdateRunContext, obstacle: UpdateObstacle): void =>
  it.run.cau ? enterStage(it, 'retrying') : stop(it, obstacle);

/**
 * Starts the nonclustered virtual machines that the restart stopped. This happens before the node joins, because one
 * may be the domain controller that it needs. Those on a shared volume wait, because only a member reaches it.
 */
const startStopped = (it: UpdateRunContext): void => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  const waiting = run.stopped.filter((vm) => {
    const machine = ctx.world.vms[vm] ?? null;
    return machine?.group === null && machine.lastHost === host && !isActive(machine.phase);
  });
  const ready = waiting.filter((vm) => canWork(ctx.world, vm, host));
  for (const vm of ready) powerUp(ctx, vm, host, run.because);
  edit(it).stopped = waiting.filter((vm) => !ready.includes(vm));
};

const retryRestart = (it: UpdateRunContext): void => {
  const { power, goingDown } = it.ctx.world.hosts[turnOf(it.run).host];
  if (power.kind === 'on' && goingDown === null && it.run.stopped.length > 0) startStopped(it);
  awaitReturn(it);
};

/** The updates count once the host has booted after a clean shutdown; otherwise Windows rolls them back. */
const awaitBoot = (it: UpdateRunContext): void => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  const { power, timer, name, os, upgrade } = ctx.world.hosts[host];
  if (run.upgrade && !upgrade && os !== run.upgrade.os)
    return stop(it, { ...whyNotOn(ctx.world, host), why: `Setup on ${name} was interrupted` });
  if (power.kind === 'off' ? timer === null : power.kind === 'booting' && power.after !== 'shutdown')
    return restartFails(it, { ...whyNotOn(ctx.world, host), why: `the restart of ${name} failed` });
  if (power.kind !== 'on' || power.since <= run.since) return;
  if (!run.upgrade) noteInstalled(it);
  startStopped(it);
  enterStage(it, 'joining');
};

const awaitJoin = (it: UpdateRunContext): void => {
  const { world } = it.ctx;
  const { host } = turnOf(it.run);
  const off = whyNotOn(world, host);
  if (off !== null) return restartFails(it, off);
  if (whyNotWorking(world, host) !== null)
    return waitOrStop(it, `${world.hosts[host].name} did not rejoin the cluster after its restart`);
  endStep(it);
  enterStage(it, 'checking');
};

/** Resumes the node after the time for reading its log, or immediately if the cluster has lost another node meanwhile. */
const check = (it: UpdateRunContext): void => {
  const { world } = it.ctx;
  const { host } = turnOf(it.run);
  if (skipsLostNode(it)) return;
  const obstacle = whyNotWorking(world, host);
  if (obstacle !== null) return stop(it, obstacle);
  if (it.run.stopped.length > 0) startStopped(it);
  if (elapsed(it) < READ_LOG_MS && whyNotWhole(world, it.cluster, host) === null) return;
  releaseCurrentNode(it, it.run.because);
  if (drains(it.run) && (isFailingBack(it) || isPreferred(it))) enterStage(it, 'failingBack');
  else endTurnWhenRepaired(it);
};

/** R-1512. The pool has not yet reacted to the node being resumed, so it is checked again at the next poll. */
const endTurnWhenRepaired = (it: UpdateRunContext): void =>
  whyUnhealthy(it.ctx.world, it.cluster) === null ? endTurn(it) : enterStage(it, 'repairing');

const awaitRepair = (it: UpdateRunContext): void => {
  const unhealthy = whyUnhealthy(it.ctx.world, it.cluster);
  if (unhealthy === null) endTurn(it);
  else if (!unhealthy.isRepairing) stop(it, unhealthy);
};

const failBack = (it: UpdateRunContext): void => {
  if (!isFailingBack(it)) endTurnWhenRepaired(it);
};

const inTime =
  (runStage: (it: UpdateRunContext) => void) =>
  (it: UpdateRunContext): void => {
    if (it.run.cau && isOverdue(it)) enterStage(it, 'retrying');
    else runStage(it);
  };

/** The virtual machines that should move back, and still run on another node of the cluster. */
const awayFromHome = (it: UpdateRunContext): ReadUpdateRun['homes'] => {
  const { vms } = it.ctx.world;
  const { homes, afterward, nodes } = it.run;
  const last = nodes.findLast(({ restarts }) => restarts)!.host;
  return homes.filter(({ vm, host }) => {
    if ((afterward === 'spread' && host !== last) || !Object.hasOwn(vms, vm)) return false;
    const { group, phase, lastHost } = vms[vm];
    return (
      group !== null && isActive(phase) && lastHost !== host && isNodeOf(it, lastHost) && isNodeOf(it, host)
    );
  });
};

/**
 * Moves virtual machines back to their original hosts. One that cannot move stays where it is; the update still
 * succeeds.
 */
const moveBack = (it: UpdateRunContext): void => {
  if (!hasArrived(it)) return;
  const { ctx } = it;
  const away = awayFromHome(it).map(({ vm, host }) => ({ vm, target: targetAt(ctx.world, vm, host) }));
  const ready = away.flatMap(({ vm, target }) => ('to' in target ? { vm, to: target.to } : []));
  const next = ready.find(({ vm, to }) => !meetsRival(ctx.world, vm, to)) ?? ready.at(0);
  if (next !== undefined) return move(it, next.vm, next.to);
  const held = away.flatMap(({ vm, target }) => ('why' in target ? { vm, ...target } : []));
  if (held.some(({ passes }) => passes) && elapsed(it) < TIMEOUT_MS) return;
  for (const { vm, why } of held)
    ctx.emit('vmStaysOnHost', { vm, host: ctx.world.vms[vm].lastHost }, { data: { reason: why } });
  endStep(it);
  endRun(it);
};

/**
 * Wraps a stage so that the run stops and resumes its node as soon as the cluster loses another one, because a paused
 * node takes over nothing.
 */
const whileWhole =
  (runStage: (it: UpdateRunContext) => void) =>
  (it: UpdateRunContext): void => {
    const { world } = it.ctx;
    const { host, restarts } = turnOf(it.run);
    const holdsNode = restarts && it.run.stage !== 'returning';
    if (skipsLostNode(it)) return;
    const obstacle =
      whyNotWhole(world, it.cluster, holdsNode ? host : null) ??
      (holdsNode ? whyNeeded(world, it.cluster, host) : null);
    if (obstacle !== null) return stop(it, obstacle);
    if (holdsNode && !isPaused(world, host))
      return stop(it, { why: `${world.hosts[host].name} was resumed` });
    runStage(it);
  };

const STAGES: Record<UpdateStage, (it: UpdateRunContext) => void> = {
  emptying: whileWhole(empty),
  installing: whileWhole(install),
  restarting: inTime(awaitBoot),
  joining: inTime(awaitJoin),
  retrying: retryRestart,
  checking: check,
  failingBack: failBack,
  repairing: awaitRepair,
  returning: whileWhole(moveBack),
};

/** While Setup runs, the job can only wait. It then polls less often, which keeps a rehearsal short. */
const untilNextCheck = ({ clusters, hosts, now }: ReadWorld, cluster: ClusterId): number => {
  const run = clusters[cluster].updateRun;
  const host = run?.upgrade && hosts[turnOf(run).host];
  const isInSetup = host?.upgrade && host.power.kind === 'booting' && host.power.until > now + MINUTE;
  return isInSetup ? MINUTE : CHECK_EVERY_MS;
};

export const scheduleStageCheck = (ctx: Ctx, cluster: ClusterId, job: JobId, cause = ctx.cause): void =>
  ctx.after(
    untilNextCheck(ctx.world, cluster),
    'vmm.updateGoesOn',
    { cluster, job },
    { class: PRIORITY.action, cause },
  );

/** Rule: polls the progress of a cluster's update. */
export const continueUpdate: Rule<'cluster'> = (ctx, ids) => {
  const cluster = ids.cluster;
  const run = ctx.world.clusters[cluster].updateRun;
  if (run === null || run.job !== ids.job) return;
  const it = { ctx, cluster, run };
  if (run.stage === 'returning' || isNodeOf(it, turnOf(run).host)) STAGES[run.stage](it);
  else stop(it, EVICTED);
  if (ctx.world.clusters[cluster].updateRun !== null) scheduleStageCheck(ctx, cluster, run.job);
};
