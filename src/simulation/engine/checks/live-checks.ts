/** Preconditions for a live migration. */
import type { HostId, VmId } from '../../domain/ids.ts';
import { can } from '../../domain/versions/versions.ts';
import { networkBetween, subnetsOn } from '../cluster/membership/routes.ts';
import { vmsOf } from '../cluster/resources/resource.ts';
import { lacksNetworkFor } from '../hardware/network.ts';
import { versionOn } from '../hardware/version.ts';
import { offersWhatItUses } from '../hyperv/processors.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { isAtLimit } from './in-flight.ts';
import { checkInOrder, refuse, type CheckResult } from './command-rule.ts';
import { checkMigration, checkRunning } from './vm-checks.ts';
import { roleOf } from '../../domain/roles/settings.ts';

/** Returns the source or target host if it must wait for another live migration. 2008 R2 allows one at a time per node. */
export const busyWith = (world: ReadWorld, vm: VmId, to: HostId): HostId | null => {
  const { lastHost } = world.vms[vm];
  if (can(versionOn(world, lastHost), 'migrationQueue'))
    return [lastHost, to].find((host) => isAtLimit(world, host)) ?? null;
  for (const { live, endedAt, from, to: target } of Object.values(world.migrations)) {
    if (live === null || endedAt !== null) continue;
    if (from === lastHost || target === lastHost) return lastHost;
    if (from === to || target === to) return to;
  }
  return null;
};

/**
 * Refuses a target that lacks processor features in use. The same check decides where a saved state can be restored
 * . A virtual machine that is off boots anywhere.
 */
export const checkProcessorsFit = (world: ReadWorld, vm: VmId, to: HostId): CheckResult => {
  const machine = world.vms[vm];
  const target = world.hosts[to];
  return machine.phase.kind === 'off' || offersWhatItUses(target, machine)
    ? null
    : refuse('processor-unfit', 'to', { vm: machine.name, host: target.name });
};

/** Whether two hosts share a subnet on the network that would carry the memory copy. */
export const haveCommonSubnet = (world: ReadWorld, a: HostId, b: HostId): boolean => {
  const network = networkBetween(world, a, b);
  return (
    network === null ||
    (network !== undefined &&
      subnetsOn(world, a, network).some((subnet) => subnetsOn(world, b, network).includes(subnet)))
  );
};

const checkSharesSubnet = (world: ReadWorld, vm: VmId, to: HostId): CheckResult => {
  const { lastHost, name } = world.vms[vm];
  return haveCommonSubnet(world, lastHost, to)
    ? null
    : refuse('no-common-subnet', 'to', { vm: name, host: world.hosts[to].name });
};

const checkHasLiveMigration = (world: ReadWorld, vm: VmId): CheckResult => {
  const group = world.vms[vm]?.group;
  const cluster = group ? world.clusters[world.groups[group].cluster] : null;
  return cluster && !can(cluster.os, 'liveMigration')
    ? refuse('needs-r2', 'vm', { cluster: cluster.name })
    : null;
};

const checkAlone = (world: ReadWorld, vm: VmId): CheckResult => {
  const group = world.groups[world.vms[vm].group!];
  const count = vmsOf(world, group.id).length;
  return count === 1 ? null : refuse('several-in-group', 'vm', { group: group.name, count });
};

/**
 * Refuses a virtual machine that cannot be live migrated (R-1603). Suggests changing the move type only if the cluster
 * drains its nodes and the type is still live.
 */
export const checkLiveCapable = (world: ReadWorld, id: VmId): CheckResult => {
  const { name: vm, liveMigration, group, lastHost } = world.vms[id];
  if (liveMigration !== false) return null;
  const isDrainedLive =
    can(versionOn(world, lastHost), 'drain') && roleOf(world.groups[group!]).moveType === 'live';
  return refuse(isDrainedLive ? 'vm-needs-move-type' : 'vm-not-live', 'vm', { vm });
};

export const checkLive = (world: ReadWorld, vm: VmId, to: HostId): CheckResult =>
  checkInOrder(
    () => checkHasLiveMigration(world, vm),
    () => checkMigration(world, vm, to),
    () => checkRunning(world, vm),
    () => checkAlone(world, vm),
    () => checkLiveCapable(world, vm),
    () => checkProcessorsFit(world, vm, to),
    () =>
      lacksNetworkFor(world.hosts[to], world.vms[vm])
        ? refuse('network-not-there', 'to', { vm: world.vms[vm].name, host: world.hosts[to].name })
        : null,
    () => checkSharesSubnet(world, vm, to),
  );
