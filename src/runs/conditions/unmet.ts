/** Compares a condition with the state of a run. */
import type { Amount, Condition } from '../../domain/condition.ts';
import type { World } from '../../engine/kernel/world.ts';
import { named } from '../../engine/names.ts';
import { isWithin } from '../../scenario/comparison.ts';
import { formatDuration } from '../../scenario/duration.ts';
import { ofAll, ofCluster, ofGroup, ofGuestCluster, ofHost, ofVm, type Value } from './readings.ts';
import type { Tally } from './tally.ts';

const TIMES = new Set(['outage', 'downtime', 'longest']);

const differences = (
  subject: string,
  wanted: Partial<Record<string, Value>>,
  readings: Record<string, () => Value>,
): string[] =>
  Object.entries(readings).flatMap(([field, read]) => {
    const expected = wanted[field];
    if (expected === undefined) return [];
    const found = read();
    if (typeof found === 'number' ? isWithin(found, expected as Amount) : found === expected) return [];
    return `${subject}: ${field} is ${TIMES.has(field) ? formatDuration(Number(found)) : found}, expected ${expected}`;
  });

/** An object that does not exist meets a condition only if the condition expects that. */
const ofObject = (
  world: World,
  [kind, name]: ['vms' | 'hosts' | 'clusters', string],
  wanted: Partial<Record<string, Value>>,
  readings: () => Record<string, () => Value>,
): string[] => {
  if (named(world, kind, name)) return differences(name, wanted, { exists: () => true, ...readings() });
  return wanted.exists === false ? [] : [`${name}: exists is false, expected true`];
};

const actions = ({ orders }: Tally, outcome: 'accepted' | 'refused', only?: string): number =>
  [...orders.values()].filter(
    ({ name, refused }) => (only ?? name) === name && (refused === null) === (outcome === 'accepted'),
  ).length;

/** Returns one line for each value that is not as expected. */
export const unmet = (world: World, tally: Tally, c: Condition): string[] => {
  if ('vm' in c) return ofObject(world, ['vms', c.vm], c, () => ofVm(world, tally, c));
  if ('host' in c) return ofObject(world, ['hosts', c.host], c, () => ofHost(world, tally, c.host));
  if ('cluster' in c) return ofObject(world, ['clusters', c.cluster], c, () => ofCluster(world, c));
  if ('group' in c) return differences(c.group, c, ofGroup(world, c.group));
  if ('guestCluster' in c)
    return differences(c.guestCluster, c, ofGuestCluster(world, tally, c.guestCluster));
  if ('all' in c) return differences('all', c, ofAll(world, tally));
  if ('fact' in c) {
    const count = tally.facts.get(c.fact) ?? 0;
    return differences(c.fact, c.count === undefined ? { told: true } : c, {
      told: () => count > 0,
      count: () => count,
    });
  }
  if ('steps' in c)
    return differences('steps', { count: '>=1', ...c }, { count: () => actions(tally, 'accepted') });
  const wanted = { times: '>=1', ...c };
  if ('used' in c)
    return differences(`used ${c.used}`, wanted, { times: () => actions(tally, 'accepted', c.used) });
  const { order, refused } = c;
  return order === undefined
    ? differences(`refused ${refused}`, wanted, { times: () => actions(tally, 'refused', refused) })
    : differences(`order ${order}`, c, { refused: () => tally.orders.get(order)?.refused ?? 'accepted' });
};
