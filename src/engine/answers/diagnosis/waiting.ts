/** Virtual machines that wait for an isolated node, or stand still until their storage is back. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { Fault } from '../../../domain/faults.ts';
import { takesPower } from '../../../domain/faults/power.ts';
import type { ClusterId, HostId, LunId } from '../../../domain/ids.ts';
import { isLocked } from '../../../domain/replica/replica.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { pathObstacle, storageObstacle } from '../../checks/obstacles.ts';
import { memberAbsence } from '../../checks/absence.ts';
import { accessOf, isShared } from '../../hardware/shared-volume.ts';
import { serves } from '../../hardware/lun-access.ts';
import { isSiteDark } from '../../hardware/site-power.ts';
import { isConfigurationUnwell } from '../../cluster/resources/configuration.ts';
import { diskOf } from '../../cluster/resources/resource.ts';
import { volumeRetryAt } from '../../cluster/storage/volume-retry.ts';
import { startFailure } from '../../hyperv/start-checks.ts';
import { isSetToStart } from '../../hyperv/start-with-host.ts';
import { hasOnly, runsOnWith } from './doubts.ts';

type Machine = ReadWorld['vms'][string];

export const ofIsolation = (world: ReadWorld, { group, phase }: Machine): Blocker | null => {
  const unmonitored = group && world.groups[group].unmonitored;
  if (!unmonitored || unmonitored.until === null) return null;
  const { node, until } = unmonitored;
  const isPaused = phase.kind === 'paused';
  const offAt = (isPaused && phase.withoutStorage?.until) || until;
  return {
    kind: 'unmonitored',
    host: world.nodes[node].host,
    until,
    isPaused,
    ...(offAt < until && { offAt }),
  };
};

/** Whether a cluster runs on, and misses only this host. With another fault or absent node, nobody can tell whether its volumes will open. */
const missesOnly = (world: ReadWorld, id: ClusterId, host: HostId): boolean => {
  const { component, nodes } = world.clusters[id];
  if (world.hosts[host].cluster !== id || component === null) return false;
  const others = nodes.filter((node) => world.nodes[node].host !== host);
  const isOwn = (fault: Fault) =>
    'vm' in fault ||
    ('host' in fault && fault.host === host) ||
    takesPower(fault, host, world.hosts[host].site);
  return hasOnly(world, isOwn) && runsOnWith(world, id, others);
};

/** Whether a shared volume may need more than the return of a host: an action, its next try (R-1660), or an owner that is not Paused. */
const staysClosed = (world: ReadWorld, host: HostId, id: LunId): boolean => {
  const [disk, { node }] = [diskOf(world, id), world.hosts[host]];
  if (world.luns[id].maintenance !== null || volumeRetryAt(world, id) !== null) return true;
  if (disk === null) return false;
  const { wanted, state, group } = world.resources[disk];
  const isOpenElsewhere = state === 'Online' && world.groups[group].owner !== node;
  return !wanted || (node !== null && world.nodes[node].paused && !isOpenElsewhere);
};

/** Whether a host will find a LUN when it is back. */
const awaits = (world: ReadWorld, host: HostId, id: LunId): boolean => {
  const lun = world.luns[id];
  const { site } = world.arrays[lun.array];
  if (site !== null && world.sites[site].failover?.endedAt === null) return false;
  const hasPath = pathObstacle(world, host, id) === null;
  if (isShared(lun) && lun.cluster !== null)
    return hasPath && !staysClosed(world, host, id) && missesOnly(world, lun.cluster, host);
  // The repair that gives the host its power also starts the arrays of its site, unless one has failed by itself.
  const hasFailed = allOf(world.faults).some(
    ({ fault }) => fault.kind === 'arrayDown' && fault.array === lun.array,
  );
  const isDarkToo = !hasFailed && site === world.hosts[host].site && isSiteDark(world, site);
  return hasPath || (isDarkToo && !lun.lost && serves({ ...world.arrays[lun.array], down: false }));
};

/** Whether the return of its host is all that it needs. */
export const willStartWithHost = (world: ReadWorld, vm: Machine): boolean => {
  const { lastHost: host, luns, phase } = vm;
  if (!luns.every((lun) => awaits(world, host, lun))) return false;
  if (phase.kind === 'paused') return true;
  const isSound = !isConfigurationUnwell(world, vm.id, host) && !isLocked(vm.replica);
  return isSetToStart(vm) && isSound && startFailure(world, vm, world.hosts[host]) === null;
};

/** Without a role, it still needs the cluster service of its host for a shared volume (R-1404). */
export const ofClosedVolume = (world: ReadWorld, vm: Machine): Blocker | null => {
  const { group, luns, lastHost: host, phase } = vm;
  const { node, cluster, power } = world.hosts[host];
  if (group !== null || node === null || cluster === null) return null;
  if (luns.every((lun) => !isShared(world.luns[lun]) || accessOf(world.luns[lun], host) !== null))
    return null;
  if (world.clusters[cluster].component === null) return { kind: 'clusterStopped', cluster };
  const why = memberAbsence(world, node);
  // One that was turned off after its host had booted has missed its start action.
  const startsWithHost =
    (phase.kind === 'paused' || phase.since < power.since) && willStartWithHost(world, vm);
  return why && { kind: 'notClustered', host: { host, why }, startsWithHost };
};

/**
 * Whether nothing is ahead for a paused machine itself. It cannot be saved, so a failback, a drain or a restart turns it off,
 * and so does the failure of a resource. `doubts.ts` looks at its cluster.
 */
const isLeftInPeace = (world: ReadWorld, vm: Machine, host: HostId): boolean => {
  const { goingDown, evacuation } = world.hosts[host];
  if (vm.queued || goingDown !== null || evacuation !== null) return false;
  if (vm.luns.some((lun) => world.luns[lun].kind === 'plain')) return false;
  if (vm.group === null) return true;
  const { autoFailback, preferredOwners, owner, work } = world.groups[vm.group];
  const mayFailBack = autoFailback && (preferredOwners[0] ?? owner) !== owner;
  return !mayFailBack && work.kind === 'none' && !isConfigurationUnwell(world, vm.id, host);
};

/** Returns null in the seconds in which its volume is coming online. */
export const ofLostStorage = (world: ReadWorld, vm: Machine, host: HostId, offAt: SimMs): Blocker | null => {
  const cluster = world.hosts[host].cluster;
  const component = cluster && world.clusters[cluster].component;
  if (cluster !== null && component === null) return { kind: 'clusterStopped', cluster };
  const unmonitored = vm.group && world.groups[vm.group].unmonitored;
  if (cluster && component && unmonitored) {
    const nodes = world.components[component].members.filter((node) => node !== unmonitored.node).length;
    return (
      ofIsolation(world, vm) ?? { kind: 'deciding', cluster, step: 'heartbeats', host, nodes, until: null }
    );
  }
  const obstacle = storageObstacle(world, vm, host);
  const keepsMemory = obstacle?.kind !== 'pool' || obstacle.why !== 'dataLost';
  const pause = isLeftInPeace(world, vm, host) ? { offAt } : { isPaused: true as const };
  return (
    ofClosedVolume(world, vm) ??
    (obstacle && { kind: 'obstacle', obstacle, hosts: [host], others: 0, ...(keepsMemory && pause) })
  );
};
