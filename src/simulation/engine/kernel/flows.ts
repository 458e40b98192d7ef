/**
 * A flow is work, such as a transfer or a boot, that shares the capacity of links with other flows. Rates are
 * recalculated only when flows or capacities change.
 */
import type { CauseId, FlowId } from '../../domain/ids.ts';
import type { RecordInput } from '../../domain/records/record-input.ts';
import type { Flow } from '../../domain/records/virtual-machines.ts';
import { flowDone } from '../../domain/machines/vm-status.ts';
import type { Ctx } from './context.ts';
import { listOf, takeOut } from './list.ts';
import { noteStep } from './series.ts';
import type { SharedLink, World } from './world.ts';
import type { IdsWith, RuleNameFor } from './rule-ids.ts';
import { PRIORITY } from './priority.ts';

/** Schedules the recalculation of rates on these links, which runs once at the end of the instant. */
const settleLater = (ctx: Ctx, links: readonly string[]): void => {
  const world = ctx.world as World;
  if (world.unsettledLinks.length === 0) {
    ctx.after(0, 'kernel.shareLinks', {}, { class: PRIORITY.bookkeeping });
    world.unsettledLinks = links.slice();
    return;
  }
  for (const link of links) if (!world.unsettledLinks.includes(link)) world.unsettledLinks.push(link);
};

/**
 * Adds a flow to a link. Most links have at most one, and an array literal takes less memory than an array that has
 * grown.
 */
const cross = (link: SharedLink, id: FlowId): void => {
  if (link.flows.length === 0) link.flows = [id];
  else link.flows.push(id);
};

const leave = (link: SharedLink, id: FlowId): void => {
  if (link.flows.length === 1) link.flows = [];
  else takeOut(link.flows, id);
};

type FlowFields = 'kind' | 'vm' | 'host' | 'lun' | 'links' | 'total' | 'cap' | 'stalled' | 'next' | 'cause';
export type FlowStart = Pick<Flow, FlowFields> & { next: RuleNameFor<'vm'> };

export const newFlow = (input: RecordInput<Flow, FlowFields | 'id' | 'since'>): Flow => ({
  kind: input.kind,
  vm: input.vm,
  host: input.host,
  lun: input.lun,
  links: input.links,
  total: input.total,
  cap: input.cap,
  stalled: input.stalled,
  next: input.next,
  cause: input.cause,
  id: input.id,
  done: input.done ?? 0,
  rate: input.rate ?? 0,
  since: input.since,
  timer: input.timer ?? null,
});

/** Caches which flow tables are known to contain no move or backup. */
const withoutCopies = new WeakSet<object>();

const isCopy = ({ kind }: Pick<Flow, 'kind'>): boolean => kind === 'move' || kind === 'backup';

/**
 * Returns the flows of moves and backups. Every change of owner calls this, and there usually are none among many other
 * flows.
 */
export const copyFlowsIn = ({ flows }: Pick<World, 'flows'>): Flow[] => {
  if (withoutCopies.has(flows)) return [];
  const copies = Object.values(flows).filter(isCopy);
  if (copies.length === 0) withoutCopies.add(flows);
  return copies;
};

/** Starts work that crosses shared links. `next` is the rule that runs when it is done. */
export const startFlow = (ctx: Ctx, flow: FlowStart): FlowId => {
  const world = ctx.world as World;
  const id: FlowId = world.spareFlows.pop() ?? `flow:${ctx.newNumber('flow')}`;
  if (isCopy(flow)) withoutCopies.delete(world.flows);
  ctx.add(
    'flows',
    newFlow({
      kind: flow.kind,
      vm: flow.vm,
      host: flow.host,
      lun: flow.lun,
      links: flow.links,
      total: flow.total,
      cap: flow.cap,
      stalled: flow.stalled,
      next: flow.next,
      cause: flow.cause,
      id,
      since: world.now,
    }),
  );
  for (const link of flow.links) cross(world.links[link], id);
  settleLater(ctx, flow.links);
  return id;
};

