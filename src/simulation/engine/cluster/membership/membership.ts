/**
 * Regroup, the protocol that decides which nodes are members. Each set of connected nodes regroups separately, as its
 * own membership (a `Component`; R-32).
 */
import type { CauseId, ComponentId, NodeId } from '../../../domain/ids.ts';
import type { Component, RegroupStage } from '../../../domain/records/failover-cluster.ts';
import type { SimMs } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { votersAmong } from '../../../domain/clusters/votes.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { unmount } from '../../hardware/lun.ts';
import { isOf, livingMembers } from './component.ts';
import { keepMachines } from './isolation.ts';
import { connectedParts, fullyConnected, exchangesHeartbeats } from './routes.ts';
import { leaveForming } from './service.ts';
import { connectionDown, forgetHeard, inheritSilences, nodeNamesText, refreshSilences } from './silence.ts';
import { endComponent, stopWorkOn, terminateService, type ServiceEnd } from './stop.ts';
import { witnessHolder } from '../quorum/witness.ts';

const STAGES: readonly RegroupStage[] = ['opening', 'closing', 'pruning', 'cleanup1', 'cleanup2'];

// ------------------------------------------------------------------------------------------- nodes that go

/** Rule: a host went down and its cluster service with it. */
export const nodeDies: Rule<'host'> = (ctx, ids) => {
  const { node } = ctx.world.hosts[ids.host];
  if (node !== null) serviceEnds(ctx, node, null);
};

/** Rule: the process of the cluster service ended; the Service Control Manager starts it again (rule R-20). */
export const serviceDies: Rule<'node'> = (ctx, ids) => {
  const wait = timingOf(ctx.world).serviceRestart;
  const id = ids.node;
  for (const lun of ctx.world.hosts[ctx.world.nodes[id].host].mounted.slice())
    if (ctx.world.luns[lun].cluster !== null) unmount(ctx, lun);
  keepMachines(ctx, id, true);
  serviceEnds(ctx, id, ctx.world.now + wait);
  ctx.after(
    wait,
    'cluster.serviceStarts',
    { node: id },
    { class: PRIORITY.heartbeat, owner: { kind: 'nodes', id } },
  );
};

/** Marks a node's cluster service as stopped, and abandons its operations in progress. */
const serviceEnds = (ctx: Ctx, id: NodeId, restartAt: SimMs | null): void => {
  const { phase, cluster } = ctx.world.nodes[id];
  const node = ctx.edit('nodes', id);
  node.phase = { kind: 'stopped', since: ctx.world.now, because: ctx.cause, restartAt };
  node.timer = null;
  node.hungUntil = null;
  node.leaving = null;
  if (phase.kind === 'forming' || phase.kind === 'joining') return leaveForming(ctx, cluster, ctx.cause);
  if (phase.kind !== 'active') return;
  stopWorkOn(ctx, id);
  noteMemberLoss(ctx, phase.component, id);
};

/** Terminates an active node's cluster service, which restarts after a minute. Its peers have to detect the loss. */
export const endService = (ctx: Ctx, id: NodeId, cause: CauseId, eventName?: ServiceEnd): void => {
  const { phase } = ctx.world.nodes[id];
  if (phase.kind !== 'active') return;
  terminateService(ctx, id, cause, eventName);
  noteMemberLoss(ctx, phase.component, id);
};

/** Makes the other members start missing a node's heartbeats. If no member is left, the membership ends immediately. */
const noteMemberLoss = (ctx: Ctx, id: ComponentId, node: NodeId): void => {
  if (livingMembers(ctx.world, id).length === 0) endComponent(ctx, id, ctx.cause);
  else refreshSilences(ctx, id, ctx.world.nodes[node].host);
};

// ------------------------------------------------------------------------------------------------ regroup

/**
 * Rule: a peer has missed the threshold of heartbeats. Starts a regroup, unless one is still in its opening stage and
 * so handles this loss too (rule R-30).
 */
export const peerDown: Rule<'component' | 'node'> = (ctx, ids) => {
  const id = ids.component;
  forgetHeard(ctx, id);
  const eventId = connectionDown(ctx, id, ids.node);
  if (eventId === null) return;
  const { phase } = ctx.world.components[id];
  if (phase.kind === 'regrouping' && phase.stage === 'opening') return;
  startRegroup(ctx, id, eventId);
};

const startRegroup = (ctx: Ctx, id: ComponentId, cause: CauseId): void => {
  const component = ctx.edit('components', id);
  const eventId = ctx.emit('regroupStarted', { cluster: component.cluster, component: id }, { cause });
  component.epoch += 1;
  enterStage(ctx, component, 'opening', eventId);
};

const enterStage = (ctx: Ctx, component: Component, stage: RegroupStage, cause: CauseId): void => {
  const ms = timingOf(ctx.world).regroup[STAGES.indexOf(stage)];
  component.phase = { kind: 'regrouping', stage, since: ctx.world.now, until: ctx.world.now + ms };
  ctx.after(
    ms,
    'cluster.regroupStageEnds',
    { component: component.id },
    { class: PRIORITY.regroup, owner: { kind: 'components', id: component.id }, cause },
  );
};

