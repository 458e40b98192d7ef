/** The action that installs the next version of Windows Server on one host (R-2001). */
import type { CauseId, GroupId, HostId, VmId } from '../../../domain/ids.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import { listed } from '../../../domain/text/listed.ts';
import { MINUTE } from '../../../domain/units.ts';
import { isAhead, OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { nextVersion } from '../../../domain/versions/rolling-upgrade.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { installedOn, localVmsOf } from '../../hardware/version.ts';
import { beginShutdown } from '../../hyperv/host-shutdown.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkAlike, checkHostUnclustered } from '../clusters/add-node.ts';
import { checkPoweredOn, checkServiceAnswers, checkStaysOn } from '../hosts/nodes.ts';
import { checkHasNoRun } from '../updates/readiness.ts';
import { offeredIn } from '../updates/wsus.ts';
import {
  checkHasNextVersion,
  checkInstallTime,
  checkLevelIsBehind,
  olderNodesOf,
  checkStrandsNone,
  vmsIn,
} from './checks.ts';
import { checkPreparations, warnOfPreparations } from './preparations.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { mayStayInSetup } from '../roles/drain-rest.ts';

/** Restarts a host into Setup. */
export const beginSetup = (
  ctx: Ctx,
  host: HostId,
  upgrade: NonNullable<Host['upgrade']>,
  cause: CauseId,
): void => {
  ctx.edit('hosts', host).upgrade = upgrade;
  const data = { os: OS_NAMES[upgrade.os] };
  beginShutdown(ctx, host, true, ctx.emit('hostUpgrading', { host }, { data, cause }));
};

const rolesOn = (world: ReadWorld, id: HostId): GroupId[] => {
  const { node, cluster } = world.hosts[id];
  return world.clusters[cluster!].groups.filter(
    (group) => world.groups[group].kind === 'vm' && world.groups[group].owner === node,
  );
};

/** Refuses to strand `own`. It names those of the other nodes too, so that mixed mode need be ended only once. */
const checkVersions = (world: ReadWorld, id: HostId, own: readonly VmId[], os: ClusterOs): CheckResult => {
  const { cluster } = world.hosts[id];
  return (
    checkStrandsNone(world, own, os, 'host') &&
    checkStrandsNone(world, cluster ? vmsIn(world, cluster) : own, os, 'host')
  );
};

/** A role that does not run may stay, unless the next version cannot run it. */
const checkDrained = (world: ReadWorld, id: HostId, os: ClusterOs): CheckResult => {
  const { name: host, node, cluster, evacuation } = world.hosts[id];
  const groups = rolesOn(world, id);
  const vms = groups.flatMap((group) => vmsOf(world, group));
  const isPaused = world.nodes[node!].paused && evacuation === null;
  // If a drain has left such a role behind, or has no older node to move it to, the refusal must not ask for one.
  const isDrainFutile = isPaused || olderNodesOf(world, cluster!).length === 1;
  const isReady = isPaused && groups.every((group) => mayStayInSetup(world, group));
  return (
    (isDrainFutile ? checkVersions(world, id, vms, os) : null) ??
    (isReady ? null : refuse('node-not-drained', 'host', { host }))
  );
};

const checkEmpty = (world: ReadWorld, id: HostId): CheckResult => {
  const { name: host, vms, shells } = world.hosts[id];
  const names = [...vms, ...shells].map((vm) => world.vms[vm].name);
  return names.length === 0 ? null : refuse('host-runs-vms', 'host', { host, vms: listed(names, 4) });
};

/** A host outside of clusters must not be on its way into one. */
const checkSpare = (world: ReadWorld, id: HostId, os: ClusterOs): CheckResult => {
  const host = world.hosts[id];
  if (host.cluster === null) return checkHostUnclustered(world, id);
  if (isAhead(host, world.clusters[host.cluster])) return checkLevelIsBehind(world, host.cluster, id);
  return (
    checkAlike(world, host.cluster, id) ??
    checkHasNoRun(world, host.cluster, 'host') ??
    checkPreparations(world, { cluster: host.cluster, host: id }) ??
    checkDrained(world, id, os)
  );
};

export const upgradeHost: CommandRule<'upgradeHost'> = (ctx, { host, installMinutes }) => {
  const { world } = ctx;
  const unknown = checkKnownHost(world, host, 'host');
  if (unknown) return unknown;
  const installed = installedOn(world, host);
  const os = nextVersion(installed)!;
  const refusal =
    checkHasNextVersion(world.hosts[host].name, installed, 'host') ??
    checkInstallTime(installMinutes) ??
    checkPoweredOn(world, host) ??
    checkStaysOn(world, host) ??
    checkServiceAnswers(world, host) ??
    checkSpare(world, host, os) ??
    checkEmpty(world, host) ??
    checkVersions(world, host, localVmsOf(world, host), os);
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'upgradeHost', { host });
  const { cluster } = world.hosts[host];
  const warned = cluster && warnOfPreparations(ctx, { cluster, host }, cause);
  beginSetup(
    ctx,
    host,
    { os, ms: installMinutes * MINUTE, updateLevel: offeredIn(world).updates.length },
    cause,
  );
  return { ok: true, value: { job, ...warned } };
};
