/** Updates the record of each array replication when actions and faults change what it depends on (R-1104, R-1105). */
import { formatDuration } from '../../../../lib/format/format.ts';
import type { ArrayId, CauseId } from '../../../domain/ids.ts';
import { backlogMB, lagOf } from '../../../domain/array-replication/backlog.ts';
import type { Replication } from '../../../domain/array-replication/replication.ts';
import { DAY, SECOND, type SimMs } from '../../../domain/units.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { backlogAt, resyncMs } from './copy.ts';
import { noteWait } from '../../load/mirror-latency.ts';
import { fullCopyMB, replicationOf, sendsMBs, sourcesIn, whyApart } from '../../hardware/array-pair.ts';

export const updateReplicationState = (ctx: Ctx, source: ArrayId, change: Partial<Replication>): void => {
  const array = ctx.edit('arrays', source);
  array.replication = { ...array.replication!, ...change };
};

/** The key of the series for the last day's chart: pairs of an instant and the backlog then, in MB. */
export const chartKey = (source: ArrayId): string => `backlog|${source}`;

/** Returns the backlog at an instant, and the pairs for its chart from a day before now. */
export const chartUntil = (world: ReadWorld, source: ArrayId, until: SimMs) => {
  const from = world.now - DAY;
  const pairs = (world.series[chartKey(source)] ?? []).filter((_, i, all) => all[i - (i % 2)] >= from);
  const backlog = backlogAt(world, source, until, {
    from,
    step: (then) => pairs.push(then.at, Math.round(backlogMB(then))),
  });
  return { backlog, pairs };
};

/** Advances every backlog to the current time. Must be called before a link, an array or a setting changes. */
export const settleReplication = (ctx: Ctx): void => {
  const world = ctx.world as World;
  for (const source of sourcesIn(world)) {
    if (replicationOf(world, source).backlog.at === world.now) continue;
    const { backlog, pairs } = chartUntil(world, source, world.now);
    world.series[chartKey(source)] = pairs;
    noteWait(world, source);
    updateReplicationState(ctx, source, { backlog });
  }
};

/** Schedules the end of a full copy. It is sent before any later write, so only the link's rate matters. */
const awaitCopy = (ctx: Ctx, source: ArrayId, cause: CauseId): void => {
  const { world } = ctx;
  const { backlog, resyncLookAt } = replicationOf(world, source);
  const sends = sendsMBs(world, source);
  if (sends === 0) return;
  const ms = Math.max(SECOND, Math.ceil((backlog.resyncMB / sends) * SECOND));
  if (resyncLookAt === world.now + ms) return;
  updateReplicationState(ctx, source, { resyncLookAt: world.now + ms });
  ctx.after(ms, 'replication.resyncEnds', { array: source }, { class: PRIORITY.bookkeeping, cause });
};

const copyAll = (ctx: Ctx, source: ArrayId): void =>
  updateReplicationState(ctx, source, {
    backlog: { at: ctx.world.now, resyncMB: fullCopyMB(ctx.world, source), unsent: [] },
  });

const updateState = (ctx: Ctx, source: ArrayId, cause: CauseId): void => {
  const { world } = ctx;
  const { to, backlog, suspended, interrupted, resyncLookAt } = replicationOf(world, source);
  const target = world.arrays[to];
  if (target.dataLost) copyAll(ctx, source);
  if (suspended && target.dataLost) updateReplicationState(ctx, source, { interrupted: true });
  if (suspended) return;
  const why = whyApart(world, source);
  if (interrupted !== (why !== null)) {
    updateReplicationState(ctx, source, { interrupted: !interrupted });
    const data = { target: target.name, ...(why ? { why } : { megabytes: Math.ceil(backlogMB(backlog)) }) };
    ctx.emit(why ? 'replicationInterrupted' : 'replicationResumed', { array: source }, { data, cause });
  }
  if (replicationOf(world, source).backlog.resyncMB > 0 || resyncLookAt !== null)
    awaitCopy(ctx, source, cause);
};

/** Updates each replication's state, and emits its events, after a link, an array or a setting changed. */
export const updateReplicationStates = (ctx: Ctx, cause: CauseId): void => {
  settleReplication(ctx);
  for (const source of sourcesIn(ctx.world)) updateState(ctx, source, cause);
};

/** Rule: the full copy should have arrived. */
const resyncEnds: Rule<'array'> = (ctx, { array }) => {
  if (ctx.world.arrays[array].replication?.resyncLookAt !== ctx.world.now) return;
  settleReplication(ctx);
  const { backlog, to } = replicationOf(ctx.world, array);
  if (lagOf(backlog) === null) return awaitCopy(ctx, array, ctx.cause);
  updateReplicationState(ctx, array, { resyncLookAt: null });
  ctx.emit('replicationResynchronized', { array }, { data: { target: ctx.world.arrays[to].name } });
};

/** Resumes a suspended replication, such as back to the former source. The event `replicationResynchronized` follows. */
export const resumeArrayReplication = (ctx: Ctx, source: ArrayId, because: CauseId): void => {
  settleReplication(ctx);
  const { world } = ctx;
  updateReplicationState(ctx, source, { suspended: false, interrupted: false });
  if (replicationOf(world, source).takenOver === null) copyAll(ctx, source);
  const { to, backlog } = replicationOf(world, source);
  const data = {
    target: world.arrays[to].name,
    megabytes: Math.ceil(backlogMB(backlog)),
    time: formatDuration(resyncMs(world, source)),
  };
  const cause = ctx.emit('replicationReversed', { array: source }, { data, cause: because });
  updateReplicationState(ctx, source, { resyncLookAt: world.now });
  updateReplicationStates(ctx, cause);
};

export const replicationRules: Rules = {
  'replication.settle': settleReplication,
  'replication.follows': (ctx) => updateReplicationStates(ctx, ctx.cause),
  'replication.resyncEnds': resyncEnds,
};
