/** Preconditions that the actions of a rolling upgrade share. */
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import { hostsRunning, vmVersionsOn, type VmVersion } from '../../../domain/machines/vm-versions.ts';
import { listed } from '../../../domain/text/listed.ts';
import { OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { FUNCTIONAL_LEVELS, INSTALL_MINUTES, nextVersion } from '../../../domain/versions/rolling-upgrade.ts';
import { can } from '../../../domain/versions/versions.ts';
import { checkRange, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { newerNodesOf } from '../../hardware/version.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { hostsOf } from '../updates/readiness.ts';
import { clusterOfVm, wayBack } from '../../checks/vm-version.ts';
import { versionOf } from '../../hyperv/vm-files.ts';

const MAX_NAMES = 4;

export const checkHasNextVersion = (name: string, os: ClusterOs, field: string): CheckResult => {
  if (nextVersion(os)) return null;
  const because = can(os, 'rollingUpgrade') ? 'version-is-newest' : 'no-rolling-upgrade';
  return refuse(because, field, { name, os: OS_NAMES[os] });
};

export const checkInstallTime = (minutes: number): CheckResult =>
  checkRange('installMinutes', 'The time for Setup in minutes', minutes, INSTALL_MINUTES.range);

/** Refuses a second upgrade of `host`, or of all nodes, before the functional level is updated (R-2000). */
export const checkLevelIsBehind = (world: ReadWorld, id: ClusterId, host: HostId | null): CheckResult => {
  const { name: cluster, os } = world.clusters[id];
  return refuse('level-is-behind', host ? 'host' : 'cluster', {
    ...(host ? { name: world.hosts[host].name, runs: 'runs' } : { name: 'All nodes', runs: 'run' }),
    os: OS_NAMES[nextVersion(os)!],
    cluster,
    level: FUNCTIONAL_LEVELS[os]!,
  });
};

/**
 * The version of a virtual machine or pool, called `name`, is upgraded after the functional level (R-2004, R-2006). If
 * the newer nodes cannot run the machine `vm`, that day never comes.
 */
export const checkEndedMixedMode = (
  world: ReadWorld,
  id: ClusterId | null,
  name: string,
  vm?: VmId,
): CheckResult => {
  if (id === null || newerNodesOf(world, id).length === 0) return null;
  const { name: cluster, os } = world.clusters[id];
  const isStranded = vm && strandedBy(world, [vm], nextVersion(os)!).length > 0;
  const way = isStranded && wayBack(world, id, name);
  return refuse('cluster-in-mixed-mode', vm ? 'vm' : 'cluster', { name, cluster, ...way });
};

export const olderNodesOf = (world: ReadWorld, cluster: ClusterId): HostId[] => {
  const newer = newerNodesOf(world, cluster);
  return hostsOf(world, cluster).filter((host) => !newer.includes(host));
};

/** Returns the virtual machines on the nodes of a cluster, with or without a role. */
export const vmsIn = (world: ReadWorld, cluster: ClusterId): VmId[] =>
  allOf(world.vms).flatMap(({ id }) => (clusterOfVm(world, id) === cluster ? id : []));

/** Returns those of `vms` that `os` cannot run. It always runs the default of the version before it. */
export const strandedBy = (world: ReadWorld, vms: readonly VmId[], os: ClusterOs): VmId[] =>
  vms.filter((vm) => {
    const version = world.vms[vm].configurationVersion;
    return version !== undefined && !vmVersionsOn(os).includes(version);
  });

const lastToRun = (version: VmVersion): string => OS_NAMES[hostsRunning(version).at(-1)!];

export const checkStrandsNone = (
  world: ReadWorld,
  vms: readonly VmId[],
  os: ClusterOs,
  field: string,
): CheckResult => {
  const stranded = strandedBy(world, vms, os).map((vm) => world.vms[vm]);
  if (stranded.length === 0) return null;
  const names = listed(
    stranded.map(({ name }) => name),
    MAX_NAMES,
  );
  const { id, configurationVersion } = stranded[0];
  const way = hostsRunning(configurationVersion!).includes(versionOf(world, id))
    ? wayBack(world, clusterOfVm(world, id), names)
    : {
        next: `Move ${names} to a host with ${lastToRun(configurationVersion!)}, and upgrade the configuration version there.`,
      };
  const version = listed([...new Set(stranded.map((vm) => vm.configurationVersion!))]);
  return refuse('upgrade-strands-vm', field, { os: OS_NAMES[os], vms: names, version, ...way });
};

/** A host upgrades only a version that it runs. Microsoft says that of importing and starting; the rest is our model (R-2005). */
export const checkVersionIsRun = (world: ReadWorld, id: VmId): CheckResult => {
  const [{ name: vm, configurationVersion: version }, os] = [world.vms[id], versionOf(world, id)];
  if (version === undefined || hostsRunning(version).includes(os)) return null;
  return refuse('vm-version-not-run', 'vm', { vm, version, os: OS_NAMES[os], between: lastToRun(version) });
};