/** Removes a flow, finished or not. The others share the freed capacity. */
export const endFlow = (ctx: Ctx, id: FlowId): void => {
  const world = ctx.world as World;
  const flow = world.flows[id];
  for (const link of flow.links) leave(world.links[link], id);
  settleLater(ctx, flow.links);
  ctx.remove('flows', id);
  world.spareFlows.push(id);
};

/** Moves a flow onto other links. */
export const rerouteFlow = (ctx: Ctx, id: FlowId, links: string[]): void => {
  const world = ctx.world as World;
  const before = world.flows[id].links;
  if (before.join() === links.join()) return;
  for (const link of before) leave(world.links[link], id);
  for (const link of links) cross(world.links[link], id);
  ctx.edit('flows', id).links = links;
  settleLater(ctx, [...new Set([...before, ...links])]);
};

/** Stalls a flow whose LUN is unreachable, or resumes it. */
export const stallFlow = (ctx: Ctx, id: FlowId, stalled: boolean, cause: CauseId): void => {
  if (ctx.world.flows[id].stalled === stalled) return;
  const flow = ctx.edit('flows', id);
  flow.stalled = stalled;
  settleLater(ctx, flow.links);
  if (flow.kind === 'save' || flow.kind === 'restore') ctx.request('transferWaits', { vm: flow.vm }, cause);
};

/** Changes a link's capacity, and has the rates of its flows recalculated. */
export const setCapacity = (ctx: Ctx, link: string, capacity: number): void => {
  const shared = (ctx.world as World).links[link];
  if (shared.capacity === capacity) return;
  shared.capacity = capacity;
  settleLater(ctx, [link]);
};

/** Rule: a flow has finished its work. */
export const flowCompletes = (ctx: Ctx, ids: IdsWith<'flow'>): void => {
  const flow = ctx.world.flows[ids.flow];
  const cause = flow.cause;
  // The record stores a string; `FlowStart` has checked the name.
  const next = flow.next as FlowStart['next'];
  const vm = flow.vm;
  endFlow(ctx, flow.id);
  ctx.after(0, next, { vm }, { class: PRIORITY.vm, cause });
};

const crossesBefore = (flow: Flow, links: readonly string[], before: number): boolean => {
  for (const link of flow.links) {
    const at = links.indexOf(link);
    if (at >= 0 && at < before) return true;
  }
  return false;
};

/**
 * Returns all flows and links that are connected to the given links, directly or through other flows. In a storm there
 * are many flows but few links, so a flow counts as already visited if one of its links was scanned earlier.
 */
const connectedFlows = (world: World, from: readonly string[]): { links: string[]; flows: Flow[] } => {
  const links = from.slice();
  const flows: Flow[] = [];
  for (let i = 0; i < links.length; i += 1) {
    for (const id of world.links[links[i]].flows) {
      const flow = world.flows[id];
      if (crossesBefore(flow, links, i)) continue;
      flows.push(flow);
      for (const link of flow.links) if (!links.includes(link)) links.push(link);
    }
  }
  return { links, flows };
};

type Sharing = { cap: number; links: readonly string[]; stalled?: boolean };
const capOf = ({ cap, stalled }: Sharing): number => (stalled === true ? 0 : cap);

/** Returns the rate of a flow that has its links to itself, which is the common case. */
const aloneRate = (flow: Sharing, links: readonly { capacity: number }[]): number => {
  let rate = capOf(flow);
  for (const { capacity } of links) rate = Math.min(rate, capacity);
  return rate;
};

/**
 * Returns max-min fair rates, one per flow in the same order, by progressive filling: the tightest link (or a flow's
 * own cap) is filled first, its flows are fixed at that share, and the rest is shared out again. Pure.
 */
