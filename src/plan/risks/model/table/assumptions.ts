/** Finds the assumptions on which the results depend most. */
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import type { AssumptionTopic } from '../../../../simulation/domain/import/assumptions.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { isAssumed } from '../../../../simulation/domain/setup/assumed.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { storesOf } from '../../../../simulation/domain/backup/stores.ts';
import { playIn } from './cause.ts';
import { cellsIn, columnsIn } from './columns.ts';
import type { RiskTable } from './table.ts';
import { isSameStrike } from '../../../../simulation/domain/failures/strike.ts';
import { cellsOfPlay } from '../../../../simulation/domain/failures/column.ts';
import type { Assumption, Play } from '../../../../simulation/domain/failures/outcome.ts';

/** The room on paper. Guesses take it from the times, of which the first three always stay. */
const SHOWN = { rows: 5, times: 3 };

/** The guesses of an import that change a recovery, besides sizes. */
const GUESSES: Partial<Record<AssumptionTopic, string>> = {
  hosts: 'hosts',
  placement: 'placement',
  'power-state': 'power states',
  clustered: 'high availability',
  witness: 'witness',
  directory: 'domain controller',
  array: 'storage',
  site: 'sites',
  replicas: 'replica settings',
  'estimated-machines': 'unlisted machines',
};

const sizeOf = <Key extends 'ramMB' | 'diskMB'>(
  rows: readonly (Record<Key, number> & Pick<Scenario['vms'][number], 'assumed'>)[],
  key: Key,
  [what, noun]: [string, string],
): Assumption[] => {
  const assumed = rows.filter((row) => isAssumed(row, key));
  if (assumed.length === 0) return [];
  const sizes = new Set(assumed.map((row) => row[key]));
  const value =
    sizes.size > 1
      ? `${formatMB(sumOf(assumed, (row) => row[key]))} in all`
      : formatMB(assumed[0][key]) + (assumed.length > 1 ? ' each' : '');
  return [{ label: `The ${what} of ${formatQuantity(assumed.length, noun)} is`, value }];
};

/** What nobody has read or entered about the datacenter itself. */
const guessesIn = ({ hosts, vms, assumptions = [] }: Scenario): Assumption[] => {
  const open = new Set(
    assumptions.flatMap(({ topic, answered }) => (answered ? [] : (GUESSES[topic] ?? []))),
  );
  return [
    ...sizeOf(hosts, 'ramMB', ['memory', 'host']),
    ...sizeOf(vms, 'diskMB', ['disk size', 'machine']),
    ...sizeOf(vms, 'ramMB', ['memory', 'machine']),
    ...(open.size > 0 ? [{ label: 'The import guessed', value: `the ${listed([...open], open.size)}` }] : []),
  ];
};

/** Marks the services that wait for the repair of a host, while the other nodes have only the memory that we assumed. */
export const withAssumedMemory = (play: Play, { hosts, clusters, vms }: Scenario): Play => {
  const { failure, subject, part } = play.strike;
  const nodes =
    failure === 'host' && !part ? (clusters.find((it) => it.nodes.includes(subject!))?.nodes ?? []) : [];
  const isGuessed = hosts.some(
    (it) => it.name !== subject && nodes.includes(it.name) && isAssumed(it, 'ramMB'),
  );
  if (!isGuessed) return play;
  const couldMove = (name: string | null) => vms.find((it) => it.name === name)?.highlyAvailable !== false;
  const services = play.services.map((it) =>
    it.waitsFor === 'hardware' && couldMove(it.lastMachine) ? { ...it, assumesMemory: true as const } : it,
  );
  return { ...play, services };
};

/** An assumption counts by the length of its steps, once for each cell that waits for them. */
const decidingTimes = (table: RiskTable): Assumption[] => {
  const weights = new Map<string, { assumption: Assumption; waitedMs: number; lengthMs: number }>();
  for (const { plays, cells } of columnsIn(table))
    for (const play of plays) {
      const own = cellsOfPlay(table.services, play).filter(
        (_, i) => !cells[i].unknown && isSameStrike(cells[i].strike, play.strike),
      );
      for (const { assumption, fromMs, toMs } of own.length > 0 ? play.steps : []) {
        if (!assumption) continue;
        const sums = weights.get(assumption.label) ?? { assumption, waitedMs: 0, lengthMs: 0 };
        sums.waitedMs += (toMs - fromMs) * own.filter(({ downtimeMs }) => (downtimeMs ?? 0) >= toMs).length;
        sums.lengthMs += toMs - fromMs;
        weights.set(assumption.label, sums);
      }
    }
  return [...weights.values()]
    .sort((a, b) => b.waitedMs - a.waitedMs || b.lengthMs - a.lengthMs)
    .map(({ assumption }) => assumption);
};

/** The offline stores from which a cell gets an older point, because the disaster took the newest. */
const pluggedIn = (table: RiskTable, setup: Scenario): Assumption[] => {
  const decides = (store: string) =>
    cellsIn(table).some(({ strike, losing = [] }) => {
      const { fates, steps } = playIn(table, strike);
      return (
        table.copies.some(({ name, key }) => name === store && fates[key] === 'partly') &&
        steps.some(
          ({ source, machines }) => source?.name === store && machines.some((it) => losing.includes(it)),
        )
      );
    });
  const names = storesOf(setup).flatMap(({ name, protection }) =>
    protection === 'offline' && decides(name) ? name : [],
  );
  return names.length > 0
    ? [{ label: `The newest backup of ${listed(names)} is`, value: 'still plugged in, and lost' }]
    : [];
};

export const decidingAssumptions = (table: RiskTable, setup: Scenario): Assumption[] => {
  const guesses = [...guessesIn(setup), ...pluggedIn(table, setup)];
  return [...guesses, ...decidingTimes(table).slice(0, Math.max(SHOWN.times, SHOWN.rows - guesses.length))];
};
