/** The action that upgrades the nodes of a cluster one at a time, with the stages of a rolling update (R-2007). */
import type { NodeUpdate } from '../../../domain/hosts/updates.ts';
import type { ClusterId } from '../../../domain/ids.ts';
import { MINUTE } from '../../../domain/units.ts';
import { nextVersion } from '../../../domain/versions/rolling-upgrade.ts';
import {
  accept,
  refuse,
  checkKnownCluster,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { fewestRolesFirst } from '../updates/cluster-aware.ts';
import { firstToStay } from '../updates/moves.ts';
import { checkHasNoRun, hostsOf } from '../updates/readiness.ts';
import { beginTurn, endStep, newRun, preferredTargets, stepNamesOf } from '../updates/run.ts';
import { scheduleStageCheck } from '../updates/stages.ts';
import { offeredIn } from '../updates/wsus.ts';
import { checkHasNextVersion, checkInstallTime, checkLevelIsBehind, olderNodesOf } from './checks.ts';
import { checkPreparations, warnOfPreparations } from './preparations.ts';

/** Returns the turns of the nodes that still run the older version. So a second job continues where one has stopped. */
const turnsOf = (world: ReadWorld, cluster: ClusterId): NodeUpdate[] =>
  fewestRolesFirst(
    world,
    cluster,
    olderNodesOf(world, cluster).map((host) => ({ host, count: 0, restarts: true })),
  );

const checkCanDrainFirst = (
  world: ReadWorld,
  cluster: ClusterId,
  nodes: readonly NodeUpdate[],
): CheckResult => {
  const [{ host }] = nodes;
  const stays = firstToStay(world, host, preferredTargets(hostsOf(world, cluster), { nodes, turn: 0 }));
  if (stays === null) return null;
  const details = { host: world.hosts[host].name, vm: world.vms[stays.vm].name, why: stays.why };
  return refuse('node-cannot-be-drained', 'cluster', details);
};

export const upgradeCluster: CommandRule<'upgradeCluster'> = (ctx, args) => {
  const { cluster, installMinutes, forecast = null } = args;
  const { world } = ctx;
  const unknown = checkKnownCluster(world, cluster);
  if (unknown) return unknown;
  const { name, os: present } = world.clusters[cluster];
  const [os, nodes] = [nextVersion(present)!, turnsOf(world, cluster)];
  const refusal =
    checkHasNextVersion(name, present, 'cluster') ??
    checkInstallTime(installMinutes) ??
    checkHasNoRun(world, cluster, 'cluster') ??
    (nodes.length === 0 ? checkLevelIsBehind(world, cluster, null) : null) ??
    checkPreparations(world, { cluster }) ??
    checkCanDrainFirst(world, cluster, nodes);
  if (refusal) return refusal;
  const plan = { afterward: 'spread', nodes, upgrade: { os, ms: installMinutes * MINUTE } } as const;
  const { cause, job } = accept(ctx, 'upgradeCluster', { cluster, steps: stepNamesOf(world, plan) });
  const warned = warnOfPreparations(ctx, { cluster }, cause);
  ctx.edit('jobs', job).forecast = forecast;
  const run = newRun(world, {
    job,
    because: cause,
    level: offeredIn(world).updates.length,
    ahead: [],
    ...plan,
  });
  ctx.edit('clusters', cluster).updateRun = run;
  endStep({ ctx, cluster, run });
  beginTurn({ ctx, cluster, run });
  scheduleStageCheck(ctx, cluster, job, cause);
  return { ok: true, value: { job, ...warned } };
};
