/** A node's cluster service: it starts, then joins the running cluster or forms one with the other waiting nodes. */
import type { CauseId, ClusterId, ComponentId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { pending } from '../../kernel/queue.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { adviseShare } from '../quorum/advice.ts';
import { lacksQuorum, livingMembers, beginComponent } from './component.ts';
import { isDatabaseStale, readDatabase } from '../quorum/database.ts';
import { failBack, nodeIsAvailable } from '../groups/failback.ts';
import { comeInTime } from './come-in-time.ts';
import { watchForced } from './meeting.ts';
import { turnAway } from './quarantine.ts';
import { emitOutvoted } from '../quorum/outvoted.ts';
import { sufficeWithWitness, votesOf } from '../quorum/quorum.ts';
import { reweighSoon } from '../quorum/weights.ts';
import { fullyConnected, hasConnectivity, connectedParts, reaches } from './routes.ts';
import { nodeNamesText } from './silence.ts';
import { failStart, failUnable, isAuthenticated, isUnfit } from './start-failure.ts';
import { takeOver } from '../groups/takeover.ts';
import { noteUnsyncedChange } from '../quorum/unsynced-changes.ts';
import {
  arbitrationMs,
  claimWitness,
  whyNotWon,
  witnessNameIn,
  witnessOnline,
  witnessReachedBy,
} from '../quorum/witness.ts';
import { lacksDisk } from '../quorum/witness-reach.ts';

/** Rule: the service starts automatically after boot, or is restarted. */
export const serviceStarts: Rule = (ctx, ids) => {
  const id = ids.node ?? ctx.world.hosts[ids.host!].node;
  if (!id || ctx.world.nodes[id].phase.kind !== 'stopped') return;
  // A host that is shutting down does not start the service.
  if (ctx.world.hosts[ctx.world.nodes[id].host].goingDown !== null) return;
  startService(ctx, id, ctx.cause);
};

/** Starts a node's cluster service, automatically or for an administrator. */
export const startService = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  if (turnAway(ctx, id, cause)) return;
  const eventId = ctx.emit('serviceStarted', { node: id, host: ctx.world.nodes[id].host }, { cause });
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'joining', since: ctx.world.now, contactAt: null, until: null };
  node.timer = null;
  if (!hasConnectivity(ctx.world, id))
    ctx.emit('noConnectivity', { node: id, cluster: node.cluster }, { cause: eventId });
  discoverCluster(ctx, id, eventId);
};

/** Rule: a joining node searches for the cluster again, because one has formed or the one it found is gone. */
export const lookForCluster: Rule<'node'> = (ctx, ids) => discoverCluster(ctx, ids.node, ctx.cause);

/**
 * Whether the cluster is running and a node reaches all its active members. Otherwise the node stays Joining (rule
 *
 */
const reachesMembers = (world: ReadWorld, id: NodeId): boolean =>
  world.clusters[world.nodes[id].cluster].component !== null && unreachableMembers(world, id).length === 0;

const activeMembers = (world: ReadWorld, id: NodeId): NodeId[] => {
  const { component } = world.clusters[world.nodes[id].cluster];
  const members = component === null ? [] : world.components[component].members;
  return members.filter((member) => world.nodes[member].phase.kind === 'active');
};

const unreachableMembers = (world: ReadWorld, id: NodeId): NodeId[] =>
  activeMembers(world, id).filter((member) => !reaches(world, id, member));

const emitJoinProblem = (
  ctx: Ctx,
  id: NodeId,
  eventName: 'joinUnheard' | 'joinBroken',
  cause: CauseId,
): void => {
  const { cluster } = ctx.world.nodes[id];
  ctx.emit(
    eventName,
    { node: id, cluster },
    { data: { others: nodeNamesText(ctx.world, unreachableMembers(ctx.world, id)) }, cause },
  );
};

