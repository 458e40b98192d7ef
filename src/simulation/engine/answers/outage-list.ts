/** Queries for the list of outages and for the causes of one outage. */
import { SIM_EVENTS } from '../../domain/events.ts';
import type { VmId } from '../../domain/ids.ts';
import { afterFreeze } from '../../domain/outages/freezes.ts';
import { outageCause, plannedCause } from '../../domain/outages/outage-cause.ts';
import type { Downtime, ListedOutage } from '../../domain/records/outages.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import { mapInSlices, type Sliced } from '../../../lib/slices.ts';
import type { Answer, QueryArgs, Why } from '../../protocol/queries.ts';
import { openOutages, type AnyOutage } from '../business/downtime.ts';
import { chainOf, eventOf, eventsSince } from '../kernel/history.ts';
import { addDowntime } from '../kernel/outages.ts';
import type { World } from '../kernel/world.ts';
import { nameIn } from '../checks/names.ts';
import { circumstancesIn } from './outage-circumstances.ts';
import { originsIn, plannedChain } from './outage-origin.ts';
import { relevanceOf } from './outage-relevance.ts';

const exists = (world: World, id: VmId): boolean => Object.hasOwn(world.vms, id);

/** Returns open outages, longest first, then ended ones, latest first. */
const outagesOf = (world: World, vm: VmId | undefined): AnyOutage[] => {
  const isAsked = (one: AnyOutage) => vm === undefined || one.vm === vm;
  const open = openOutages(world).filter(isAsked);
  return [...open.sort((a, b) => a.from - b.from), ...world.outages.past.filter(isAsked).reverse()];
};

/** Returns a function that finds the events that explain an outage. Its chain is retained as long as the outage is. */
export const explanationIn = (world: World) => {
  const circumstancesOf = circumstancesIn(world);
  return (shown: AnyOutage) => {
    const outage = afterFreeze(shown);
    const { because, reasons, planned, memory } = outage;
    const stored =
      reasons?.flatMap((id) => eventOf(world.history, id) ?? []) ?? chainOf(world.history, because);
    const whole = planned && stored[0]?.kind !== 'ordered' ? plannedChain(world, because) : [];
    const chain = whole.length > 0 ? whole : stored;
    return { chain, planned, ...(memory && { memory }), circumstances: circumstancesOf(outage) };
  };
};

/** Returns a function that describes the cause, including the action that began the downtime if it was planned at first. */
const causeIn = (world: World) => {
  const [nameOf, explain, originOf] = [nameIn(world), explanationIn(world), originsIn(world)];
  return (outage: AnyOutage): string => {
    const explained = explain(outage);
    const cause = outageCause(explained.chain, explained, nameOf);
    if (!cause) return '';
    const origin = originOf(outage);
    const planned = origin.length > 0 && plannedCause(origin, nameOf);
    const lead = !planned
      ? cause.sentence
      : explained.chain[0].id < origin[0].id
        ? `${cause.sentence}, and ${planned.inSentence}`
        : `${planned.sentence}, and later ${cause.clause}`;
    return cause.sequel ? `${lead}. ${cause.sequel}` : lead;
  };
};

/** Totals all outages, including those dropped from the list. */
const downtimeOf = (world: World, vm: VmId | undefined, listed: readonly Outage[]): Downtime => {
  const sums = listed.map((one) => addDowntime(undefined, { ...one, to: one.to ?? world.now }));
  for (const [id, sum] of Object.entries(world.outages.dropped))
    if (sum && (vm === undefined || id === vm)) sums.push(sum);
  const total = (of: keyof Downtime) => sums.reduce((all, sum) => all + sum[of], 0);
  return {
    outages: total('outages'),
    ms: total('ms'),
    planned: total('planned'),
    plannedMs: total('plannedMs'),
  };
};

const DELETED = ' (ended when the virtual machine was deleted)';

/** Returns a function that gives the cause as the outage list shows it. */
export const listedCauseIn = (world: World) => {
  const causeOf = causeIn(world);
  return (outage: AnyOutage): string => causeOf(outage) + (outage.deleted ? DELETED : '');
};

