/** Checks membership and votes over time: I-11, I-22, I-23, I-24, I-36. */
import type { SimEventName } from '../../domain/events.ts';
import { votesNeeded } from '../../domain/clusters/quorum.ts';
import { countAmong, countingModel, votersOf } from '../../domain/clusters/votes.ts';
import type { SimMs } from '../../domain/units.ts';
import type { World } from '../kernel/world.ts';
import type { Watch, Watches } from './trace-watch.ts';
import { wrongVotes } from './watch-votes.ts';

const totalOf = (cluster: World['clusters'][string]): number => countAmong(cluster, [], false).total;

/** A node stops being active for one of these reasons (I-22). */
const ENDS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'hostPowerLost',
  'hostStopError',
  'hostForcedOff',
  'serviceLeft',
  'serviceKilled',
  'serviceStopped',
  'serviceStartFailed',
  'joinQuarantined',
  'quorumLost',
]);

/** Events that make a node a member. */
const JOINS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'nodeJoined',
  'clusterFormed',
  'clusterForced',
]);

/** Returns the newest configuration version that a quorum of votes holds, so that every other quorum includes it. */
const durable = (world: World, id: string): number => {
  const cluster = world.clusters[id];
  const model = countingModel(cluster);
  const copies = model === 'DO' ? [] : votersOf(cluster).map((node) => world.nodes[node].dbEpoch);
  if (model !== 'NM') copies.push(cluster.witnessEpoch);
  return copies.toSorted((a, b) => b - a)[votesNeeded(totalOf(cluster)) - 1] ?? 0;
};

export const watchQuorum = (start: World): Watches => {
  const kinds = new Map<number, SimEventName>();
  const removed = new Set<string>();
  /** Nodes that left the membership on their own and have not rejoined. */
  const left = new Set<string>();
  /**
   * Nodes whose service runs but that are not members yet. Stopping is then not a departure, and peers may still remove
   * them for an earlier crash.
   */
  const waiting = new Set<string>();
  const epochs = new Map<string, number>();
  /**
   * Clusters whose vote configuration changed. If that cost the quorum, a later quorum may lack its latest
   * version.
   */
  const reconfigured = new Set<string>();
  /** Clusters started with forced quorum, which discards newer versions on other nodes. */
  const forced = new Set<string>();
  const configured = new Map(Object.values(start.clusters).map((c) => [c.id, totalOf(c)]));
  let faultAt: SimMs | null = null;

  const votes: Watch = ({ kind, data, ids: { cluster }, id }) => {
    if (kind === 'clusterCreated' || kind === 'votesChanged') configured.set(cluster!, Number(data!.total));
    if (kind === 'quorumChanged' || kind === 'nodeEvicted' || kind === 'nodeAdded') {
      configured.set(cluster!, Number(data!.total));
      reconfigured.add(cluster!);
    }
    if (data?.need === undefined || cluster === undefined) return [];
    const total = configured.get(cluster)!;
    return data.total === total && data.need === votesNeeded(total)
      ? []
      : [`I-11 fact ${id} counts ${data.need} of ${data.total} votes, configured are ${total}`];
  };

  const membership: Watch = ({ kind, ids: { cluster, node, component }, data, id }) => {
    if (cluster !== undefined && kind === 'quorumForced') forced.add(cluster);
    if (
      kind === 'changesLost' &&
      !forced.has(cluster!) &&
      Number(data!.version) < (epochs.get(cluster!) ?? 0)
    )
      return [`I-36 fact ${id} forgets what a quorum knew, and nobody was forced`];
    if (kind === 'quorumLost' && Number(data!.votes) >= Number(data!.need))
      return [`I-23 fact ${id} stops a cluster that has quorum`];
    if (node === undefined) return [];
    if (kind === 'serviceLeft' && !waiting.has(node)) left.add(node);
    if (kind === 'serviceStarted' || kind === 'quorumForced') waiting.add(node);
    if (JOINS.has(kind)) for (const nodes of [left, waiting]) nodes.delete(node);
    if (kind === 'nodeRemoved' || kind === 'nodeRemovedThere') {
      const key = `${component}|${node}`;
      if (left.has(node)) return [`I-24 fact ${id} removes ${node}, which has left by itself`];
      if (removed.has(key)) return [`I-24 fact ${id} removes ${node} a second time`];
      removed.add(key);
    }
    if (kind === 'nodeJoined') for (const key of removed) if (key.endsWith(`|${node}`)) removed.delete(key);
    return [];
  };

  return {
    fact: (event, world) => {
      kinds.set(event.id, event.kind);
      if (event.kind === 'faultInjected') faultAt = event.at;
      return [...votes(event, world), ...membership(event, world)];
    },
    instant: (world) => {
      const wrong: string[] = [];
      for (const { name, phase } of Object.values(world.nodes))
        if (phase.kind === 'stopped' && phase.because !== 0 && !ENDS.has(kinds.get(phase.because)!))
          wrong.push(`I-22 ${name} is Down because of ${kinds.get(phase.because)}`);
      for (const { id, name, dbEpoch } of Object.values(world.clusters)) {
        wrong.push(...wrongVotes(world, id, faultAt));
        if (totalOf(world.clusters[id]) !== configured.get(id))
          wrong.push(`I-11 the votes of ${name} changed, and nobody changed its configuration`);
        if (dbEpoch < (epochs.get(id) ?? 0) && !forced.has(id))
          wrong.push(`I-36 the database of ${name} is older than it was`);
        const known = reconfigured.delete(id) ? 0 : (epochs.get(id) ?? 0);
        epochs.set(id, Math.max(known, durable(world, id)));
      }
      return wrong;
    },
  };
};
