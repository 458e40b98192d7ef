/**
 * Reads Hyper-V Replica data. The words come from Microsoft's reference for Get-VMReplication. The numbers, which
 * ConvertTo-Json writes, come from Msvm_ComputerSystem.
 */
import { nameKey } from '../../../../simulation/domain/names.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import type { TableRecord } from '../../../../lib/tables/fields.ts';
import { shortenedCell } from '../../../../lib/tables/sheet.ts';
import type { InventoryReplica } from '../inventory.ts';
import type { MachineFact, ReplicationFact } from './facts.ts';
import type { FindingCollector } from './findings.ts';
import type { RowContext } from './form.ts';
import { lookUpWord, vocabulary, type Vocabulary } from './values.ts';

export const REPLICA_FIELDS = {
  replicaMode: { label: 'ReplicationMode', headings: 'replicationmode' },
  replicaHealth: { label: 'ReplicationHealth', headings: 'replicationhealth' },
  lastReplication: { label: 'LastReplicationTime', headings: 'lastreplicationtime' },
} as const;

const MODES = vocabulary('None, Primary, Replica, TestReplica or ExtendedReplica', [
  ['none|0', null],
  ['primary|1', 'primary'],
  ['replica|2', 'replica'],
  ['extendedreplica|4', 'extended'],
  ['testreplica|3', 'test'],
]);

const HEALTHS = vocabulary('NotApplicable, Normal, Warning or Critical', [
  ['notapplicable|0', null],
  ['normal|1', 'Normal'],
  ['warning|2', 'Warning'],
  ['critical|3', 'Critical'],
]);

/** Returns the time to the minute, or undefined if the text is not a valid time. */
const timeIn = (text: string): string | undefined => {
  const [, day, minute] = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)(:\d\d(\.\d+)?)?$/.exec(text) ?? [];
  const date = new Date(`${day}T${minute}Z`);
  return date.toJSON()?.startsWith(`${day}T${minute}`) ? `${day} ${minute}` : undefined;
};

export const replicationIn = (
  row: TableRecord<typeof REPLICA_FIELDS>,
  { findings, place }: RowContext,
): ReplicationFact | null => {
  const read = <T>(
    field: keyof typeof REPLICA_FIELDS,
    what: string,
    parse: (text: string) => T | undefined,
  ) => {
    const text = row[field];
    const value = text === null ? null : parse(text);
    if (value === undefined)
      findings.add(
        'replica-unreadable',
        `${place}, ${REPLICA_FIELDS[field].label}: "${shortenedCell(text!)}" is not ${what}. Correct the value, or run the collector again.`,
      );
    return value ?? null;
  };
  const word = <T>(field: keyof typeof REPLICA_FIELDS, words: Vocabulary<T>) =>
    read(field, words.what, (text) => lookUpWord(text, words));
  const [mode, health] = [word('replicaMode', MODES), word('replicaHealth', HEALTHS)];
  const lastAt = read('lastReplication', 'a time such as 2025-03-04T07:05:00', timeIn);
  return mode && { mode, health, lastAt };
};

const describe = ({ name, host }: MachineFact): string => (host ? `${name} on ${host}` : name);

const lastText = ({ replication }: MachineFact): string =>
  replication!.lastAt === null ? 'no last replication is given' : `last replication ${replication!.lastAt}`;

/**
 * Whether a machine is a stopped replica. One that was started after a failover, or for a test, uses memory like any
 * other machine.
 */
const isDormant = ({ replication, power }: MachineFact): boolean =>
  Boolean(replication) && replication!.mode !== 'primary' && power !== 'on' && power !== 'paused';

const hasMode =
  (mode: ReplicationFact['mode']) =>
  ({ replication }: MachineFact): boolean =>
    replication!.mode === mode;

const minuteOf = ({ replication }: MachineFact): number =>
  Date.parse(`${replication!.lastAt!.replace(' ', 'T')}Z`) / MINUTE;

/**
 * Measures each replication's age from the newest one in its file. Exports have no timestamp, but a healthy replication
 * is at most one interval old.
 */
