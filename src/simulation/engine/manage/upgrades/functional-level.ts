/** The actions that end an upgrade for good: they update the functional level (R-2003) and the pool (R-2006). */
import type { ClusterId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import { OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { FUNCTIONAL_LEVELS, nextVersion } from '../../../domain/versions/rolling-upgrade.ts';
import { defaultThresholds, VERSIONS } from '../../../domain/versions/versions.ts';
import { checkClusterIsUp, checkDecided } from '../../checks/cluster-checks.ts';
import {
  accept,
  refuse,
  checkKnownCluster,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { writeDatabase } from '../../cluster/quorum/database.ts';
import { poolOfCluster } from '../../hardware/pools.ts';
import { keepVmVersions, newerNodesOf } from '../../hardware/version.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { newCluster } from '../../records/clusters.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkHasNoRun, hostsOf, whyNotUp } from '../updates/readiness.ts';
import { checkEndedMixedMode, vmsIn } from './checks.ts';
import { warnOfPreparations } from './preparations.ts';

const checkAllAreUpgraded = (world: ReadWorld, id: ClusterId): CheckResult => {
  const { name: cluster, os } = world.clusters[id];
  const [hosts, newer] = [hostsOf(world, id), newerNodesOf(world, id)];
  if (newer.length === 0) return refuse('level-is-current', 'cluster', { cluster, os: OS_NAMES[os] });
  const older = hosts.filter((host) => !newer.includes(host)).map((host) => world.hosts[host].name);
  const why =
    older.length > 0
      ? `${listed(older, 4)} still ${older.length === 1 ? 'runs' : 'run'} ${OS_NAMES[os]}`
      : hosts.map((host) => whyNotUp(world, host)).find(Boolean)?.why;
  return why === undefined ? null : refuse('level-not-ready', 'cluster', { cluster, why });
};

/** Settings that have the default of the old version get that of the new one; the others stay. */
const raiseLevel = (ctx: Ctx, id: ClusterId, os: ClusterOs): void => {
  const cluster = ctx.edit('clusters', id);
  const hasVms = cluster.groups.some((group) => ctx.world.groups[group].kind === 'vm');
  const [before, after] = [defaultThresholds(cluster.os, hasVms), defaultThresholds(os, hasVms)];
  if (cluster.heartbeat.threshold === before.sameSubnet) cluster.heartbeat.threshold = after.sameSubnet;
  if (cluster.crossSubnet.threshold === before.crossSubnet) cluster.crossSubnet.threshold = after.crossSubnet;
  if (cluster.routeHistoryLength === VERSIONS[cluster.os].routeHistory)
    cluster.routeHistoryLength = VERSIONS[os].routeHistory;
  if (poolOfCluster(ctx.world, id)) cluster.poolOs ??= cluster.os;
  keepVmVersions(ctx, vmsIn(ctx.world, id), cluster.os, os);
  // The record is built again, because the new version can have further fields, whose order is part of the state hash.
  ctx.add('clusters', newCluster({ ...cluster, os, mixedSince: undefined }));
};

export const updateFunctionalLevel: CommandRule<'updateFunctionalLevel'> = (ctx, { cluster }) => {
  const { world } = ctx;
  const refusal =
    checkKnownCluster(world, cluster) ??
    checkClusterIsUp(world, cluster, 'cluster') ??
    checkAllAreUpgraded(world, cluster) ??
    checkHasNoRun(world, cluster, 'cluster') ??
    checkDecided(world, cluster, 'cluster');
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'updateFunctionalLevel', { cluster });
  const os = nextVersion(world.clusters[cluster].os)!;
  const warned = warnOfPreparations(ctx, { cluster }, cause);
  raiseLevel(ctx, cluster, os);
  const data = { os: OS_NAMES[os], level: FUNCTIONAL_LEVELS[os]! };
  const eventId = ctx.emit('functionalLevelUpdated', { cluster }, { data, cause });
  writeDatabase(ctx, cluster, eventId);
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job, ...warned } };
};

const checkHasOlderPool = (world: ReadWorld, id: ClusterId): CheckResult => {
  const { name: cluster, poolOs } = world.clusters[id];
  const pool = poolOfCluster(world, id);
  return (
    (pool ? checkEndedMixedMode(world, id, pool.name) : null) ??
    (poolOs ? null : refuse('pool-is-current', 'cluster', { cluster }))
  );
};

export const updateStoragePool: CommandRule<'updateStoragePool'> = (ctx, { cluster }) => {
  const { world } = ctx;
  const refusal =
    checkKnownCluster(world, cluster) ??
    checkHasOlderPool(world, cluster) ??
    checkClusterIsUp(world, cluster, 'cluster');
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'updateStoragePool', { cluster });
  ctx.edit('clusters', cluster).poolOs = undefined;
  const data = { os: OS_NAMES[world.clusters[cluster].os] };
  completeStep(ctx, job, ctx.emit('storagePoolUpdated', { cluster }, { data, cause }));
  return { ok: true, value: { job } };
};
