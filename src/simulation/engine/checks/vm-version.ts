/** Whether a target host supports the configuration version of a virtual machine (R-1600). */
import { OS_KEYS, OS_NAMES, OS_YEARS, type ClusterOs } from '../../domain/versions/cluster-os.ts';
import type { ClusterId, HostId, VmId } from '../../domain/ids.ts';
import {
  defaultVmVersion,
  hostsRunning,
  vmVersionOf,
  vmVersionsOn,
  type VmVersion,
} from '../../domain/machines/vm-versions.ts';
import { installedOn, newerNodesOf, versionOn } from '../hardware/version.ts';
import { versionOf } from '../hyperv/vm-files.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { refuse, type CheckResult } from './command-rule.ts';
import { vmMemoryMB } from '../../domain/hosts/memory.ts';
import { listed } from '../../domain/text/listed.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { freeMemoryMB } from '../hardware/free-memory.ts';
import { poolOfCluster } from '../hardware/pools.ts';
import { isActiveNode } from '../cluster/resources/resource.ts';

/** Returns undefined if the virtual machine has no version that a move would keep. */
export const configurationOf = (world: ReadWorld, id: VmId): VmVersion | undefined =>
  world.vms[id].esx ? undefined : vmVersionOf(world.vms[id], versionOf(world, id));

export const clusterOfVm = ({ vms, groups, hosts }: ReadWorld, id: VmId): ClusterId | null => {
  const { group, lastHost } = vms[id];
  return (group === null ? hosts[lastHost] : groups[group]).cluster;
};

/** Whether the older nodes can do without the newer ones: in every site, with their memory, and with their pool. */
const canEvict = (world: ReadWorld, cluster: ClusterId, newer: readonly HostId[]): boolean => {
  const hosts = world.clusters[cluster].nodes.map((node) => world.hosts[world.nodes[node].host]);
  const older = hosts.filter(({ id }) => !newer.includes(id));
  const leaving = newer.flatMap((id) => world.hosts[id].vms);
  return (
    hosts.every(({ site }) => older.some((it) => it.site === site)) &&
    // A pool refuses the drain of a second server.
    (!poolOfCluster(world, cluster) || (newer.length === 1 && older.length > 1)) &&
    sumOf(leaving, (vm) => vmMemoryMB(world.vms[vm].ramMB)) <=
      sumOf(older, ({ id }) => freeMemoryMB({ world }, id))
  );
};

/**
 * Returns the next step of a refusal for `vms`, which the newer nodes of a cluster in mixed mode cannot run. The
 * upgrade cannot go forward, so the only way leads back (R-2005). Without mixed mode, the usual step stays.
 */
export const wayBack = (world: ReadWorld, cluster: ClusterId | null, vms: string): { next?: string } => {
  const newer = cluster === null ? [] : newerNodesOf(world, cluster);
  if (cluster === null || newer.length === 0) return {};
  const names = listed(newer.map((id) => world.hosts[id].name));
  const back = canEvict(world, cluster, newer)
    ? `Drain and evict ${names}`
    : `Replace ${names} by nodes with ${OS_NAMES[world.clusters[cluster].os]}, one at a time,`;
  const isWhole = world.clusters[cluster].nodes.every(
    (id) => isActiveNode(world, id) && !world.nodes[id].paused,
  );
  const upgrade = `Then shut down ${vms}, and upgrade the configuration version before you add a newer node.`;
  return { next: `${isWhole ? '' : 'Bring all nodes into service. '}${back} to end mixed mode. ${upgrade}` };
};

/** `present` is the operating system of the current host; null in the library. */
type Coming = {
  name: string;
  version: VmVersion | undefined;
  present: ClusterOs | null;
  cluster?: ClusterId | null;
};

export const checkRunsVersion = (
  world: ReadWorld,
  { name: vm, version, present, cluster = null }: Coming,
  to: HostId,
  field: string,
): CheckResult => {
  // A standalone host with no version in the datacenter file can join a cluster of any version, so it never counts as
  // too old.
  const isUnstated = world.hosts[to].cluster === null && world.hosts[to].os === null;
  if (version === undefined || isUnstated) return null;
  const [os, able] = [installedOn(world, to), hostsRunning(version)];
  if (able.includes(os)) return null;
  const facts = { vm, version, host: world.hosts[to].name, os: OS_NAMES[os] };
  if (OS_KEYS.indexOf(os) < OS_KEYS.indexOf(able[0]))
    return refuse('vm-version-too-new', field, { ...facts, first: OS_NAMES[able[0]] });
  const between = able.filter((it) => hostsRunning(defaultVmVersion(it)!).includes(os));
  return present !== null && between.includes(present)
    ? refuse('vm-version-not-upgraded', field, { ...facts, ...wayBack(world, cluster, vm) })
    : refuse('vm-version-too-old', field, {
        ...facts,
        between: between.map((it) => OS_YEARS[it]).join(' or '),
      });
};

export const checkRunsVersionOf = (world: ReadWorld, id: VmId, to: HostId, field = 'to'): CheckResult =>
  checkRunsVersion(
    world,
    {
      name: world.vms[id].name,
      version: configurationOf(world, id),
      present: versionOf(world, id),
      cluster: clusterOfVm(world, id),
    },
    to,
    field,
  );

/** A new virtual machine needs a version that both its host and the functional level of its cluster support. */
export const checkNewVersion = (world: ReadWorld, version: VmVersion, id: HostId): CheckResult => {
  const { name, esx, cluster } = world.hosts[id];
  const own = esx ? [] : vmVersionsOn(installedOn(world, id));
  const possible = own.filter((it) => vmVersionsOn(versionOn(world, id)).includes(it));
  if (possible.includes(version)) return null;
  const [oldest, newest] = [possible.at(0), possible.at(-1)];
  return refuse('vm-version-not-offered', 'configurationVersion', {
    what: own.includes(version) ? `The functional level of ${world.clusters[cluster!].name}` : name,
    version,
    choice: oldest === newest ? 'another host' : `a version from ${oldest} to ${newest}`,
  });
};