const agesOf = (all: readonly MachineFact[]): Map<MachineFact, InventoryReplica['age']> => {
  const files = Map.groupBy(
    all.filter(({ replication }) => replication!.lastAt),
    ({ origin }) => origin.file,
  );
  return new Map(
    [...files.values()].flatMap((dated) => {
      const newest = dated.reduce((latest, it) => Math.max(latest, minuteOf(it)), -Infinity);
      const isExact = dated.some(({ replication }) => replication!.health === 'Normal');
      return dated.map((it) => [it, { minutes: newest - minuteOf(it), isExact }] as const);
    }),
  );
};

/**
 * Pairs primaries with replicas by id. If either has no id, a name counts if exactly one primary and one replica have
 * it.
 */
const pairsIn = (all: readonly MachineFact[]): Map<MachineFact, MachineFact> => {
  const pairs = new Map<MachineFact, MachineFact>();
  for (const field of ['id', 'name'] as const) {
    const paired = new Set([...pairs].flat());
    const rest = all.filter((it) => it[field] && !paired.has(it));
    for (const same of Map.groupBy(rest, (it) => nameKey(it[field]!)).values()) {
      const [primaries, copies] = [same.filter(hasMode('primary')), same.filter(hasMode('replica'))];
      if (primaries.length !== 1 || copies.length !== 1) continue;
      if (field === 'id' || !primaries[0].id || !copies[0].id) pairs.set(primaries[0], copies[0]);
    }
  }
  return pairs;
};

const WORST_FIRST = ['Critical', 'Warning', 'Normal'] as const;

/**
 * Gives each primary its `replica`, unless the replica is running after a failover. Returns the replicas that have a
 * primary.
 */
const joinEnds = (all: readonly MachineFact[]): Set<MachineFact> => {
  const [pairs, ages] = [pairsIn(all), agesOf(all)];
  for (const primary of all.filter(hasMode('primary'))) {
    const copy = pairs.get(primary);
    if (copy && !isDormant(copy)) continue;
    const ends = copy ? [primary, copy] : [primary];
    const health = WORST_FIRST.find((one) => ends.some((it) => it.replication!.health === one)) ?? null;
    const known = ends.flatMap((it) => (it.replication!.health === health && ages.get(it)) || []);
    primary.replica = {
      health,
      age:
        known.length === 0
          ? null
          : { minutes: Math.max(...known.map((it) => it.minutes)), isExact: known.some((it) => it.isExact) },
      host: copy?.host ?? null,
      isListed: false,
      hasSwitch: Boolean(copy?.switches?.length),
      lacksDisks: (copy?.disksOn?.length || Infinity) < (primary.disksOn?.length ?? 0),
    };
  }
  return new Set(pairs.values());
};

/** Returns the machines without stopped replicas, which are attached to their primary or reported. */
export const withoutReplicas = (
  machines: readonly MachineFact[],
  findings: FindingCollector,
): MachineFact[] => {
  const all = machines.filter(({ replication }) => replication);
  const critical = all.filter(({ replication }) => replication!.health === 'Critical');
  // The files can have both ends of one replication.
  for (const ends of Map.groupBy(critical, ({ id, name }) => nameKey(id ?? name)).values()) {
    const machine = ends.find(({ replication }) => replication!.mode === 'primary') ?? ends[0];
    findings.add('replica-critical', `${describe(machine)}: ${lastText(machine)}`);
  }
  const joined = joinEnds(all);
  for (const machine of all.filter((it) => !(joined.has(it) && isDormant(it)))) {
    const { mode } = machine.replication!;
    const memory = machine.memoryMB ? `, needs ${formatMB(machine.memoryMB)} to start` : '';
    if (isDormant(machine))
      findings.add(
        'replica',
        `${describe(machine)}: ${mode === 'test' ? 'a test' : lastText(machine)}${memory}`,
      );
    else if (mode === 'replica' || mode === 'extended') findings.add('replica-runs', describe(machine));
  }
  return machines.filter((machine) => !isDormant(machine));
};
