/** A world from storage, of this version or an older one. */
import type { Scenario } from '../../domain/scenario.ts';
import { buildWorld, emptyWorld } from '../build.ts';
import { historyOf } from '../kernel/history.ts';
import { queueOf } from '../kernel/queue.ts';
import { WORLD_VERSION, type World } from '../kernel/world.ts';
import { tablesOf } from './records.ts';
import { upgraded } from './upgrades.ts';

const byId = <T extends { id: string }, V>(list: readonly T[], valueOf: (one: T) => V): Record<string, V> => {
  const table: Record<string, V> = {};
  for (const one of list) table[one.id] = valueOf(one);
  return table;
};

/**
 * `scenario`: the datacenter file that it began with, for fields that it lacks; null where this version stored it. What
 * was stored becomes part of the world. `version`: the one that reads it.
 */
export const readWorld = (
  stored: { version: number },
  scenario: Scenario | null,
  version: number = WORLD_VERSION,
): World => {
  const isWhole = stored.version === version || scenario === null;
  const { records, pending, links, facts, series, ...others } = upgraded(stored, version);
  return Object.assign(
    emptyWorld(others),
    others,
    tablesOf(records, isWhole ? null : buildWorld(scenario, others.seed)),
    {
      version: WORLD_VERSION,
      // It may have been renamed since this state was stored.
      datacenter: { ...others.datacenter, name: scenario?.name ?? others.datacenter.name },
      queue: queueOf(pending),
      links: byId(links, ({ capacity, flows, throughput }) => ({ capacity, flows, throughput })),
      history: historyOf(facts, others.nextFact),
      series: byId(series, ({ steps }) => steps),
    },
  );
};
