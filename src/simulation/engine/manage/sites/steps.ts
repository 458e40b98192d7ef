/** The steps of a site failover (R-1145 to R-1148). Each is polled, since anything may fail meanwhile. */
import type { CauseId, ClusterId, GroupId, NodeId, SiteId } from '../../../domain/ids.ts';
import { joinedFlaws } from '../../../domain/array-replication/loss.ts';
import {
  isHandOver,
  type FailoverStep,
  type SiteFailover,
  type Tier,
} from '../../../domain/sites/failover.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { awaitWindow } from '../../cluster/groups/failback-window.ts';
import { forceStart } from '../../cluster/quorum/force.ts';
import { isActiveNode, vmsOf } from '../../cluster/resources/resource.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkForce } from '../clusters/quorum.ts';
import { copyStateOf } from '../array-replication/copy.ts';
import { updateReplicationStates, updateReplicationState } from '../array-replication/update.ts';
import { replicationOf } from '../../hardware/array-pair.ts';
import { makeWritable, sendNow } from '../array-replication/take-over.ts';
import { refusalClause } from '../refusal-clause.ts';
import { CACHED_NAME_MS, misaddressedIn, readdress } from './addresses.ts';
import { checkCanRunIn, localMachineOn, whyNotPlanned, whyUnusable } from './checks.ts';
import { hold, isFree } from './hold.ts';
import { isSiteLost, sitesReach } from '../../hardware/sites.ts';
import { clustersOfGroups, groupsOn, nodesIn, rulesIn, runsInSite } from './scope.ts';
import { startTogether, tierOf } from './start-order.ts';
import { serves } from '../../hardware/lun-access.ts';
import { timingOf } from '../../kernel/timing.ts';
import { takeOne } from '../../cluster/groups/takeover.ts';
import { reaches } from '../../cluster/membership/routes.ts';
import { pathsOf } from '../../../domain/storage/fabrics.ts';

/** Presenting the copies to the other hosts is manual work on the array. An estimate. */
export const WRITABLE_MS = 5 * MINUTE;
/** A step that waits for the cluster or for guests gives up after this long. */
const TIMEOUT_MS = 15 * MINUTE;

/** `waitedMs`: how long the step has been running. */
export type FailoverStepContext = {
  ctx: Ctx;
  site: SiteId;
  failover: SiteFailover;
  waitedMs: SimMs;
  cause: CauseId;
};

/** The result of a poll: the step is done with this event, is polled again after `waitMs`, or fails the failover. */
export type FailoverStepProgress = { done: CauseId } | { waitMs: SimMs } | { failure: string };

const SOON = { waitMs: SECOND };

const retryOrFail = (waitedMs: SimMs, failure: string): FailoverStepProgress =>
  waitedMs < TIMEOUT_MS ? SOON : { failure };

const clustersIn = ({ ctx: { world }, failover }: FailoverStepContext) =>
  clustersOfGroups(world, groupsOn(world, failover.arrays));

/**
 * Forces quorum on the node with the newest cluster database, unless the cluster runs in the target site. A node whose
 * side has no storage path comes last, because its cluster could run no machine.
 */
const force = (
  { ctx, failover: { to }, waitedMs, cause }: FailoverStepContext,
  cluster: ClusterId,
): FailoverStepProgress => {
  const { world } = ctx;
  const refusal = checkCanRunIn(world, cluster, to);
  if (refusal) return { failure: refusalClause(refusal) };
  const nodes = nodesIn(world, cluster, to);
  const attached = nodes.filter((id) => pathsOf(world.hosts[world.nodes[id].host]).up > 0);
  const storageRank = (id: NodeId) => Number(attached.some((it) => it === id || reaches(world, id, it)));
  const node = nodes
    .toSorted((a, b) => storageRank(b) - storageRank(a) || world.nodes[b].dbEpoch - world.nodes[a].dbEpoch)
    .find((id) => checkForce(world, world.nodes[id].host) === null);
  if (node !== undefined) forceStart(ctx, node, cause);
  return retryOrFail(waitedMs, `${world.clusters[cluster].name} did not start in ${world.sites[to].name}`);
};

const quorum = (run: FailoverStepContext): FailoverStepProgress => {
  const cluster = clustersIn(run).find((id) => !runsInSite(run.ctx.world, id, run.failover.to));
  return cluster === undefined ? { done: run.cause } : force(run, cluster);
};

const plannedFailure = ({
  ctx: { world },
  site,
  failover,
}: FailoverStepContext): FailoverStepProgress | null => {
  const way = { site, to: failover.to, arrays: failover.arrays };
  const vm = localMachineOn(world, way);
  const failure = whyNotPlanned(world, way) ?? (vm && `${vm} is running and is not highly available`);
  return failure === null ? null : { failure };
};

