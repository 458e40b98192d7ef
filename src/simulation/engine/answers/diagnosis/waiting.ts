/** Blockers of virtual machines that wait for an isolated node, or are paused until their storage is back. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { HostId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { storageObstacle, awaitsOnlyMounts } from '../../checks/obstacles.ts';
import { memberAbsence } from '../../checks/absence.ts';
import { accessOf, isShared } from '../../hardware/shared-volume.ts';
import { isSetToStart } from '../../hyperv/start-with-host.ts';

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

/** Even an unclustered virtual machine needs its host's cluster service to reach a shared volume (R-1404). */
export const ofClosedVolume = (world: ReadWorld, vm: Machine): Blocker | null => {
  const { group, luns, lastHost: host, phase } = vm;
  const { node, cluster } = world.hosts[host];
  if (group !== null || node === null || cluster === null) return null;
  if (luns.every((lun) => !isShared(world.luns[lun]) || accessOf(world.luns[lun], host) !== null))
    return null;
  if (world.clusters[cluster].component === null) return { kind: 'clusterStopped', cluster };
  const why = memberAbsence(world, node);
  const startsWithHost = phase.kind === 'paused' || isSetToStart(vm);
  return why && { kind: 'notClustered', host: { host, why }, startsWithHost };
};

/** Returns null during the seconds in which the machine's volume is coming online. */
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
  const obstacle = awaitsOnlyMounts(world, vm, host) ? null : storageObstacle(world, vm, host);
  const keepsMemory = obstacle?.kind !== 'pool' || obstacle.why !== 'dataLost';
  return (
    ofClosedVolume(world, vm) ??
    (obstacle && { kind: 'obstacle', obstacle, hosts: [host], others: 0, ...(keepsMemory && { offAt }) })
  );
};
