/** Chooses the instants that a film strip shows. */
import type { SimEvent, SimEventName } from '../../src/simulation/domain/events.ts';
import type { Scenario } from '../../src/simulation/domain/scenario.ts';
import { createSeekableRun } from '../../src/present/story/seekable-run.ts';

/** Pictures that are closer in time look the same. */
const APART_MS = 250;

const between = (start: SimEventName, end: SimEventName) => (fact: SimEvent, later: SimEvent[]) => {
  const last = fact.kind === start && later.find(({ kind, ids }) => kind === end && ids.vm === fact.ids.vm);
  return last ? [Math.round((fact.at + last.at) / 2)] : [];
};
const after = (kind: SimEventName, ms: number) => (fact: SimEvent) =>
  fact.kind === kind ? [fact.at + ms] : [];

/** The moments in which something is under way, the most telling first. */
const UNDER_WAY = [
  between('migrationStarted', 'vmSaved'),
  between('liveMigrationStarted', 'livePaused'),
  after('vmDied', 1_500),
  between('vmRestoring', 'vmRestored'),
  after('groupOwnerChanged', 250),
  between('vmStarted', 'guestBooted'),
];

/** The middle of the longest time without a picture. */
const inLongestGap = (instants: number[]): number => {
  const gaps = instants.slice(1).map((to, i) => ({ from: instants[i], ms: to - instants[i] }));
  const { from, ms } = gaps.toSorted((a, b) => b.ms - a.ms)[0];
  return from + Math.round(ms / 2);
};

/**
 * Returns `count` instants between the ascending `ends`. Each period between two ends gets its most telling moment before
 * any gets a second one.
 */
export const momentsBetween = (scenario: Scenario, ends: number[], count: number): number[] => {
  const { events } = createSeekableRun(scenario, null).frameAt(ends.at(-1)!);
  const kinds = UNDER_WAY.map((find) => events.flatMap((fact, i) => find(fact, events.slice(i))));
  const periods = ends.slice(1).map((to, i) => {
    const isInside = (at: number) => at > ends[i] + APART_MS && at < to - APART_MS;
    return kinds.flatMap((all) => all.find(isInside) ?? []);
  });
  const ranked = UNDER_WAY.flatMap((_, rank) => periods.flatMap((all) => all[rank] ?? []));
  const chosen = [...new Set(ranked)].slice(0, count);
  while (chosen.length < count) chosen.push(inLongestGap([...ends, ...chosen].toSorted((a, b) => a - b)));
  return chosen;
};
