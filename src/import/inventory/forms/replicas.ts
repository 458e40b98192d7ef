/**
 * Hyper-V Replica in an inventory. The words are those of Microsoft's reference of Get-VMReplication, and the numbers, which
 * ConvertTo-Json writes, those of Msvm_ComputerSystem.
 */
import { nameKey } from '../../../domain/names.ts';
import { formatMB } from '../../../format/format.ts';
import type { TableRecord } from '../../tables/fields.ts';
import { shortened } from '../../tables/sheet.ts';
import type { MachineFact, ReplicationFact } from './facts.ts';
import type { Findings } from './findings.ts';
import type { RowContext } from './form.ts';
import { lookUp, vocabulary, type Vocabulary } from './values.ts';

export const REPLICA_FIELDS = {
  replicaMode: { label: 'ReplicationMode', headings: 'replicationmode' },
  replicaHealth: { label: 'ReplicationHealth', headings: 'replicationhealth' },
  lastReplication: { label: 'LastReplicationTime', headings: 'lastreplicationtime' },
} as const;

const MODES = vocabulary('None, Primary, Replica, TestReplica or ExtendedReplica', [
  ['none|0', null],
  ['primary|1', 'primary'],
  ['(extended)?replica|2|4', 'replica'],
  ['testreplica|3', 'test'],
]);

const HEALTHS = vocabulary('NotApplicable, Normal, Warning or Critical', [
  ['notapplicable|0', null],
  ['normal|1', 'Normal'],
  ['warning|2', 'Warning'],
  ['critical|3', 'Critical'],
]);

/** Returns the time to the minute; undefined if the text is none. */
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
        `${place}, ${REPLICA_FIELDS[field].label}: "${shortened(text!)}" is not ${what}. Correct the value, or run the collector again.`,
      );
    return value ?? null;
  };
  const word = <T>(field: keyof typeof REPLICA_FIELDS, words: Vocabulary<T>) =>
    read(field, words.what, (text) => lookUp(text, words));
  const [mode, health] = [word('replicaMode', MODES), word('replicaHealth', HEALTHS)];
  const lastAt = read('lastReplication', 'a time such as 2025-03-04T07:05:00', timeIn);
  return mode && { mode, health, lastAt };
};

const describe = ({ name, host }: MachineFact): string => (host ? `${name} on ${host}` : name);

const lastText = ({ replication }: MachineFact): string =>
  replication!.lastAt === null ? 'no last replication is given' : `last replication ${replication!.lastAt}`;

/** A replica that was started after a failover, or for a test, takes memory like any other machine. */
const isDormant = ({ replication, power }: MachineFact): boolean =>
  Boolean(replication) && replication!.mode !== 'primary' && power !== 'on' && power !== 'paused';

/** Returns the machines without the replicas that are off, and reports what the files say of Hyper-V Replica. */
export const withoutReplicas = (machines: readonly MachineFact[], findings: Findings): MachineFact[] => {
  const all = machines.filter(({ replication }) => replication);
  const critical = all.filter(({ replication }) => replication!.health === 'Critical');
  // The files can have both ends of one replication.
  for (const ends of Map.groupBy(critical, ({ id, name }) => nameKey(id ?? name)).values()) {
    const machine = ends.find(({ replication }) => replication!.mode === 'primary') ?? ends[0];
    findings.add('replica-critical', `${describe(machine)}: ${lastText(machine)}`);
  }
  for (const machine of all) {
    const { mode } = machine.replication!;
    const memory = machine.memoryMB ? `, needs ${formatMB(machine.memoryMB)} to start` : '';
    if (isDormant(machine))
      findings.add(
        'replica',
        `${describe(machine)}: ${mode === 'test' ? 'a test' : lastText(machine)}${memory}`,
      );
    else if (mode === 'primary') findings.add('replicated', `${describe(machine)}: ${lastText(machine)}`);
    else if (mode === 'replica') findings.add('replica-runs', describe(machine));
  }
  return machines.filter((machine) => !isDormant(machine));
};
