/** Checks placement. I-13: no group goes to a Paused node. I-32: anti-affinity is honored while there is a choice. */
import type { SimEventName } from '../../domain/events.ts';
import type { GroupId, NodeId } from '../../domain/ids.ts';
import { isEligible } from '../cluster/groups/failover-policy.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';
import type { Watch, Watches } from './trace-watch.ts';

const ENDS_LEAVING: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'serviceStarted',
  'quorumForced',
  'serviceKilled',
  'serviceStopped',
  'hostPowerLost',
  'hostStopError',
  'hostForcedOff',
]);

const hostOf = ({ owner, work }: World['groups'][string]): NodeId | null =>
  work.kind === 'goingOffline' || work.kind === 'changingOwner' ? (work.to ?? owner) : owner;

const whereGroupsAre = (world: World): Map<string, NodeId | null> =>
  new Map(Object.values(world.groups).map((it) => [it.id, hostOf(it)]));

const nodesJoining = (world: World): Set<NodeId> =>
  new Set(Object.values(world.nodes).flatMap(({ id, phase }) => (phase.kind === 'joining' ? [id] : [])));

export const watchPlacement = (start: World): Watches => {
  const paused = new Set<NodeId>(
    Object.values(start.nodes).flatMap((node) => (node.paused ? [node.id] : [])),
  );

  const leaving = new Set<NodeId>();

  const receives: Watch = ({ kind, ids: { node, group, host, vm }, id }, world) => {
    if (kind === 'nodePaused') paused.add(node!);
    if (kind === 'nodeResumed') paused.delete(node!);
    // The Paused flags are part of the configuration that was read.
    if (kind === 'changesLost') {
      paused.clear();
      for (const it of Object.values(world.nodes)) if (it.paused) paused.add(it.id);
    }
    if (kind === 'nodeLeaving') leaving.add(node!);
    // A node that dies while leaving is not leaving anymore, and its peers may still consider it up.
    if (ENDS_LEAVING.has(kind)) leaving.delete(node ?? world.hosts[host!].node!);
    if (kind === 'groupOwnerChanged' && leaving.has(node!) && world.groups[group!].kind !== 'core')
      return [`R-89 fact ${id} gives ${group} to a node that leaves`];
    if (kind === 'groupOwnerChanged' && paused.has(node!) && world.groups[group!].kind !== 'core')
      return [`I-13 fact ${id} gives ${group} to a paused node`];
    const starts = kind === 'vmStarting' || kind === 'vmRestoring';
    const on = starts && world.vms[vm!].group !== null ? world.hosts[host!].node : null;
    return on !== null && paused.has(on) ? [`I-13 fact ${id} starts ${vm} on a paused node`] : [];
  };

  /** Each group's node, updated through the placements of one instant. */
  let hosts = whereGroupsAre(start);
  /** A node that joins later in the same instant is not yet a candidate. */
  let joining = nodesJoining(start);
  const kinds = new Map<number, SimEventName>();
  /** The isolated owner that came back, keyed by the id of the event that reports it. */
  const returned = new Map<number, NodeId>();

  /** Whether a group with anti-affinity to this one is on the node or moving there. */
  const meets = (world: World, group: GroupId, node: NodeId): boolean => {
    const { antiAffinity, cluster } = world.groups[group];
    return world.clusters[cluster].groups.some(
      (other) =>
        other !== group &&
        hosts.get(other) === node &&
        world.groups[other].antiAffinity.some((name) => antiAffinity.includes(name)),
    );
  };

  const apart: Watch = ({ kind, ids: { node, group }, id, cause }, world) => {
    kinds.set(id, kind);
    if (kind === 'nodeJoined' || kind === 'clusterFormed' || kind === 'clusterForced') joining.delete(node!);
    if (kind === 'groupMonitored') returned.set(id, node!);
    if (kind === 'groupStranded') hosts.set(group!, world.groups[group!].owner);
    // Without a takeover, the group returns to a machine that never stopped.
    if (kind === 'groupGoingOnline') hosts.set(group!, node ?? null);
    if (kind !== 'groupTakenOver') return [];
    // When a cluster forms, groups return to their previous nodes. An isolated node keeps the groups that waited for it
    // (R-1353).
    const better =
      kinds.get(cause) === 'clusterFormed' ||
      kinds.get(cause) === 'clusterForced' ||
      returned.get(cause) === node ||
      !meets(world, group!, node!)
        ? undefined
        : world.clusters[world.groups[group!].cluster].nodes.find(
            (other) =>
              !joining.has(other) &&
              isEligible(world as ReadWorld, group!, other) &&
              !meets(world, group!, other),
          );
    hosts.set(group!, node!);
    return better === undefined ? [] : [`I-32 fact ${id} puts ${group} on ${node}, apart on ${better}`];
  };

  return {
    fact: (event, world) => [...receives(event, world), ...apart(event, world)],
    instant: (world) => {
      hosts = whereGroupsAre(world);
      joining = nodesJoining(world);
      return [];
    },
  };
};
