/** The action that updates the nodes of a cluster one at a time. */
import type { ClusterId } from '../../../domain/ids.ts';
import { DAY } from '../../../domain/units.ts';
import type { NodeUpdate, UpdateChoice } from '../../../domain/hosts/updates.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { fewestRolesFirst, isClusterAware } from './cluster-aware.ts';
import { firstToStay } from './moves.ts';
import { hostsOf, whyNotWhole, whyUnreachable, checkHasNoRun } from './readiness.ts';
import { beginTurn, endStep, preferredTargets, stepNamesOf, newRun } from './run.ts';
import { scheduleStageCheck } from './stages.ts';
import { neededBy, offeredIn } from './wsus.ts';
import { checkClusterIsUp } from '../../checks/cluster-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/**
 * Returns the update level to reach, and each node's work for it. An unfinished update is completed before the next
 * one.
 */
const planOf = (world: ReadWorld, cluster: ClusterId, choice: UpdateChoice) => {
  const hosts = hostsOf(world, cluster).map((id) => world.hosts[id]);
  const { updates } = offeredIn(world);
  const levels = hosts.map(({ updateLevel }) => updateLevel);
  const lowest = Math.min(...levels);
  const approved = Math.max(world.clusters[cluster].approvedLevel, ...levels);
  const next = updates.slice(lowest).find(({ needsRestart, appliesToCore }) => needsRestart && appliesToCore);
  const level =
    choice === 'all' ? updates.length : approved > lowest ? approved : (next?.number ?? updates.length);
  const ahead = hosts.filter(({ otherUpdates }) => otherUpdates).map(({ id }) => id);
  const nodes = hosts.flatMap((host): NodeUpdate[] => {
    const needed = neededBy(host, updates.slice(0, level));
    const others = ahead.filter((id) => id !== host.id).length;
    const restarts = others > 0 || needed.some(({ needsRestart }) => needsRestart);
    return host.updateLevel < level || others > 0
      ? [{ host: host.id, count: needed.length + others, restarts }]
      : [];
  });
  const inTurns = isClusterAware(world, cluster) ? fewestRolesFirst(world, cluster, nodes) : nodes;
  return { level, ahead, nodes: inTurns, newlyApproved: level - approved };
};

const checkWhole = (world: ReadWorld, cluster: ClusterId): CheckResult => {
  const obstacle =
    whyNotWhole(world, cluster) ?? (isClusterAware(world, cluster) ? null : whyUnreachable(world, cluster));
  if (obstacle === null) return null;
  return refuse('cluster-not-whole', 'cluster', { cluster: world.clusters[cluster].name, why: obstacle.why });
};

const checkCanBegin = (world: ReadWorld, cluster: ClusterId, nodes: readonly NodeUpdate[]): CheckResult => {
  if (nodes.length === 0) {
    const days = Math.ceil((offeredIn(world).nextPatchDayAt - world.now) / DAY);
    return refuse('no-updates', 'updates', { cluster: world.clusters[cluster].name, days });
  }
  const [{ host, restarts }] = nodes;
  const preferred = preferredTargets(hostsOf(world, cluster), { nodes, turn: 0 });
  // Cluster-Aware Updating does not check ahead; it finds out by trying.
  const stays = restarts && !isClusterAware(world, cluster) ? firstToStay(world, host, preferred) : null;
  if (stays === null) return null;
  const details = { host: world.hosts[host].name, vm: world.vms[stays.vm].name, why: stays.why };
  return refuse('node-cannot-be-emptied', 'cluster', details);
};

export const updateCluster: CommandRule<'updateCluster'> = (ctx, args) => {
  const { cluster, updates, afterward, forecast = null } = args;
  const { world } = ctx;
  const refusal = checkInOrder(
    () =>
      Object.hasOwn(world.clusters, cluster) ? null : refuse('unknown-cluster', 'cluster', { id: cluster }),
    () => checkHasNoRun(world, cluster, 'cluster'),
    () => checkClusterIsUp(world, cluster, 'cluster'),
    () => checkWhole(world, cluster),
    () => checkCanBegin(world, cluster, planOf(world, cluster, updates).nodes),
  );
  if (refusal) return refusal;
  const { level, ahead, nodes, newlyApproved: count } = planOf(world, cluster, updates);
  const cau = isClusterAware(world, cluster)
    ? { cau: { since: 0, retries: 0, isRetried: false, failed: [] } }
    : {};
  const { cause, job } = accept(ctx, 'updateCluster', {
    cluster,
    steps: stepNamesOf(world, { afterward, nodes, ...cau }),
  });
  ctx.edit('jobs', job).forecast = forecast;
  const edited = ctx.edit('clusters', cluster);
  edited.approvedLevel = level;
  edited.updateRun = newRun(world, { job, because: cause, level, ahead, afterward, nodes, ...cau });
  const it = { ctx, cluster, run: edited.updateRun };
  endStep(it, count === 0 ? cause : ctx.emit('updatesApproved', { cluster }, { data: { count }, cause }));
  beginTurn(it);
  scheduleStageCheck(ctx, cluster, job, cause);
  return { ok: true, value: { job } };
};
