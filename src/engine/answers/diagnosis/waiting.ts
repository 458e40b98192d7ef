/** Virtual machines that wait for an isolated node, or stand still until their storage is back. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { HostId } from '../../../domain/ids.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { storageObstacle } from '../../checks/obstacles.ts';

type Machine = ReadWorld['vms'][string];

export const ofIsolation = (world: ReadWorld, { group, phase }: Machine): Blocker | null => {
  const unmonitored = group && world.groups[group].unmonitored;
  if (!unmonitored || unmonitored.until === null) return null;
  const { node, until } = unmonitored;
  return { kind: 'unmonitored', host: world.nodes[node].host, until, isPaused: phase.kind === 'paused' };
};

/** Returns null in the seconds in which its volume is coming online. */
export const ofLostStorage = (world: ReadWorld, vm: Machine, host: HostId, offAt: SimMs): Blocker | null => {
  const { cluster, unmonitored } = world.groups[vm.group!];
  const { component } = world.clusters[cluster];
  if (component === null) return { kind: 'clusterStopped', cluster };
  if (unmonitored) {
    const nodes = world.components[component].members.filter((node) => node !== unmonitored.node).length;
    return (
      ofIsolation(world, vm) ?? { kind: 'deciding', cluster, step: 'heartbeats', host, nodes, until: null }
    );
  }
  const obstacle = storageObstacle(world, vm, host);
  return obstacle && { kind: 'obstacle', obstacle, hosts: [host], others: 0, offAt };
};
