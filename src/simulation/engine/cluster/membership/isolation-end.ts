/**
 * The two ways that the isolation of a lost node ends: it rejoins in time and keeps its virtual machines, or their
 * resiliency period ends and they fail over.
 */
import type { CauseId, GroupId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { stopWaitingFor } from './isolation.ts';
import { turnAway } from './quarantine.ts';
import { leaveForming } from './service.ts';
import { takeOne } from '../groups/takeover.ts';

const waitingFor = (world: ReadWorld, node: NodeId): GroupId[] =>
  world.clusters[world.nodes[node].cluster].groups.filter(
    (id) => world.groups[id].unmonitored?.node === node,
  );

const giveUp = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  const { component } = ctx.world.clusters[ctx.world.groups[id].cluster];
  if (component === null) stopWaitingFor(ctx, id, cause);
  else takeOne(ctx, id, 'nodeLoss', cause);
};

const endIsolation = (ctx: Ctx, node: NodeId, why: string, cause: CauseId): void => {
  if (!ctx.world.nodes[node].isolation) return;
  ctx.edit('nodes', node).isolation = null;
  ctx.emit('nodeLeftIsolation', { node }, { data: { why }, cause });
};

/**
 * Rule: a group's resiliency period ends, and the group fails over (R-1352). When the period of its last group ends,
 * the isolated node is Down.
 */
export const isolationEnds: Rule<'group'> = (ctx, ids) => {
  const { unmonitored, cluster } = ctx.world.groups[ids.group] ?? {};
  if (unmonitored?.until !== ctx.world.now) return;
  const { node } = unmonitored;
  const eventId = ctx.emit('isolationEnded', { group: ids.group, node });
  giveUp(ctx, ids.group, eventId);
  if (ctx.world.groups[ids.group].work.kind === 'changingOwner')
    ctx.emit('groupMonitoredElsewhere', { group: ids.group, node }, { cause: eventId });
  const { isolation, phase } = ctx.world.nodes[node];
  if (isolation?.until !== ctx.world.now) return;
  endIsolation(ctx, node, 'its resiliency period ended', eventId);
  if (phase.kind === 'joining' && turnAway(ctx, node, eventId)) leaveForming(ctx, cluster, eventId);
};

/** Rule: an isolated node has rejoined. Its running virtual machines continue, and the others start on it (R-1353). */
export const isolatedReturns: Rule<'node'> = (ctx, ids) => {
  const node = ids.node;
  if (ctx.world.nodes[node]?.phase.kind !== 'active') return;
  endIsolation(ctx, node, 'the node rejoined the cluster', ctx.cause);
  for (const group of waitingFor(ctx.world, node))
    takeOne(ctx, group, 'nodeLoss', ctx.emit('groupMonitored', { group, node }), { home: node });
};

/** Stops waiting for an isolated node that is being evicted. */
export const abandon = (ctx: Ctx, node: NodeId, cause: CauseId): void => {
  for (const id of waitingFor(ctx.world, node)) giveUp(ctx, id, cause);
};