/** Whether a node reaches a member with forced quorum. If so, it joins that member or waits. */
const reachesForced = (world: ReadWorld, id: NodeId): boolean => {
  const { forced } = world.clusters[world.nodes[id].cluster];
  return forced !== null && livingMembers(world, forced).some((member) => reaches(world, id, member));
};

const isForming = (world: ReadWorld, id: NodeId): boolean => {
  const { phase } = world.nodes[id];
  return phase.kind === 'forming' && !phase.forced;
};

/** Makes waiting nodes search again after reachability has changed. Forming nodes that lost contact start over. */
export const rediscoverCluster = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  const { nodes, component } = ctx.world.clusters[id];
  const forming = nodes.filter((node) => isForming(ctx.world, node));
  const apart = (a: NodeId) => forming.some((b) => a !== b && !reaches(ctx.world, a, b));
  if (forming.some((node) => apart(node) || !hasConnectivity(ctx.world, node)))
    return leaveForming(ctx, id, cause);
  for (const node of waiting(ctx.world, id)) {
    const { phase } = ctx.world.nodes[node];
    if (component === null || (phase.kind === 'joining' && phase.contactAt === null))
      ctx.after(0, 'cluster.lookForCluster', { node }, { class: PRIORITY.heartbeat, cause });
  }
};

/**
 * Searches for a cluster to join. A node polls every second from the start of its service, but only the poll that finds
 * a member is simulated (rule R-16).
 */
const discoverCluster = (ctx: Ctx, id: NodeId, cause: CauseId): void => {
  // The node may have been evicted meanwhile.
  if (ctx.world.nodes[id] === undefined) return;
  const { phase, cluster } = ctx.world.nodes[id];
  if (phase.kind !== 'joining' || phase.contactAt !== null) return;
  if (lacksQuorum(ctx.world, cluster) && !reachesForced(ctx.world, id)) return countSoon(ctx, cluster, cause);
  if (!reachesMembers(ctx.world, id)) {
    ctx.edit('nodes', id).timer = null;
    // Event 1572 is logged only if the node reaches some of the members.
    if (unreachableMembers(ctx.world, id).length < activeMembers(ctx.world, id).length)
      emitJoinProblem(ctx, id, 'joinUnheard', cause);
    return;
  }
  const t = timingOf(ctx.world);
  const owner = { kind: 'nodes', id } as const;
  const sinceLast = (ctx.world.now - phase.since) % t.joinPoll;
  if (sinceLast > 0)
    return ctx.after(
      t.joinPoll - sinceLast,
      'cluster.lookForCluster',
      { node: id },
      { class: PRIORITY.heartbeat, owner, cause },
    );
  if (!isAuthenticated(ctx, id)) return failStart(ctx, id, 'joinUnauthenticated', cause);
  if (isUnfit(ctx.world, id)) return failStart(ctx, id, 'joinUnfit', cause);
  if (lacksDisk(ctx.world, cluster, ctx.world.nodes[id].host))
    return failStart(ctx, id, 'joinWithoutDisk', cause);
  const { now } = ctx.world;
  const until = now + t.join;
  ctx.edit('nodes', id).phase = { kind: 'joining', since: phase.since, contactAt: now, until };
  ctx.after(t.join, 'cluster.joinEnds', { node: id }, { class: PRIORITY.regroup, owner, cause });
};

/**
 * Rule: a joining node refreshes its configuration and becomes a member. It must retry if the members are regrouping or
 * one does not respond (rule R-15).
 */
