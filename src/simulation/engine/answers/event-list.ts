/** The event list: the retained history, filtered and paged. */
import { countBefore } from '../../../lib/binary-search.ts';
import { idsWithin, subjectOf, type EntityLookup } from '../../domain/outages/event-subject.ts';
import { eventSentence } from '../../domain/outages/event-text.ts';
import {
  windowsEventIdsText,
  windowsEventsOf,
  SIM_EVENTS,
  type SimEvent,
  type EventLevel,
} from '../../domain/events.ts';
import type { Sliced } from '../../../lib/slices.ts';
import type { Answer, QueryArgs } from '../../protocol/queries.ts';
import { eventsSince } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { nameIn } from '../checks/names.ts';

type Args = QueryArgs<'events'>;
type Passes = (event: SimEvent) => boolean;

const RANK: Record<EventLevel, number> = { info: 0, warning: 1, error: 2, critical: 3 };

/**
 * A page ends once the filter has rejected this many events, however few matched, so that it arrives quickly. The
 * caller can request the rest.
 */
const MAX_LEFT_OUT = 20_000;

const EVENTS_PER_SLICE = 100;

const lookupIn = (world: World): EntityLookup => ({
  // With a generic key into a mapped type, the compiler loses the link between id and entity.
  one: (kind, id) =>
    Object.hasOwn(world[kind], id) ? (world[kind] as Record<string, never>)[id] : undefined,
  all: (kind) => Object.values(world[kind] as Record<string, never>),
});

const isOn = (world: World, { ids }: SimEvent, host: string): boolean =>
  ids.host === host || (ids.node !== undefined && world.nodes[ids.node]?.host === host);

/** Returns one test for each filter that is set, the cheaper ones first. */
const testsOf = (world: World, args: Args): Passes[] => {
  const lookup = lookupIn(world);
  const nameOf = nameIn(world);
  const tests: Passes[] = [];
  const { level, vm, host, from, to, log, about, object, name, text } = args;
  const has = (all: readonly string[], words: string) => {
    const found = all.join('\n').toLowerCase();
    return words
      .toLowerCase()
      .split(/\s+/)
      .every((word) => found.includes(word));
  };
  if (from !== undefined) tests.push((event) => event.at >= from);
  if (to !== undefined) tests.push((event) => event.at <= to);
  if (vm) tests.push((event) => event.ids.vm === vm);
  if (host) tests.push((event) => isOn(world, event, host));
  if (level) tests.push((event) => RANK[SIM_EVENTS[event.kind].level] >= RANK[level]);
  if (log) tests.push((event) => windowsEventsOf(event).some((event) => event.log === log));
  if (about) {
    const ids = new Set(idsWithin(lookup, about));
    tests.push((event) => Object.values(event.ids).some((id) => ids.has(id)));
  }
  if (object) tests.push((event) => subjectOf(event, lookup)?.startsWith(`${object}:`) ?? false);
  if (name) tests.push((event) => has(Object.values(event.ids).filter(Boolean).map(nameOf), name));
  if (text) tests.push((event) => has([eventSentence(event, nameOf), windowsEventIdsText(event)], text));
  return tests;
};

export function* listEvents(world: World, args: Args): Sliced<Answer<'events'>> {
  const { before = Number.POSITIVE_INFINITY, after = 0, oldestFirst = false, limit } = args;
  const all = eventsSince(world.history, after + 1);
  const count = countBefore(all, ({ id }) => id < before);
  const tests = testsOf(world, args);
  const found: SimEvent[] = [];
  let leftOut = 0;
  for (let i = 0; i < count; i += 1) {
    const place = oldestFirst ? i : count - 1 - i;
    // `next` is where the next page continues, which is not always after the last match.
    if (found.length === limit || leftOut === MAX_LEFT_OUT)
      return { events: found, more: true, next: all[oldestFirst ? place - 1 : place + 1].id };
    if (tests.every((passes) => passes(all[place]))) found.push(all[place]);
    else leftOut += 1;
    if (i % EVENTS_PER_SLICE === 0) yield;
  }
  return { events: found, more: false, next: null };
}
