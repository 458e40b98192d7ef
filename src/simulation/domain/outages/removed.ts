/** Names for objects that were removed while events, outages and jobs still refer to them. */
import type { SimEvent, SimEventName } from '../events.ts';
import type { AppKey, GuestKey } from '../machines/guests.ts';
import type { AnyId, ArrayId, ClusterId, HostId, NodeId } from '../ids.ts';
import type { CurveKey } from '../load/curves.ts';
import type { Vm } from '../records/virtual-machines.ts';
import type { SimMs } from '../units.ts';

/** The inputs of a removed machine's load, besides its application. `arrays` has an entry for each disk. */
type Size = Pick<Vm, 'vcpus' | 'ramMB' | 'load' | 'integrationServices'> & { arrays: ArrayId[] };

/**
 * The time from a virtual machine's first availability to its deletion, and the fields that decide its service. Without
 * `size`, which older versions did not store, its past load is unknown.
 */
type Served = { from: SimMs; to: SimMs; app: AppKey; guest: GuestKey; curve?: CurveKey; size?: Size };

/** The remembered data of a deleted object. `cluster`: that of a highly available virtual machine. */
export type RemovedObject = { name: string; cluster?: ClusterId; served?: Served };

/** An evicted node has the name of its host. */
export type NodeAndHost = [NodeId, HostId];

/** Returns the node and the host of an eviction, or nothing for another event. */
export const evictionOf = ({ kind, ids, data }: SimEvent): NodeAndHost[] =>
  kind === 'nodeEvicted' && data?.node ? [[data.node as NodeId, ids.host!]] : [];

/** Events that name a node and its own host. */
const OF_SERVICE: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'nodeLeaving',
  'serviceLeft',
  'serviceStopped',
  'serviceDisowned',
  'serviceKilled',
  'serviceStarted',
]);
/** Events and their direct causes, of which one names a node and the other its host. */
const CAUSED_BY: Partial<Record<SimEventName, SimEventName[]>> = {
  heartbeatLost: ['hostPowerLost', 'hostStopError'],
  vmStarting: ['configurationOnline'],
  diskReserved: ['groupGoingOnline'],
};

/**
 * Infers pairs of node and host from events. In older stored datacenters an eviction does not name its node, but other
 * events of the node almost always reveal its host.
 */
export const hostsOfNodes = (events: readonly SimEvent[]): NodeAndHost[] => {
  const byId = new Map(events.map((event) => [event.id, event]));
  const inferred = events.flatMap(({ kind, ids, cause }): NodeAndHost[] => {
    const before = byId.get(cause);
    const isLinked = before !== undefined && CAUSED_BY[kind]?.includes(before.kind);
    const { node, host } = OF_SERVICE.has(kind) ? ids : isLinked ? { ...before.ids, ...ids } : {};
    return node && host ? [[node, host]] : [];
  });
  return [...inferred, ...events.flatMap(evictionOf)];
};

/** Fallback names by id prefix. A witness is the only resource that is removed without its name being kept. */
const WITHOUT_NAME: Partial<Record<string, string>> = {
  node: 'an evicted node',
  resource: 'File Share Witness',
};

/** Returns a fallback name for an object whose name is unknown. */
export const removedName = (id: AnyId): string => WITHOUT_NAME[id.slice(0, id.indexOf(':'))] ?? id;
