/**
 * Tracks silences. A silence records that a `node` is missed `by` some other members. Healthy heartbeats are not
 * simulated; when two nodes lose their last route, the times of the missed ones are calculated.
 */
import type { CauseId, ComponentId, HostId, NodeId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { Silence } from '../../../domain/records/failover-cluster.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { livingMembers } from './component.ts';
import { exchangesHeartbeats, routesOf } from './routes.ts';

/**
 * Returns when the first heartbeat is lost and when the threshold is reached. Heartbeats are sent at multiples
 * of the delay.
 */
export const silenceFrom = (
  at: SimMs,
  delayMs: number,
  threshold: number,
): { firstLostAt: SimMs; downAt: SimMs } => {
  const firstLostAt = Math.ceil(at / delayMs) * delayMs;
  return { firstLostAt, downAt: firstLostAt + threshold * delayMs };
};

/**
 * Returns when two nodes that have lost contact miss their first heartbeat, and when their connection counts as down.
 * Each route counts from its own loss, and the last to reach its threshold decides.
 */
const pairTimes = (world: ReadWorld, a: NodeId, b: NodeId) => {
  const times = routesOf(world, a, b).map(({ lostAt, delayMs, threshold }) => ({
    ...silenceFrom(lostAt ?? world.now, delayMs, threshold),
    delayMs,
    threshold,
  }));
  const last = times.reduce((best, one) => (one.downAt > best.downAt ? one : best));
  const firstLostAt = Math.max(world.now, ...times.map((one) => one.firstLostAt));
  return { ...last, firstLostAt };
};

type Pair = readonly [a: NodeId, b: NodeId];

/** Returns the pairs of members that exchange no heartbeats and have at least one living node to notice. */
const silentPairs = (world: ReadWorld, id: ComponentId): Pair[] => {
  const { members, lost } = world.components[id];
  const alive = livingMembers(world, id);
  const remaining = members.filter((node) => !lost.includes(node));
  const pairs: Pair[] = [];
  remaining.forEach((a, i) => {
    for (const b of remaining.slice(i + 1))
      if ((alive.includes(a) || alive.includes(b)) && !exchangesHeartbeats(world, a, b)) pairs.push([a, b]);
  });
  return pairs;
};

type Missed = { node: NodeId; by: readonly NodeId[] };

const isRecorded = (silences: readonly Missed[], [a, b]: Pair): boolean =>
  silences.some(({ node, by }) => (node === a && by.includes(b)) || (node === b && by.includes(a)));

/**
 * Returns the node to report as missed among these pairs: an inactive node, else the node on `host`, else the node that
 * is in the most pairs.
 */
const longestSilentNode = (world: ReadWorld, pairs: readonly Pair[], host: HostId | undefined): NodeId => {
  const counts = new Map<NodeId, number>();
  for (const node of pairs.flat()) counts.set(node, (counts.get(node) ?? 0) + 1);
  const weight = (node: NodeId): number =>
    (world.nodes[node].phase.kind === 'active' ? 0 : 1_000) +
    (world.nodes[node].host === host ? 100 : 0) +
    counts.get(node)!;
  return [...counts.keys()].reduce((best, node) => (weight(node) > weight(best) ? node : best));
};

/** Starts counting newly missed heartbeats, and drops the silences that have ended. */
export const refreshSilences = (ctx: Ctx, id: ComponentId, host?: HostId): void => {
  forgetHeard(ctx, id);
  const { silences } = ctx.world.components[id];
  let fresh = silentPairs(ctx.world, id).filter((pair) => !isRecorded(silences, pair));
  while (fresh.length > 0) {
    const node = longestSilentNode(ctx.world, fresh, host);
    const by = fresh.flatMap(([a, b]) => (a === node ? [b] : b === node ? [a] : []));
    fresh = fresh.filter((pair) => !pair.includes(node));
    for (const other of by) {
      const times = pairTimes(ctx.world, node, other);
      record(ctx, id, { node, by: [other], ...times, told: false, down: false, cause: ctx.cause });
    }
  }
};

const record = (ctx: Ctx, id: ComponentId, silence: Silence): void => {
  const { silences } = ctx.edit('components', id);
  const same = silences.find(
    ({ node, firstLostAt, downAt, threshold, down }) =>
      node === silence.node &&
      threshold === silence.threshold &&
      firstLostAt === silence.firstLostAt &&
      downAt === silence.downAt &&
      firstLostAt >= ctx.world.now &&
      !down,
  );
  if (same !== undefined) {
    same.by.push(...silence.by);
    return;
  }
  silences.push(silence);
  ctx.after(
    silence.firstLostAt - ctx.world.now,
    'cluster.heartbeatLost',
    { component: id, node: silence.node },
    { class: PRIORITY.heartbeat },
  );
};

/**
 * Drops the silences of nodes that exchange heartbeats again. A route that returns before or exactly at the threshold
 * resets its counter to 0.
 */
export const forgetHeard = (ctx: Ctx, id: ComponentId): void => {
  const silences = ctx.world.components[id]?.silences ?? [];
  const heard = (node: NodeId, other: NodeId) => exchangesHeartbeats(ctx.world, node, other);
  if (!silences.some(({ node, by }) => by.some((other) => heard(node, other)))) return;
  const component = ctx.edit('components', id);
  for (const silence of component.silences) {
    const back = silence.by.filter((other) => heard(silence.node, other));
    if (back.length === 0) continue;
    silence.by = silence.by.filter((other) => !back.includes(other));
    if (silence.firstLostAt < ctx.world.now)
      ctx.emit('heartbeatReturned', idsOf(ctx, id, silence.node), {
        data: { others: nodeNamesText(ctx.world, back) },
      });
  }
  component.silences = component.silences.filter(({ by }) => by.length > 0);
};

/** Copies the silences that are still being counted to a membership that splits off. */
export const inheritSilences = (
  ctx: Ctx,
  from: ComponentId,
  to: ComponentId,
  part: readonly NodeId[],
): void => {
  for (const silence of ctx.world.components[from].silences) {
    const by = part.includes(silence.node) ? silence.by : silence.by.filter((other) => part.includes(other));
    if (silence.down || by.length === 0) continue;
    ctx.edit('components', to).silences.push({ ...silence, by: [...by] });
    const begun = silence.told;
    ctx.after(
      (begun ? silence.downAt : silence.firstLostAt) - ctx.world.now,
      begun ? 'cluster.peerDown' : 'cluster.heartbeatLost',
      { component: to, node: silence.node },
      { class: PRIORITY.heartbeat, cause: silence.cause },
    );
  }
};

const idsOf = (ctx: Ctx, id: ComponentId, node: NodeId) => ({
  node,
  cluster: ctx.world.components[id].cluster,
});

/** Lists all the nodes for use in a sentence: `NODE1, NODE2 and NODE3`. */
export const nodeNamesText = (world: ReadWorld, nodes: readonly NodeId[]): string =>
  listed(
    nodes.map((node) => world.nodes[node].name),
    Infinity,
  );

/** Whether all other living members miss a node. If so, the event names that node alone; otherwise it names both sides. */
const missedByAll = (world: ReadWorld, id: ComponentId, { node, by }: Missed): boolean => {
  const others = livingMembers(world, id).filter((other) => other !== node);
  return others.length > 0 && others.every((other) => by.includes(other));
};

/** Rule: the first heartbeat is missed. */
export const heartbeatLost: Rule<'component' | 'node'> = (ctx, ids) => {
  const id = ids.component;
  const at = ctx.world.components[id]?.silences.findIndex(
    ({ node, firstLostAt, told }) => node === ids.node && firstLostAt === ctx.world.now && !told,
  );
  if (at === undefined || at < 0) return;
  const silence = ctx.edit('components', id).silences[at];
  silence.told = true;
  const all = missedByAll(ctx.world, id, silence);
  const about = idsOf(ctx, id, silence.node);
  const eventId = all
    ? ctx.emit('heartbeatLost', about)
    : ctx.emit('pairSilent', about, { data: { others: nodeNamesText(ctx.world, silence.by) } });
  ctx.after(silence.downAt - ctx.world.now, 'cluster.peerDown', ids, {
    class: PRIORITY.heartbeat,
    cause: eventId,
  });
};

/** Marks a silence as down at its threshold and returns the event, or null if the heartbeats have resumed. */
export const connectionDown = (ctx: Ctx, id: ComponentId, node: NodeId): CauseId | null => {
  const component = ctx.world.components[id];
  const at = component?.silences.findIndex(
    (silence) => silence.node === node && silence.downAt === ctx.world.now && !silence.down,
  );
  if (component === undefined || at < 0) return null;
  const silence = ctx.edit('components', id).silences[at];
  silence.down = true;
  const { threshold: missed } = silence;
  const all = missedByAll(ctx.world, id, silence);
  return ctx.emit(all ? 'peerDown' : 'pairDown', idsOf(ctx, id, node), {
    data: all ? { missed } : { missed, others: nodeNamesText(ctx.world, silence.by) },
  });
};