export const joinEnds: Rule<'node'> = (ctx, ids) => {
  const node = ctx.edit('nodes', ids.node);
  const cluster = ctx.world.clusters[node.cluster];
  if (node.phase.kind !== 'joining' || cluster.component === null) return;
  if (!reachesMembers(ctx.world, node.id)) {
    emitJoinProblem(ctx, node.id, 'joinBroken', ctx.cause);
    node.phase = { kind: 'joining', since: node.phase.since, contactAt: null, until: null };
    return;
  }
  const component = ctx.edit('components', cluster.component);
  if (component.phase.kind !== 'stable' || component.silences.length > 0) {
    ctx.after(timingOf(ctx.world).joinPoll, 'cluster.joinEnds', ids, {
      class: PRIORITY.regroup,
      owner: { kind: 'nodes', id: node.id },
    });
    return;
  }
  component.members = [...component.members, node.id].sort(
    (a, b) => ctx.world.nodes[a].number - ctx.world.nodes[b].number,
  );
  node.phase = { kind: 'active', since: ctx.world.now, component: component.id };
  node.dbEpoch = cluster.dbEpoch;
  noteUnsyncedChange(ctx, cluster.id, null);
  ctx.edit('clusters', cluster.id).epoch += 1;
  const eventId = ctx.emit('nodeJoined', { node: node.id, cluster: cluster.id });
  if (cluster.forced !== null) {
    ctx.after(0, 'cluster.countAgain', { cluster: cluster.id }, { class: PRIORITY.quorum, cause: eventId });
    watchForced(ctx, cluster.id, eventId);
  }
  reweighSoon(ctx, cluster.id, eventId);
  if (!node.paused) nodeIsAvailable(ctx, node.id, eventId);
};

// ------------------------------------------------------------------------------------------------ forming

const waiting = (world: ReadWorld, cluster: ClusterId): NodeId[] => {
  const { nodes } = world.clusters[cluster];
  return nodes.filter((id) => world.nodes[id].phase.kind === 'joining');
};

const ableToForm = (world: ReadWorld, cluster: ClusterId): NodeId[] =>
  waiting(world, cluster).filter((node) => hasConnectivity(world, node) && !reachesForced(world, node));

/** Sets of waiting nodes that can all talk to each other; the largest first, then the one with the lowest number. */
const formingSets = (world: ReadWorld, cluster: ClusterId): NodeId[][] => {
  const talk = (a: NodeId, b: NodeId) => reaches(world, a, b);
  return connectedParts(ableToForm(world, cluster), talk)
    .map((part) => fullyConnected(part, talk, null))
    .toSorted((a, b) => b.length - a.length);
};

/**
 * Schedules an attempt to form the cluster after all services that start at this instant, so that they form it
 * together.
 */
export const countSoon = (ctx: Ctx, cluster: ClusterId, cause: CauseId): void =>
  ctx.after(0, 'cluster.tryForm', { cluster }, { class: PRIORITY.quorum, cause });

/**
 * Returns the set of nodes that is already arbitrating for the witness, if any. It takes precedence over another set
 * that needs the witness (rule R-44).
 */
const waitingSet = (world: ReadWorld, id: ClusterId): NodeId[] | undefined => {
  const { formWait } = world.clusters[id];
  return formingSets(world, id).find((set) => set.some((node) => formWait?.nodes.includes(node)));
};

/** Whether the nodes have enough votes, or would have with a witness that they can reach. */
const mayForm = (world: ReadWorld, id: ClusterId, nodes: readonly NodeId[]): boolean => {
  const { votes, need } = votesOf(world, id, nodes, false);
  return (
    votes >= need || (sufficeWithWitness(world, id, nodes) && witnessReachedBy(world, id, nodes) !== null)
  );
};

/**
 * Rule: waiting nodes with enough votes begin to form the cluster. If they need the witness's vote, they arbitrate for
 * it first. If that would not be enough, they wait for more nodes.
 */