/** Shared volumes go offline after the virtual machines on them. Returns null once all groups are offline. */
const holdAll = ({ ctx, failover, waitedMs, cause }: FailoverStepContext): FailoverStepProgress | null => {
  const groups = groupsOn(ctx.world, failover.arrays);
  const allRest = (kind: string) =>
    groups
      .filter((id) => ctx.world.groups[id].kind === kind)
      .map((id) => hold(ctx, failover, id, cause))
      .every(Boolean);
  return allRest('vm') && allRest('csv') ? null : retryOrFail(waitedMs, 'not all virtual machines stopped');
};

const stop = (run: FailoverStepContext): FailoverStepProgress =>
  plannedFailure(run) ?? holdAll(run) ?? { done: run.cause };

/** Returns null once the copies have every write. */
const awaitCopies = ({ ctx, failover }: FailoverStepContext): FailoverStepProgress | null => {
  for (const source of failover.arrays) sendNow(ctx, source);
  const leftMs = Math.max(...failover.arrays.map((source) => copyStateOf(ctx.world, source).drainMs ?? 0));
  return leftMs === 0 ? null : { waitMs: Math.min(Math.max(leftMs, SECOND), 5 * MINUTE) };
};

/**
 * Waits for the copies to catch up. A virtual machine that was started meanwhile would write forever, so it is stopped
 * again.
 */
const drain = (run: FailoverStepContext): FailoverStepProgress => {
  const { world } = run.ctx;
  const vms = groupsOn(world, run.failover.arrays).flatMap((id) => vmsOf(world, id));
  const isWriting = vms.some((vm) => isActive(world.vms[vm].phase));
  return plannedFailure(run) ?? (isWriting ? holdAll(run) : null) ?? awaitCopies(run) ?? { done: run.cause };
};

/** Returns why a forced failover must wait or fail just before the copies become writable, or null. */
const forcedObstacle = (run: FailoverStepContext): FailoverStepProgress | null => {
  const { ctx, site, failover } = run;
  const { world } = ctx;
  const { name } = world.sites[site];
  const running = quorum(run);
  if (!('done' in running)) return running;
  const isBack = failover.waiting.length === 0 && plannedFailure(run) === null;
  if (isBack) return { failure: `${name} is back, and needs no forced failover` };
  const other = clustersIn(run).find((id) => !rulesIn(world, id, failover.to));
  if (other === undefined) return null;
  if (!rulesIn(world, other, site) || sitesReach(world, site, failover.to))
    return retryOrFail(run.waitedMs, `${world.clusters[other].name} has quorum in another site`);
  failover.isUnannounced = true;
  failover.vms = groupsOn(world, failover.arrays).flatMap((id) => vmsOf(world, id));
  return { failure: `${name} is only cut off, and still has quorum` };
};

/** Whether the cluster is stable in the target site, and the nodes there that were about to join have had time to. */
const isGathered = (
  { ctx: { world }, failover: { to }, waitedMs }: FailoverStepContext,
  id: ClusterId,
): boolean => {
  const isComing = (node: NodeId) =>
    !isActiveNode(world, node) && world.hosts[world.nodes[node].host].power.kind === 'on';
  return (
    rulesIn(world, id, to) &&
    world.components[world.clusters[id].component!].phase.kind === 'stable' &&
    (waitedMs > 2 * timingOf(world).serviceRestart || !nodesIn(world, id, to).some(isComing))
  );
};

/** The second set of a split brain has its disks, and waits for no node of the other site. */
const handOverObstacle = (run: FailoverStepContext): FailoverStepProgress | null => {
  const {
    ctx,
    failover: { arrays, to },
    waitedMs,
    cause,
  } = run;
  const { world } = ctx;
  const silent = arrays.map((id) => world.arrays[replicationOf(world, id).to]).find((it) => !serves(it));
  if (silent) return { failure: `${silent.name} does not respond` };
  if (!clustersIn(run).every((id) => isGathered(run, id)))
    return retryOrFail(waitedMs, `the cluster is not running in ${world.sites[to].name}`);
  for (const id of groupsOn(world, arrays)) {
    const { owner } = world.groups[id];
    const isOff = vmsOf(world, id).every((vm) => !isActive(world.vms[vm].phase));
    if (isOff && owner && world.nodes[owner].isolation) takeOne(ctx, id, 'nodeLoss', cause);
  }
  return holdAll(run);
};

