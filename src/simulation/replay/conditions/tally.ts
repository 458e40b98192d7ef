/** Counts and sums over a whole run. The world cannot provide them, because it drops old events and outages. */
import type { SimEvent } from '../../domain/events.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { TimedAction } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Engine } from '../../engine/engine.ts';
import type { World } from '../../engine/kernel/world.ts';

/** A virtual machine, or the application of a guest cluster. */
export type Service = { id: string; outage: Outage | null; pastOutages: readonly Outage[] };

type Sums = { downtime: SimMs; longest: SimMs; lostMemory: number };
const NONE: Sums = { downtime: 0, longest: 0, lostMemory: 0 };

export type Tally = {
  /**
   * Outages count from `at`, and those of business services from `servicesAt`. `lost` has the machines whose outage had
   * already cost their memory by then.
   */
  since: { at: SimMs; servicesAt: SimMs; lost: ReadonlySet<string> };
  events: Map<string, number>;
  /** The number of boots, by host id. */
  boots: Map<string, number>;
  /** The outages that ended up to `to`, by the id of their service. `lastMs` is the unbroken downtime until then. */
  ended: Map<string, Sums & { to: SimMs; lastMs: SimMs }>;
  /** In a drill: the evidence that has arrived, by its kind. */
  obtained: Map<string, number>;
  /** The outcome of each timed action, by its index in the file. `refused` is the reason for a refusal. */
  orders: Map<number, { order: TimedAction; refused: string | null }>;
};

const plus = (a: Sums, b: Sums): Sums => ({
  downtime: a.downtime + b.downtime,
  longest: Math.max(a.longest, b.longest),
  lostMemory: a.lostMemory + b.lostMemory,
});

const sumsUntil = ({ since, ended }: Tally, id: string, { from, memory }: Outage, to: SimMs): Sums => {
  const ms = to - Math.max(from, since.at);
  const wasLost = from <= since.at && since.lost.has(id);
  const before = ended.get(id);
  const longest = ms + (before?.to === from ? before.lastMs : 0);
  return { downtime: ms, longest, lostMemory: Number(memory === 'lost' && !wasLost) };
};

const noteOutage = (tally: Tally, id: string, outage: Outage): void => {
  const before = tally.ended.get(id) ?? { ...NONE, to: tally.since.at };
  const { to } = outage;
  if (to === null || to <= before.to) return;
  const own = sumsUntil(tally, id, outage, to);
  tally.ended.set(id, { ...plus(before, own), to, lastMs: own.longest });
};

const noteServices = (tally: Tally, services: readonly Service[] = []): void => {
  for (const { id, pastOutages } of services)
    for (const outage of pastOutages.toReversed()) noteOutage(tally, id, outage);
};

const emptyTally = (since: Tally['since']): Tally => ({
  since,
  events: new Map(),
  boots: new Map(),
  ended: new Map(),
  obtained: new Map(),
  orders: new Map(),
});

/** Returns a tally that ignores everything that has happened so far. */
export const tallyFromNow = ({ now, vms }: World, servicesAt = now): Tally => {
  const lost = Object.values(vms).filter(({ outage }) => outage?.memory === 'lost');
  return emptyTally({ at: now, servicesAt, lost: new Set(lost.map(({ id }) => id)) });
};

/** Returns a tally that starts with the outages already recorded in the world. */
export const newTally = ({ outages, guestClusters }: World): Tally => {
  const tally = emptyTally({ at: 0, servicesAt: 0, lost: new Set() });
  for (const [id, dropped] of Object.entries(outages.dropped))
    tally.ended.set(id, { ...NONE, downtime: dropped?.ms ?? 0, to: 0, lastMs: 0 });
  for (const outage of outages.past) noteOutage(tally, outage.vm, outage);
  noteServices(tally, Object.values(guestClusters));
  return tally;
};

export const countUp = (counts: Map<string, number>, key: string) =>
  counts.set(key, (counts.get(key) ?? 0) + 1);

/** Adds the changes of the engine, and returns its new events. Call it after every instant. */
export const updateTally = (tally: Tally, engine: Engine): SimEvent[] => {
  const { changed, removed, events } = engine.takeChanges();
  for (const { kind, ids } of events) {
    countUp(tally.events, kind);
    if (ids.host && (kind === 'hostStarted' || kind === 'hostBooted')) countUp(tally.boots, ids.host);
  }
  if (removed.vms) for (const outage of engine.world.outages.past) noteOutage(tally, outage.vm, outage);
  noteServices(tally, changed.vms);
  noteServices(tally, changed.guestClusters);
  return events;
};

export const recordAction = (
  tally: Tally,
  action: TimedAction,
  index: number,
  outcome: { ok: true } | Refusal,
): void => void tally.orders.set(index, { order: action, refused: outcome.ok ? null : outcome.because });

/** Sums the outages of services, including those in progress. */
export const sumsOf = ({ now }: World, tally: Tally, services: readonly Service[]): Sums =>
  services
    .map(({ id, outage }) =>
      plus(tally.ended.get(id) ?? NONE, outage ? sumsUntil(tally, id, outage, now) : NONE),
    )
    .reduce(plus, NONE);

export const lastOutageMs = ({ now }: World, { outage, pastOutages }: Service): SimMs => {
  const last = outage ?? pastOutages[0];
  return last ? (last.to ?? now) - last.from : 0;
};