export const tryForm: Rule<'cluster'> = (ctx, ids) => {
  const id = ids.cluster;
  const { cause } = ctx;
  const cluster = ctx.world.clusters[id];
  if (!lacksQuorum(ctx.world, id)) return;
  const forming = cluster.nodes.filter((node) => isForming(ctx.world, node));
  if (forming.length > 0) {
    if (comeInTime(ctx.world, ableToForm(ctx.world, id), forming)) leaveForming(ctx, id, cause);
    return;
  }
  const sets = formingSets(ctx.world, id);
  const nodes = sets.find((set) => mayForm(ctx.world, id, set)) ?? sets.at(0) ?? [];
  const { votes, need } = votesOf(ctx.world, id, nodes, false);
  if (nodes.length === 0 || !sufficeWithWitness(ctx.world, id, nodes)) {
    emitOutvoted(ctx, id, nodes);
    return stopWaiting(ctx, id);
  }
  if (failUnable(ctx, nodes)) return countSoon(ctx, id, cause);
  if (votes >= need) return form(ctx, id, nodes, cause);
  if (witnessReachedBy(ctx.world, id, nodes) === null) return formFails(ctx, id);
  if (waitingSet(ctx.world, id) !== undefined) return;
  stopWaiting(ctx, id);
  const ms = arbitrationMs(ctx.world, id);
  ctx.edit('clusters', id).formWait = { since: ctx.world.now, until: ctx.world.now + ms, nodes };
  ctx.after(
    ms,
    'cluster.formWaitEnds',
    { cluster: id },
    { class: PRIORITY.quorum, owner: { kind: 'clusters', id }, cause },
  );
};

/** Cancels the wait for the witness's vote, or for the next attempt to get it. */
const stopWaiting = (ctx: Ctx, id: ClusterId): void => {
  const { formWait, timer } = ctx.world.clusters[id];
  if (formWait === null && timer === null) return;
  const cluster = ctx.edit('clusters', id);
  cluster.formWait = null;
  cluster.timer = null;
};

/**
 * Rule: the arbitration of the waiting nodes ends, and they form the cluster with the witness's vote. If they cannot
 * win the witness (event 1573) or their database is stale, they retry after the service restart delay.
 */
export const formWaitEnds: Rule<'cluster'> = (ctx, ids) => {
  const id = ids.cluster;
  const nodes = waitingSet(ctx.world, id);
  ctx.edit('clusters', id).formWait = null;
  if (!lacksQuorum(ctx.world, id) || nodes === undefined) return;
  // Forcing quorum on a node meanwhile may have changed the votes.
  if (ctx.world.clusters[id].votes && !sufficeWithWitness(ctx.world, id, nodes))
    return countSoon(ctx, id, ctx.cause);
  if (failUnable(ctx, nodes)) return countSoon(ctx, id, ctx.cause);
  if (whyNotWon(ctx.world, id, nodes) !== null) return formFails(ctx, id);
  if (!isDatabaseStale(ctx.world, id, nodes)) return form(ctx, id, nodes, ctx.cause);
  const why = ctx.world.clusters[id].quorumModel === 'NCM' ? 'formWithoutNewest' : 'databaseStale';
  for (const node of nodes) failStart(ctx, node, why, ctx.cause);
  countSoon(ctx, id, ctx.cause);
};

/**
 * Emits event 1573, because the witness is needed but unavailable, and retries after the service restart delay (rule
 *
 */
const formFails = (ctx: Ctx, id: ClusterId): void => {
  const wait = timingOf(ctx.world).serviceRestart;
  const { timer } = ctx.world.clusters[id];
  // Every service that starts can get here. If a retry is already scheduled, the node waits for it, so the event is
  // logged once per attempt.
  if (pending(ctx.world.queue).some(({ seq, rule }) => seq === timer && rule === 'cluster.tryForm')) return;
  stopWaiting(ctx, id);
  const eventId = ctx.emit(
    'formFailed',
    { cluster: id },
    { data: { witness: witnessNameIn(ctx.world, id) } },
  );
  ctx.after(
    wait,
    'cluster.tryForm',
    { cluster: id },
    { class: PRIORITY.quorum, owner: { kind: 'clusters', id }, cause: eventId },
  );
};

/** Rule: the file share or cloud witness is usable again, so waiting nodes try to form the cluster immediately. */
export const shareBack: Rule<'cluster'> = (ctx, ids) => {
  if (lacksQuorum(ctx.world, ids.cluster)) countSoon(ctx, ids.cluster, ctx.cause);
};

