/** The recalculation of votes after a loss, a join, a clean stop or a change of the witness (R-1321, R-1322). */
import type { CauseId, ClusterId, ComponentId } from '../../../domain/ids.ts';
import {
  hasAssignedVote,
  hasWeights,
  holdersText,
  type DynamicWeights,
} from '../../../domain/clusters/votes.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { timingOf } from '../../kernel/timing.ts';
import { componentsOf } from '../membership/component.ts';
import { votesOf } from './quorum.ts';
import { leaveForming } from '../membership/service.ts';
import { dueWeights } from './weights.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';

/** Returns the recalculated votes, or null if they are unchanged. */
const changedWeights = (world: ReadWorld, id: ClusterId): DynamicWeights | null => {
  const cluster = world.clusters[id];
  const { component, votes } = cluster;
  if (component === null || votes === undefined) return null;
  const due = dueWeights(world, cluster);
  return hasWeights(cluster, due) ? null : due;
};

/**
 * Recalculates the votes synchronously, as a node does before it leaves. Returns the event, or `cause` if nothing
 * changed.
 */
export const reweigh = (ctx: Ctx, id: ClusterId, cause: CauseId): CauseId => {
  const due = changedWeights(ctx.world, id);
  if (due === null) return cause;
  Object.assign(ctx.edit('clusters', id).votes!, due);
  const { total, need } = votesOf(ctx.world, id, [], false);
  const { clusters, components, nodes } = ctx.world;
  const { members } = components[clusters[id].component!];
  const assigned = members.filter((node) => hasAssignedVote(clusters[id], node));
  const holders = holdersText(due, assigned, (node) => nodes[node].name);
  return ctx.emit('votesChanged', { cluster: id }, { data: { total, need, holders }, cause });
};

/**
 * Makes a forced membership the running one of a cluster that was down, and recalculates the votes over all nodes
 * (R-1329). Returns whether the votes changed.
 */
export const reweighForced = (ctx: Ctx, id: ClusterId, forced: ComponentId): boolean => {
  ctx.edit('clusters', id).component = forced;
  return reweigh(ctx, id, ctx.cause) !== ctx.cause;
};

/**
 * Whether the votes may be recalculated now. That is a database update, so it waits while a member misses heartbeats or
 * a quorum decision is pending.
 */
const canReweigh = (world: ReadWorld, id: ClusterId): boolean => {
  const { component, forced } = world.clusters[id];
  return componentsOf(world, id).every(({ id: one, phase, silences }) =>
    one === component ? phase.kind === 'stable' && silences.length === 0 : one === forced,
  );
};

/**
 * Whether a fault was injected at this instant. Simultaneous faults are settled one by one, and votes must not change
 * between them.
 */
const hasFaultNow = ({ faults, now }: ReadWorld): boolean => allOf(faults).some(({ since }) => since === now);

/** Rule: recalculates the votes after a change that may affect them, or retries later if they may not change yet. */
export const recalculateVotes: Rule<'cluster'> = (ctx, ids) => {
  const cluster = ids.cluster;
  const { world } = ctx;
  if (changedWeights(world, cluster) === null) return;
  if (hasFaultNow(world)) return ctx.after(1, 'cluster.recalculateVotes', ids, { class: PRIORITY.storage });
  if (canReweigh(world, cluster)) {
    const cause = reweigh(ctx, cluster, ctx.cause);
    if (world.clusters[cluster].forced === null) return;
    // Nodes that are forming the cluster beside a forced node counted the old votes, so they start over.
    leaveForming(ctx, cluster, cause);
    return ctx.after(0, 'cluster.countAgain', { cluster }, { class: PRIORITY.quorum, cause });
  }
  if ((world.clusters[cluster].votes!.lookAt ?? 0) > world.now) return;
  const { joinPoll } = timingOf(world);
  ctx.edit('clusters', cluster).votes!.lookAt = world.now + joinPoll;
  ctx.after(joinPoll, 'cluster.recalculateVotes', { cluster }, { class: PRIORITY.storage });
};
