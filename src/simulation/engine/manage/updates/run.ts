/**
 * Control flow of a rolling update or upgrade: each node's turn, the stages, the job's steps, and how a run ends
 * (R-381, R-384, R-385, R-2007, R-2008).
 */
import type { CauseId, ClusterId, HostId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { NodeUpdate, UpdateRun, UpdateStage } from '../../../domain/hosts/updates.ts';
import { movesBack, rollingStages } from '../../../domain/hosts/rolling-stages.ts';
import { poolOfHost } from '../../hardware/pools.ts';
import { pauseNode, resumeNode } from '../../cluster/membership/pause.ts';
import { heal } from '../../faults/inject-and-heal.ts';
import type { Ctx, DeepReadonly, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { drainVm, endDrain, movableOn } from '../roles/drain.ts';
import { completeStep, endJob } from '../../vmm/job.ts';
import { firstToStay } from './moves.ts';
import {
  hostsOf,
  isPaused,
  whyLost,
  whyNotWhole,
  whyTooManyFailed,
  whyNotWorking,
  whyUnreachable,
} from './readiness.ts';
import { whyUnhealthy } from '../pools/health.ts';
import { OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';

export type ReadUpdateRun = DeepReadonly<UpdateRun>;

/** The context that the update rules pass around. `run` is the cluster's read-only record; change it through `edit`. */
export type UpdateRunContext = { ctx: Ctx; cluster: ClusterId; run: ReadUpdateRun };

type RunInput = Omit<UpdateRun, 'turn' | 'stage' | 'since' | 'moving' | 'homes' | 'stopped'>;

export const newRun = ({ now }: ReadWorld, { cau, upgrade, ...input }: RunInput): UpdateRun => ({
  ...input,
  turn: 0,
  stage: 'emptying',
  since: now,
  moving: null,
  homes: [],
  stopped: [],
  ...(cau && { cau }),
  ...(upgrade && { upgrade }),
});

export const edit = ({ ctx, cluster }: UpdateRunContext): UpdateRun =>
  ctx.edit('clusters', cluster).updateRun!;

export const turnOf = ({ nodes, turn }: ReadUpdateRun): NodeUpdate => nodes[turn];

/** A canceled job may have been dropped from the job list before its node is back. */
export const isCanceled = ({ ctx, run }: UpdateRunContext): boolean =>
  ctx.world.jobs[run.job]?.state !== 'running';

export const enterStage = (it: UpdateRunContext, stage: UpdateStage): void => {
  Object.assign(edit(it), { stage, since: it.ctx.world.now });
};

export const endStep = (it: UpdateRunContext, cause: CauseId = it.run.because): void => {
  if (!isCanceled(it)) completeStep(it.ctx, it.run.job, cause);
};

type Planned = Pick<ReadUpdateRun, 'afterward' | 'nodes' | 'cau' | 'upgrade'>;

/** Whether the cluster drains each node and fails its roles back. Otherwise the job moves each virtual machine. */
export const drains = ({ cau, upgrade }: Planned): boolean => (cau ?? upgrade) !== undefined;

export const stepNamesOf = (world: ReadWorld, run: Planned): string[] => {
  const { afterward, nodes, upgrade } = run;
  const hasPool = poolOfHost(world, nodes[0].host) !== undefined;
  return rollingStages(
    { upgradeTo: upgrade?.os ?? null, drains: drains(run), hasPool, afterward },
    nodes.map(({ host, restarts }) => ({ name: world.hosts[host].name, restarts })),
  ).map(({ title }) => title);
};

/**
 * Ranks the targets for a node's virtual machines. The most recently updated node comes first: it is empty and will not
 * restart again. Those of the first node go to the last one, so only they move twice.
 */
export const preferredTargets = (
  all: readonly HostId[],
  { nodes, turn }: Pick<ReadUpdateRun, 'nodes' | 'turn'>,
) => {
  const waiting = nodes.slice(turn).map(({ host }) => host);
  const done = nodes.slice(0, turn).map(({ host }) => host);
  const spared = all.filter((host) => !waiting.includes(host) && !done.includes(host));
  return [...done.toReversed(), ...spared, ...waiting.slice(1).toReversed()];
};

export const beginInstalling = (it: UpdateRunContext): void => {
  const { host, count } = turnOf(it.run);
  if (!it.run.upgrade) it.ctx.emit('updatesInstalling', { host }, { data: { count }, cause: it.run.because });
  enterStage(it, 'installing');
};

export const isNodeOf = ({ ctx, cluster }: UpdateRunContext, host: HostId): boolean =>
  ctx.world.hosts[host]?.cluster === cluster;

export const EVICTED = { why: 'one of its nodes was evicted' };

const stepCount = ({ restarts }: NodeUpdate): number => (restarts ? 4 : 1);

/** Returns the index of the job's step with which the current turn begins. */
export const firstStepOfTurn = ({ nodes, turn }: ReadUpdateRun): number =>
  nodes.slice(0, turn).reduce((sum, node) => sum + stepCount(node), 1);

/**
 * Moves the job back or ahead to a step of this turn, or past the turn. Skipping ahead fails the running step, except
 * when going to `check`.
 */
export const goToStep = ({ ctx, run }: UpdateRunContext, to: 'install' | 'check' | 'nextTurn'): void => {
  const offset = { install: 1, check: 3, nextTurn: stepCount(turnOf(run)) }[to];
  const at = firstStepOfTurn(run) + offset;
  const { now } = ctx.world;
  ctx.edit('jobs', run.job).steps.forEach((step, i) => {
    const ended = to === 'check' ? 'completed' : step.state === 'running' ? 'failed' : 'canceled';
    if (i >= at)
      Object.assign(step, {
        state: i === at ? 'running' : 'waiting',
        since: i === at ? now : null,
        endedAt: null,
      });
    else if (step.endedAt === null)
      Object.assign(step, { state: ended, since: step.since ?? now, endedAt: now });
  });
};

/** Cluster-Aware Updating continues without the current node, unless too many have failed (R-1394). */
export const giveUpNode = (it: UpdateRunContext, cause: CauseId, holdsNode = true): void => {
  const { ctx, cluster, run } = it;
  edit(it).cau!.failed = [...run.cau!.failed, turnOf(run).host];
  const tooMany = whyTooManyFailed(ctx.world, cluster);
  if (tooMany !== null) return stop(it, { ...tooMany, cause }, holdsNode);
  if (holdsNode) releaseCurrentNode(it, cause);
  if (!isCanceled(it)) goToStep(it, 'nextTurn');
  nextTurn(it);
};

/** Gives up on the current node if it is lost, and returns whether it did. */
export const skipsLostNode = (it: UpdateRunContext, holdsNode = true): boolean => {
  const { ctx, run } = it;
  const { host } = turnOf(run);
  const lost = run.cau ? whyLost(ctx.world, host) : null;
  if (lost === null) return false;
  const about = { data: { reason: lost.why }, cause: lost.cause ?? run.because };
  giveUpNode(it, ctx.emit('nodeSkipped', { host }, about), holdsNode);
  return true;
};

/**
 * Starts the next node's turn. The node is paused only if the cluster can spare it and all its virtual machines have a
 * target.
 */
export const beginTurn = (it: UpdateRunContext): void => {
  const { ctx, cluster, run } = it;
  const { host, restarts } = turnOf(run);
  if (!isNodeOf(it, host)) return stop(it, EVICTED, false);
  if (skipsLostNode(it, false)) return;
  const obstacle =
    whyNotWhole(ctx.world, cluster) ??
    (drains(run) ? null : whyUnreachable(ctx.world, cluster)) ??
    (restarts ? whyUnhealthy(ctx.world, cluster) : null) ??
    (restarts && !run.cau
      ? firstToStay(ctx.world, host, preferredTargets(hostsOf(ctx.world, cluster), run))
      : null);
  if (obstacle !== null) return stop(it, obstacle, false);
  if (!restarts) return beginInstalling(it);
  pauseNode(ctx, ctx.world.hosts[host].node!, run.because);
  enterStage(it, 'emptying');
  if (run.cau) Object.assign(edit(it).cau!, { retries: 0, isRetried: false });
  if (drains(run)) for (const vm of movableOn(ctx.world, host)) drainVm(ctx, vm, run.job, run.because);
};

export const endRun = ({ ctx, cluster }: UpdateRunContext): void => {
  ctx.edit('clusters', cluster).updateRun = null;
};

export const endTurn = (it: UpdateRunContext): void => {
  endStep(it);
  nextTurn(it);
};

/** The job stops before the point of no return. A node that was added meanwhile may still run the older version. */
const endUpgrade = (it: UpdateRunContext, os: ClusterOs): void => {
  const { ctx, cluster, run } = it;
  const older = hostsOf(ctx.world, cluster).find((host) => ctx.world.hosts[host].os !== os);
  if (older)
    return stop(it, { why: `${ctx.world.hosts[older].name} was added with the older version` }, false);
  endStep(it, ctx.emit('clusterUpgraded', { cluster }, { data: { os: OS_NAMES[os] }, cause: run.because }));
  endRun(it);
};

const nextTurn = (it: UpdateRunContext): void => {
  const { ctx, cluster, run } = it;
  if (isCanceled(it)) return endRun(it);
  if (run.turn + 1 < run.nodes.length) {
    edit(it).turn += 1;
    return beginTurn(it);
  }
  if (run.upgrade) return endUpgrade(it, run.upgrade.os);
  const failed = (run.cau?.failed ?? []).flatMap((host) => ctx.world.hosts[host]?.name ?? []);
  if (failed.length > 0) return stop(it, { why: `${listed(failed)} could not be updated` }, false);
  for (const { id, fault } of allOf(ctx.world.faults))
    if (fault.kind === 'patchDrift' && run.ahead.includes(fault.host)) heal(ctx, id, run.because);
  endStep(it, ctx.emit('clusterUpdated', { cluster }, { cause: run.because }));
  if (movesBack({ drains: drains(run), afterward: run.afterward }, run.nodes)) enterStage(it, 'returning');
  else endRun(it);
};

/** Resumes the current node if it works. Otherwise it stays paused, so that it receives no roles before it is checked. */
export const releaseCurrentNode = (it: UpdateRunContext, cause: CauseId): void => {
  const { ctx, run } = it;
  const { host, restarts } = turnOf(run);
  const isReleased = run.stage === 'returning' || run.stage === 'failingBack' || run.stage === 'repairing';
  if (!restarts || isReleased || !isNodeOf(it, host) || !isPaused(ctx.world, host)) return;
  if (whyNotWorking(ctx.world, host) !== null) return void ctx.emit('nodeLeftPaused', { host }, { cause });
  resumeNode(ctx, ctx.world.hosts[host].node!, cause);
  endDrain(ctx, host, run.afterward !== 'stay' && !isCanceled(it), cause);
};

/** Ends the run early, as failed. `holdsNode` is false between two turns. */
export const stop = (
  it: UpdateRunContext,
  { why, cause }: { why: string; cause?: CauseId },
  holdsNode = true,
): void => {
  const { ctx, cluster, run } = it;
  const eventId = ctx.emit(
    run.upgrade ? 'upgradeStopped' : 'updateStopped',
    { cluster },
    { data: { reason: why }, cause: cause ?? run.because },
  );
  if (holdsNode) releaseCurrentNode(it, eventId);
  if (!isCanceled(it)) endJob(ctx, ctx.edit('jobs', run.job), 'failed', eventId);
  endRun(it);
};

/** Handles a canceled job. A move in progress finishes, an installation is rolled back, and a restart is completed. */
export const cancelUpdate = (ctx: Ctx, cluster: ClusterId, cause: CauseId): void => {
  const it = { ctx, cluster, run: ctx.world.clusters[cluster].updateRun! };
  const { stage } = it.run;
  if (stage === 'restarting' || stage === 'joining' || stage === 'checking') {
    ctx.emit('updateFinishesRestart', { host: turnOf(it.run).host }, { cause });
    return;
  }
  releaseCurrentNode(it, cause);
  endRun(it);
};