export const maxMinRates = (flows: readonly Sharing[], capacity: (link: string) => number): number[] => {
  if (flows.length === 1) return [Math.min(capOf(flows[0]), ...flows[0].links.map(capacity))];
  const links: { name: string; left: number; users: number }[] = [];
  const linkOf = (name: string) => {
    let link = links.find((known) => known.name === name);
    if (link === undefined) links.push((link = { name, left: capacity(name), users: 0 }));
    link.users += 1;
    return link;
  };
  const crosses = flows.map((flow) => flow.links.map(linkOf));
  const caps = flows.map(capOf);
  const rates: number[] = [];
  for (let open = flows.map((_, i) => i); open.length > 0;) {
    let minShare = Infinity;
    for (const { left, users } of links) if (users > 0) minShare = Math.min(minShare, left / users);
    for (const i of open) minShare = Math.min(minShare, caps[i]);
    const isTight = (i: number) =>
      caps[i] <= minShare || crosses[i].some(({ left, users }) => left / users <= minShare);
    const [fixed, loose]: [number[], number[]] = [[], []];
    for (const i of open) (isTight(i) ? fixed : loose).push(i);
    open = loose;
    for (const i of fixed) {
      rates[i] = minShare;
      for (const link of crosses[i]) {
        link.left = Math.max(0, link.left - minShare);
        link.users -= 1;
      }
    }
  }
  return rates;
};

/** Milliseconds until a flow is done at its rate; the tolerance keeps 6400.0000001 from becoming 6401. */
const msLeft = (flow: Flow): number => Math.max(0, Math.ceil((flow.total - flow.done) / flow.rate - 1e-6));

const setRate = (ctx: Ctx, { id }: Flow, rate: number): void => {
  const flow = ctx.edit('flows', id);
  flow.done = flowDone(flow, ctx.world.now);
  flow.since = ctx.world.now;
  flow.rate = rate;
  flow.timer = null;
  if (rate === 0) return;
  ctx.after(
    msLeft(flow),
    'kernel.flowDue',
    { flow: id, host: flow.host, vm: flow.vm },
    { class: PRIORITY.vm, owner: { kind: 'flows', id }, cause: flow.cause },
  );
};

/** Rule: recalculates the rates on every link whose flows have changed. It runs last in an instant. */
export const shareLinks = (ctx: Ctx): void => {
  const world = ctx.world as World;
  const names = world.unsettledLinks;
  world.unsettledLinks = [];
  const touched: SharedLink[] = listOf();
  for (const name of names) touched.push(world.links[name]);
  // Fast path: usually the last flow on these links has ended, or the first has begun.
  const first = firstFlow(touched);
  if (first !== null) {
    const flow = world.flows[first];
    if (!hasToItself(flow, touched)) return recomputeRates(ctx, names);
    const rate = aloneRate(flow, touched);
    if (flow.rate !== rate) setRate(ctx, flow, rate);
  }
  for (const link of touched) noteThroughput(world, link);
};

const firstFlow = (links: readonly SharedLink[]): FlowId | null => {
  for (const { flows } of links) if (flows.length > 0) return flows[0];
  return null;
};

/** Whether `touched` is exactly this flow's links, and no other flow crosses them. */
const hasToItself = ({ id, links }: Flow, touched: readonly SharedLink[]): boolean => {
  if (links.length !== touched.length) return false;
  for (const { flows } of touched) if (flows.length !== 1 || flows[0] !== id) return false;
  return true;
};

/** Recalculates the rates of all flows that are connected to the changed links, directly or indirectly. */
const recomputeRates = (ctx: Ctx, touched: string[]): void => {
  const world = ctx.world as World;
  const { links, flows } = connectedFlows(world, touched);
  const rates = maxMinRates(flows, (link) => world.links[link].capacity);
  for (let i = 0; i < flows.length; i += 1) {
    const flow = flows[i];
    if (flow.rate === rates[i]) continue;
    setRate(ctx, flow, rates[i]);
    for (const link of flow.links) if (!touched.includes(link)) touched.push(link);
  }
  for (const link of links) if (touched.includes(link)) noteThroughput(world, world.links[link]);
};

/** Records a host's save and restore throughput after the rates on its storage link have changed. */
const noteThroughput = (world: World, { throughput, flows }: SharedLink): void => {
  if (throughput === null) return;
  let rate = 0;
  for (const id of flows) {
    const flow = world.flows[id];
    if (flow.kind !== 'move' && flow.kind !== 'backup') rate += flow.rate;
  }
  noteStep(throughput, world.now, rate * 1000);
};
