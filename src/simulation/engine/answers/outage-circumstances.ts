/** Finds the stop of a cluster during an outage. It is not in the chain of a machine that was already down. */
import { availabilityChanges, wasClusteredBefore } from '../../domain/outages/availability-changes.ts';
import type { SimEvent } from '../../domain/events.ts';
import type { ClusterId, SimEventId, VmId } from '../../domain/ids.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import { allEvents, eventOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

const clusterOf = ({ vms, groups, removed }: World, vm: VmId): ClusterId | undefined => {
  if (!Object.hasOwn(vms, vm)) return removed[vm]?.cluster;
  const { group } = vms[vm];
  return group === null ? undefined : groups[group].cluster;
};

/** Returns a function that finds the cluster of a virtual machine at an earlier event, from its first change since then. */
const pastClustersIn = (world: World) => {
  let changes: Map<VmId | undefined, SimEvent[]> | undefined;
  return (vm: VmId, at: SimEventId): ClusterId | null | undefined => {
    changes ??= Map.groupBy(availabilityChanges(allEvents(world.history)), ({ ids }) => ids.vm);
    const change = changes.get(vm)?.find(({ id }) => id > at);
    if (!change) return clusterOf(world, vm);
    return wasClusteredBefore(change) ? (change.ids.cluster ?? world.hosts[change.ids.host!]?.cluster) : null;
  };
};

/** Returns a function that finds the cluster's first stop during an outage, after the quorum loss behind it. */
export const circumstancesIn = (world: World) => {
  let stops: SimEvent[] | undefined;
  const clusterAt = pastClustersIn(world);
  return ({ vm, from, to, planned }: Outage & { vm: VmId }): SimEvent[] => {
    if (planned) return [];
    stops ??= allEvents(world.history).filter(({ kind }) => kind === 'clusterDown');
    const stop = stops.find(
      ({ id, at, ids }) => at >= from && at < (to ?? Infinity) && ids.cluster === clusterAt(vm, id),
    );
    if (!stop) return [];
    const decision = eventOf(world.history, stop.cause);
    return decision?.kind === 'quorumLost' ? [decision, stop] : [stop];
  };
};