const commonObstacle = (run: FailoverStepContext): FailoverStepProgress | null => {
  const { ctx, failover, waitedMs } = run;
  const { world } = ctx;
  if (waitedMs < WRITABLE_MS) {
    // The nodes of the target site may not have lost quorum yet when the job began.
    const running = failover.forced ? quorum(run) : SOON;
    return 'failure' in running ? running : { waitMs: Math.min(10 * SECOND, WRITABLE_MS - waitedMs) };
  }
  const failure = failover.arrays.map((source) => whyUnusable(world, source)).find(Boolean);
  if (failure) return { failure };
  return failover.forced
    ? (forcedObstacle(run) ?? holdAll(run))
    : (plannedFailure(run) ?? holdAll(run) ?? awaitCopies(run));
};

const writable = (run: FailoverStepContext): FailoverStepProgress => {
  const { ctx, site, failover } = run;
  const { world } = ctx;
  const obstacle = isHandOver(failover) ? handOverObstacle(run) : commonObstacle(run);
  if (obstacle) return obstacle;
  failover.isUnannounced = !sitesReach(world, site, failover.to);
  let { cause } = run;
  for (const source of failover.arrays) {
    const target = replicationOf(world, source).to;
    const { workLostMs, eventId, missingDisks } = makeWritable(ctx, source, run.cause);
    Object.assign(failover, joinedFlaws([failover, { missingDisks }]));
    failover.workLostMs = Math.max(workLostMs, failover.workLostMs ?? 0);
    // Both sides are equal, so there is nothing to resynchronize.
    if (!failover.forced) updateReplicationState(ctx, target, { suspended: false });
    cause = eventId;
  }
  updateReplicationStates(ctx, cause);
  // Other nodes are eligible now, and some of them may be preferred owners.
  for (const id of failover.waiting) awaitWindow(ctx, world.groups[id], cause);
  return { done: cause };
};

/** Whether a started virtual machine has finished starting, or has stopped trying. */
const hasArrived = (world: ReadWorld, { phase, group }: ReadWorld['vms'][string]): boolean =>
  phase.kind === 'running'
    ? phase.guest.kind !== 'booting' && phase.guest.kind !== 'applicationStarting'
    : group === null || isFree(world, group);

const start =
  (tier: Tier) =>
  (run: FailoverStepContext): FailoverStepProgress => {
    const { ctx, failover, waitedMs, cause } = run;
    const { world } = ctx;
    if (isSiteLost(world, failover.to)) return { failure: `${world.sites[failover.to].name} was lost` };
    const isDue = (id: GroupId) => tierOf(world, id) === tier || (isHandOver(failover) && tier !== 'volumes');
    const groups = failover.waiting.filter(isDue);
    if (groups.length > 0) {
      if (!groups.every((id) => isFree(world, id) && rulesIn(world, world.groups[id].cluster, failover.to)))
        return retryOrFail(waitedMs, `the cluster is not running in ${world.sites[failover.to].name}`);
      startTogether(ctx, failover, groups, cause);
      return SOON;
    }
    const isUp =
      tier === 'volumes'
        ? Object.values(world.groups).every((it) => it.kind !== 'csv' || it.work.kind === 'none')
        : failover.vms
            .map((id) => world.vms[id])
            .every((vm) => vm.group === null || !isDue(vm.group) || hasArrived(world, vm));
    return isUp || waitedMs >= TIMEOUT_MS ? { done: cause } : SOON;
  };

const addresses = ({ ctx, failover: { to }, waitedMs, cause }: FailoverStepContext): FailoverStepProgress => {
  if (misaddressedIn(ctx.world, to).length === 0) return { done: cause };
  return waitedMs < CACHED_NAME_MS
    ? { waitMs: CACHED_NAME_MS - waitedMs }
    : { done: readdress(ctx, to, cause) };
};

export const STEPS: Record<
  FailoverStep,
  { name: string; poll: (run: FailoverStepContext) => FailoverStepProgress }
> = {
  quorum: { name: 'Check quorum in the target site, and force it if needed', poll: quorum },
  stop: { name: 'Take the virtual machines offline', poll: stop },
  drain: { name: 'Wait until the copies have every write', poll: drain },
  writable: { name: 'Make the copies writable', poll: writable },
  volumes: { name: 'Bring shared volumes online', poll: start('volumes') },
  directory: { name: 'Start domain controllers', poll: start('directory') },
  databases: { name: 'Start database servers', poll: start('databases') },
  mail: { name: 'Start mail and file servers', poll: start('mail') },
  applications: { name: 'Start application servers', poll: start('applications') },
  web: { name: 'Start web servers', poll: start('web') },
  addresses: { name: 'Update addresses and DNS, and wait for cached names to expire', poll: addresses },
};