/** Rule: one stage of a regroup is over. */
export const regroupStageEnds: Rule<'component'> = (ctx, ids) => {
  const component = ctx.edit('components', ids.component);
  if (component.phase.kind !== 'regrouping') return;
  const { stage } = component.phase;
  const parted = stage === 'opening' ? readReach(ctx, component) : [];
  if (stage === 'pruning') stopPruned(ctx, component);
  const next = STAGES[STAGES.indexOf(stage) + 1];
  if (next === undefined) return finishRegroup(ctx, component);
  for (const one of [component, ...parted]) enterStage(ctx, one, next, ctx.cause);
};

type Side = { part: NodeId[]; kept: NodeId[] };

/**
 * Splits a membership into sides: `part` is a connected set, and `kept` its largest subset in which all nodes reach
 * each other. The side with the most votes comes first, then that of the witness's owner, then that with the lowest
 * node number.
 */
const sidesOf = (ctx: Ctx, component: Component): Side[] => {
  const talk = (a: NodeId, b: NodeId) => exchangesHeartbeats(ctx.world, a, b);
  const holder = witnessHolder(ctx.world, component.cluster);
  const weight = ({ kept }: Side) =>
    2 * votersAmong(ctx.world.clusters[component.cluster], kept) +
    (holder !== null && kept.includes(holder) ? 1 : 0);
  return connectedParts(livingMembers(ctx.world, component.id), talk)
    .map((part) => ({ part, kept: fullyConnected(part, talk, holder) }))
    .toSorted((a, b) => weight(b) - weight(a));
};

/**
 * Evaluates reachability, once per regroup (rule R-34). Unreachable nodes are lost to this membership, and every other
 * connected set becomes a separate membership. Returns the new memberships.
 */
const readReach = (ctx: Ctx, component: Component): Component[] => {
  const [first, ...others] = sidesOf(ctx, component);
  const without = (kept: readonly NodeId[]) => component.members.filter((node) => !kept.includes(node));
  const earlier = component.lost.slice();
  const parted = others.map((side) =>
    part(ctx, component, side, [...new Set([...earlier, ...without(side.kept)])]),
  );
  component.lost = [...new Set([...earlier, ...without(first?.kept ?? [])])];
  if (parted.length === 0) return parted;
  const sets = [first, ...others].map(({ part: nodes }) => nodeNamesText(ctx.world, nodes)).join(' | ');
  ctx.emit('partitioned', { cluster: component.cluster }, { data: { sets } });
  return parted;
};

const part = (ctx: Ctx, from: Component, side: Side, lost: NodeId[]): Component => {
  const id = `component:${ctx.newNumber('component')}` as const;
  ctx.add('components', { ...from, id, members: from.members.slice(), silences: [], lost, timer: null });
  inheritSilences(ctx, from.id, id, side.part);
  for (const node of side.part) {
    const { phase } = ctx.edit('nodes', node);
    if (phase.kind === 'active') phase.component = id;
  }
  return ctx.edit('components', id);
};

/** Stops the nodes that were pruned because they cannot reach every node of their set (event 1006, rule R-31). */
const stopPruned = (ctx: Ctx, component: Component): void => {
  for (const node of component.lost.filter((other) => isOf(ctx.world, other, component.id)))
    terminateService(ctx, node, ctx.emit('nodePruned', { node, cluster: component.cluster }));
};

/** Publishes the new membership, with event 1135 for each removed node, and schedules the quorum decision. */
const finishRegroup = (ctx: Ctx, component: Component): void => {
  // `lost` is cleared only by a quorum decision. If a new regroup began before that, it also lists nodes that are
  // already removed.
  const gone = component.members.filter((node) => component.lost.includes(node));
  component.members = component.members.filter((node) => !gone.includes(node));
  component.silences = component.silences.filter(
    ({ node, by }) => !gone.includes(node) && by.some((other) => !gone.includes(other)),
  );
  ctx.edit('clusters', component.cluster).epoch += 1;
  ctx.after(
    0,
    'cluster.decideQuorum',
    { component: component.id, cluster: component.cluster },
    { class: PRIORITY.quorum, cause: emitRemoved(ctx, component, gone) },
  );
};

const emitRemoved = (ctx: Ctx, component: Component, gone: readonly NodeId[]): CauseId => {
  const { id, cluster } = component;
  const here = ctx.world.clusters[cluster].component === id;
  const members = nodeNamesText(ctx.world, component.members);
  let { cause } = ctx;
  for (const node of gone)
    cause = here
      ? ctx.emit('nodeRemoved', { node, cluster, component: id }, { cause })
      : ctx.emit('nodeRemovedThere', { node, cluster, component: id }, { data: { members }, cause });
  return cause;
};

/** Clears the regroup state after a quorum decision, and makes this the cluster's membership (rule R-35). */
export const stabilize = (ctx: Ctx, id: ComponentId): void => {
  const component = ctx.edit('components', id);
  if (can(ctx.world.clusters[component.cluster].os, 'isolation'))
    for (const node of component.lost)
      ctx.after(0, 'cluster.nodeWasLost', { node }, { class: PRIORITY.quorum });
  component.phase = { kind: 'stable' };
  component.lost = [];
  component.timer = null;
  ctx.edit('clusters', component.cluster).component = id;
};
