/** Selects the causes that the console names for the current outage. */
import type { HostId, SimEventId } from '../../../simulation/domain/ids.ts';
import type { Cause } from '../../../simulation/domain/outages/causes.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { causesAt, lastCauses, laterCauses } from '../headline/trigger.ts';
import { concernsCluster, type OutageContext } from './outage-context.ts';

/** The faults that take storage away. They stop virtual machines without costing a cluster a node. */
export const OF_STORAGE: ReadonlySet<Cause['fault']> = new Set(['arrayDown', 'lunLost']);

/** Returns the events that had taken other nodes from a cluster, if the outage began with its loss of quorum. */
const earlierNodeLosses = ({
  decision: lost,
  since,
  state: { events, tables },
}: OutageContext): SimEventId[] => {
  if (lost?.kind !== 'quorumLost' || lost.at - since > MINUTE) return [];
  const before = events.filter(
    ({ id, ids }) =>
      id < lost.id && (ids.cluster ?? tables.nodes.get(ids.node!)?.cluster) === lost.ids.cluster,
  );
  const changes = before
    .slice(before.findLastIndex(({ kind }) => kind === 'clusterFormed') + 1)
    .filter(({ kind }) => kind === 'nodeRemoved' || kind === 'serviceLeft' || kind === 'nodeJoined');
  return [...new Map(changes.map((it) => [it.ids.node, it])).values()].flatMap(({ id, kind }) =>
    kind === 'nodeJoined' ? [] : id,
  );
};

/** A drill hides these events. */
const firstEventsOf = ({ outages }: OutageContext): SimEventId[] =>
  [...new Set(outages.flatMap(({ because }) => because || []))].sort((a, b) => a - b);

/**
 * Returns the events that took the virtual machines down. While some are still down, only their events count, because
 * the causes for recovered machines do not matter to users.
 */
const causeEventsOf = (context: OutageContext): SimEventId[] => {
  const { state, since, hit, open } = context;
  if (open.length === 0)
    return [...firstEventsOf(context), ...laterCauses(hit, since, state), ...earlierNodeLosses(context)];
  const vms = open.flatMap((id) => state.tables.vms.get(id) ?? []);
  return lastCauses(vms, state.events);
};

/** Returns the latest loss of a host if it counts as a cause, whether or not a virtual machine ran on that host. */
const countedLoss = (context: OutageContext): SimEventId[] => {
  const { state, since, hit, open, loss, undecidedNode, wasStopped } = context;
  if (!loss) return [];
  if (undecidedNode !== null) return [loss.id];
  if (open.length > 0 || hit.length === 1) return [];
  if (!concernsCluster(context, state.tables.hosts.get(loss.ids.host!)?.cluster)) return [];
  // A node that is lost later without a virtual machine has no part in the outage, unless the cluster stops.
  return hit.length === 0 || loss.at - since < MINUTE || wasStopped ? [loss.id] : [];
};

export const outageCausesOf = (context: OutageContext): Cause[] =>
  causesAt([...causeEventsOf(context), ...countedLoss(context)], context.state);

/** Returns the host that failed first, or null if no cause is about a host. */
export const failedHostOf = (causes: readonly Cause[]): HostId | null =>
  causes.find(({ ids }) => ids.host)?.ids.host ?? null;