const form = (ctx: Ctx, id: ClusterId, nodes: NodeId[], cause: CauseId): void => {
  stopWaiting(ctx, id);
  const without = votesOf(ctx.world, id, nodes, false);
  const count = votesOf(ctx.world, id, nodes, without.votes < without.need);
  const eventId = ctx.emit(
    'clusterForming',
    { cluster: id, node: nodes[0] },
    { data: { votes: count.votes, total: count.total, need: count.need }, cause },
  );
  const ms = timingOf(ctx.world).form;
  for (const node of nodes) {
    const edited = ctx.edit('nodes', node);
    edited.phase = { kind: 'forming', since: ctx.world.now, until: ctx.world.now + ms };
    edited.timer = null;
  }
  // The node with the lowest number forms the cluster, and the others become Up with it.
  ctx.after(
    ms,
    'cluster.formed',
    { cluster: id, node: nodes[0] },
    { class: PRIORITY.quorum, owner: { kind: 'nodes', id: nodes[0] }, cause: eventId },
  );
};

/** Returns the forming nodes to Joining and recounts their votes, after the set of waiting or forming nodes has changed. */
export const leaveForming = (ctx: Ctx, id: ClusterId, cause: CauseId): void => {
  if (!lacksQuorum(ctx.world, id)) return;
  for (const node of ctx.world.clusters[id].nodes) {
    const { phase } = ctx.world.nodes[node];
    if (phase.kind !== 'forming' || phase.forced) continue;
    const edited = ctx.edit('nodes', node);
    edited.phase = { kind: 'joining', since: phase.since, contactAt: null, until: null };
    edited.timer = null;
  }
  countSoon(ctx, id, cause);
};

/** Rule: the cluster has formed, and its groups come online on the members. */
export const formed: Rule<'cluster'> = (ctx, ids) => {
  const id = ids.cluster;
  const members = ctx.world.clusters[id].nodes.filter((node) => isForming(ctx.world, node));
  const component = beginComponent(ctx, id, members);
  const eventId = ctx.emit('clusterFormed', { cluster: id, node: members[0], component });
  for (const node of members.slice(1)) ctx.emit('nodeJoined', { node, cluster: id }, { cause: eventId });
  takeCluster(ctx, id, component, eventId);
};

/** Makes a membership the running cluster: it takes over the groups, and brings the witness online or claims it. */
export const takeCluster = (ctx: Ctx, id: ClusterId, component: ComponentId, eventId: CauseId): void => {
  const { members } = ctx.world.components[component];
  const cluster = ctx.edit('clusters', id);
  cluster.component = component;
  cluster.downSince = null;
  cluster.epoch += 1;
  const { votes, need } = votesOf(ctx.world, id, members, false);
  readDatabase(ctx, id, component, votes < need && cluster.forced !== component, eventId);
  adviseShare(ctx, id, eventId);
  const coreOwner = takeOver(ctx, id, 'clusterStart', eventId);
  for (const group of cluster.groups) failBack(ctx, group, eventId);
  if (cluster.witness !== null && coreOwner !== null) {
    if (votes < need && cluster.forced !== component)
      witnessOnline(ctx, id, witnessReachedBy(ctx.world, id, [coreOwner, ...members]) ?? coreOwner, eventId);
    else claimWitness(ctx, id, coreOwner, eventId);
  }
  for (const node of waiting(ctx.world, id))
    ctx.after(0, 'cluster.lookForCluster', { node }, { class: PRIORITY.heartbeat, cause: eventId });
  watchForced(ctx, id, eventId);
  reweighSoon(ctx, id, eventId);
};

/** Rule: cancels the pending restart of the cluster service when its host is off. */
export const staysStopped: Rule<'host'> = (ctx, ids) => {
  const { node: id } = ctx.world.hosts[ids.host];
  if (id === null) return;
  const node = ctx.edit('nodes', id);
  node.timer = null;
  if (node.phase.kind === 'stopped') node.phase = { ...node.phase, restartAt: null };
};
