/**
 * Random heartbeat loss (F-12). Each heartbeat is lost at random, but only a run of consecutive losses that reaches the
 * threshold has an effect. The next such run is drawn ahead of time, and cuts the route from its first lost heartbeat
 * to the next good one.
 */
import type { CauseId, HostId, NetworkId } from '../../../domain/ids.ts';
import { cut, repairCuts } from '../../hardware/network.ts';
import type { Ctx, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { beatBetween } from './routes.ts';

/** The number of heartbeats drawn at a time. */
const LOOK_AHEAD = 1_024;

const HEARTBEAT = { delayMs: 1_000, threshold: 5 };

/**
 * Returns the heartbeat settings with the shortest detection time among a host's peers. Peers on the same subnet and on
 * other subnets use different settings.
 */
const heartbeatOf = ({ world }: Ctx, host: HostId, network: NetworkId) => {
  const { cluster: id } = world.hosts[host];
  if (id === null) return HEARTBEAT;
  const cluster = world.clusters[id];
  const beats = cluster.nodes
    .map((node) => world.nodes[node].host)
    .flatMap((other) => (other === host ? [] : (beatBetween(world, cluster, [host, other], network) ?? [])))
    .toSorted((a, b) => a.delayMs * a.threshold - b.delayMs * b.threshold);
  return beats[0] ?? cluster.heartbeat;
};

const jitterOf = (ctx: Ctx, host: HostId, network: NetworkId | undefined) =>
  ctx.edit('hosts', host).jitters.find((it) => it.network === network);

/**
 * Draws the next run of losses that reaches the threshold. Returns the number of heartbeats before the run, and its
 * length, which is 0 if none begins within `LOOK_AHEAD` heartbeats.
 */
const nextRun = (ctx: Ctx, host: HostId, percent: number, threshold: number) => {
  let length = 0;
  for (let beat = 0; ; beat += 1) {
    if (ctx.draw('heartbeat', host) < percent / 100) length += 1;
    else if (length >= threshold) return { before: beat - length, length };
    else if (beat >= LOOK_AHEAD) return { before: beat, length: 0 };
    else length = 0;
  }
};

const lookAhead = (ctx: Ctx, host: HostId, network: NetworkId, cause: CauseId): void => {
  const jitter = jitterOf(ctx, host, network)!;
  const { delayMs, threshold } = heartbeatOf(ctx, host, network);
  const next = Math.floor(ctx.world.now / delayMs + 1) * delayMs;
  const { before, length } = nextRun(ctx, host, jitter.percent, threshold);
  jitter.from = next + before * delayMs;
  jitter.until = jitter.from + length * delayMs;
  const wait = jitter.from - ctx.world.now;
  ctx.after(wait, 'cluster.jitterBegins', { host, network }, { class: PRIORITY.fault, cause });
};

export const startJitter = (
  ctx: Ctx,
  host: HostId,
  network: NetworkId,
  percent: number,
  cause: CauseId,
): void => {
  ctx.edit('hosts', host).jitters.push({ network, percent, from: 0, until: 0 });
  lookAhead(ctx, host, network, cause);
};

/** Redraws the upcoming runs after the heartbeat settings have changed. A run in progress continues. */
export const redrawJitters = (ctx: Ctx, host: HostId, cause: CauseId): void => {
  for (const { network, from } of ctx.world.hosts[host].jitters)
    if (from > ctx.world.now) lookAhead(ctx, host, network, cause);
};

const between = (network: NetworkId) => [{ other: null, network }];

/** Rule: a run of lost heartbeats begins, or the look-ahead ends without one and is repeated. */
export const jitterBegins: Rule<'host'> = (ctx, ids) => {
  const jitter = jitterOf(ctx, ids.host, ids.network);
  // This queue entry is stale if the fault was repaired or its runs were redrawn meanwhile.
  if (jitter?.from !== ctx.world.now) return;
  const { network, from, until } = jitter;
  if (until === from) return lookAhead(ctx, ids.host, network, ctx.cause);
  cut(ctx, ids.host, between(network), ctx.cause);
  ctx.after(until - from, 'cluster.jitterPauses', { host: ids.host, network }, { class: PRIORITY.fault });
};

/** Rule: a heartbeat gets through again. */
export const jitterPauses: Rule<'host'> = (ctx, ids) => {
  const jitter = jitterOf(ctx, ids.host, ids.network);
  if (jitter?.until !== ctx.world.now || jitter.from === jitter.until) return;
  repairCuts(ctx, ids.host, between(jitter.network), ctx.cause);
  lookAhead(ctx, ids.host, jitter.network, ctx.cause);
};

export const endJitter = (ctx: Ctx, id: HostId, network: NetworkId, cause: CauseId): void => {
  const host = ctx.edit('hosts', id);
  const { from, until } = host.jitters.find((it) => it.network === network)!;
  host.jitters = host.jitters.filter((it) => it.network !== network);
  if (from <= ctx.world.now && ctx.world.now < until) repairCuts(ctx, id, between(network), cause);
};