export function* outages(world: World, { vm, since = 0 }: QueryArgs<'outages'>): Sliced<Answer<'outages'>> {
  const causeOf = listedCauseIn(world);
  const nameOf = nameIn(world);
  const all = outagesOf(world, vm);
  const asked = all.filter(({ to }) => to === null || to >= since);
  const listed = yield* mapInSlices(asked, (one): ListedOutage => ({
    id: `${one.vm}@${one.from}`,
    vm: one.vm,
    name: nameOf(one.vm),
    from: one.from,
    to: one.to,
    ms: (one.to ?? world.now) - one.from,
    ...(one.frozenUntil !== undefined && { frozenMs: (one.frozenUntil ?? world.now) - one.from }),
    planned: one.planned,
    memory: one.memory ?? 'kept',
    cause: causeOf(one),
  }));
  return { outages: listed, downtime: downtimeOf(world, vm, all) };
}

/** Returns the outage that began at `from`, or by default the open or else the last one. */
const chosen = (world: World, id: VmId, from: SimMs | undefined): Outage | null => {
  // The machine's record also holds outages that took no time or that the list has dropped.
  const own = exists(world, id) ? world.vms[id].pastOutages : [];
  const all = [...outagesOf(world, id), ...own].sort(
    (a, b) => (b.to ?? world.now + 1) - (a.to ?? world.now + 1),
  );
  return all.find((one) => one.from === (from ?? one.from)) ?? null;
};

/**
 * Explains an outage: its root cause, the loss of service and the recovery. Returns null if the machine never existed
 * or has no such outage.
 */
export const why = (world: World, { vm: id, from }: QueryArgs<'why'>): Why | null => {
  if (!exists(world, id) && !Object.hasOwn(world.removed, id)) return null;
  const outage = chosen(world, id, from);
  if (outage === null)
    return from === undefined ? { vm: id, outage, causes: [], recovery: [], truncated: false } : null;
  const { history } = world;
  const chain = outage.planned ? plannedChain(world, outage.because) : chainOf(history, outage.because);
  const listed = world.outages.past.find((one) => one.vm === id && one.from === outage.from);
  // For an old outage, only the events that name its cause may be left.
  const reasons = listed?.reasons.flatMap((event) => eventOf(history, event) ?? []) ?? [];
  const causes = chain.length > 0 ? chain : reasons;
  const seen = new Set([...causes, ...chainOf(history, outage.because)].map((event) => event.id));
  const back = chainOf(history, outage.endedBy ?? world.vms[id].lastFact).filter(
    (event) => !seen.has(event.id),
  );
  const during = eventsSince(history, outage.because + 1).filter(
    (event) => outage.endedBy === null || event.id <= outage.endedBy,
  );
  const own = during.filter((event) => event.ids.vm === id && SIM_EVENTS[event.kind].area !== 'job');
  // An event has one cause, so the recovery chain names only one repair, which need not be the one that helped.
  const repairedAt = back.findLast(({ kind }) => kind === 'faultHealed')?.at ?? -1;
  const repairs = during.filter(({ kind, at }) => kind === 'faultHealed' && at <= repairedAt);
  const recovery = [...new Map([...back, ...repairs, ...own].map((event) => [event.id, event])).values()]
    .filter((event) => !seen.has(event.id))
    .sort((a, b) => a.id - b.id);
  const truncated = chain.length === 0 || chain[0].cause !== 0;
  const { from: began, to, planned, because, endedBy, memory, frozenUntil } = outage;
  const plain = { from: began, to, planned, because, endedBy, ...(memory && { memory }) };
  const recorded = afterFreeze({ ...outage, vm: id });
  const circumstances = circumstancesIn(world)(recorded);
  const origin = originsIn(world)(recorded);
  const explained = {
    ...plain,
    ...(frozenUntil !== undefined && { frozenUntil }),
    circumstances,
    ...(origin.length > 0 && { origin }),
  };
  const events = { causes, planned: planned ? causes : origin, back, repairs, own, during };
  return { vm: id, outage: explained, causes, recovery, ...relevanceOf(world, id, events), truncated };
};
