import { expect, it } from 'vitest';
import { convert } from '../convert/convert.ts';
import type { Inventory } from '../inventory.ts';
import { SUGGESTED } from '../review.ts';
import { countsOf, read, recorded, summaryOf } from './testing/read.ts';

const GB = 2 ** 30;

const detailsOf = ({ findings }: Inventory, code: string) => findings.find((it) => it.code === code)?.details;

const machine = (Name: string, State: string, more: object) => ({
  Name,
  State,
  VMId: `id of ${Name}`,
  MemoryStartup: GB,
  ComputerName: 'HV1',
  ...more,
});

it('given the collector on a cluster with replicas, then they are not machines, and a critical primary is named with its last replication', async () => {
  const inventory = await read(recorded('collector-replicas'));
  expect(inventory.machines.map(({ name }) => name)).not.toContain('Büro');
  expect(countsOf(inventory)).toEqual({ 'replica-critical': 1, replica: 1, replicated: 2, 'other-role': 1 });
  expect(detailsOf(inventory, 'replica-critical')).toEqual([
    'SQL 01 on HV1: last replication 2025-03-04 07:05',
  ]);
  expect(detailsOf(inventory, 'replica')).toEqual([
    'Büro on HV1: last replication 2025-03-04 16:55, needs 4 GB to start',
  ]);
  expect(detailsOf(inventory, 'replicated')).toContain('Mail on HV3: no last replication is given');
  expect(convert(inventory, SUGGESTED).review.size).toMatchObject({ machines: 4, running: 4 });
});

it('given a file of a collector that did not read replication, then it is imported as one without replicas', async () => {
  const whole = recorded('collector-whole');
  const earlier = JSON.stringify(JSON.parse(whole), (key, value: unknown) =>
    key.includes('Replication') ? undefined : value,
  );
  expect([whole.includes('ReplicationMode'), earlier.includes('Replication')]).toEqual([true, false]);
  expect(await read(earlier)).toEqual(await read(whole));
});

it.each([
  ['Replica', 'Off', { replica: 1 }, 0],
  [2, 'Off', { replica: 1 }, 0],
  ['ExtendedReplica', 'Off', { replica: 1 }, 0],
  ['TestReplica', 'Off', { replica: 1 }, 0],
  ['TestReplica', 'Running', {}, 1],
  ['Replica', 'Running', { 'replica-runs': 1 }, 1],
  ['Primary', 'Off', { replicated: 1 }, 1],
  [0, 'Off', {}, 1],
])(
  'given the mode %s and the state %s, then the findings are %o, and %i machines are left',
  async (mode, state, counts, left) => {
    const inventory = await read(JSON.stringify([machine('a', state, { ReplicationMode: mode })]));
    expect([countsOf(inventory), inventory.machines.length]).toEqual([counts, left]);
  },
);

it('given both ends of a critical replication, both off, then the primary is kept and is named once', async () => {
  const end = (ReplicationMode: string, ComputerName: string) =>
    JSON.stringify([machine('a', 'Off', { ReplicationMode, ComputerName, ReplicationHealth: 3 })]);
  const inventory = await read(end('Replica', 'HV2'), end('Primary', 'HV1'));
  expect(summaryOf(inventory)).toEqual(['a off 1024 HV1']);
  expect(detailsOf(inventory, 'replica-critical')).toEqual(['a on HV1: no last replication is given']);
});

it.each([
  ['ReplicationMode', 'Spare', 'None, Primary, Replica, TestReplica or ExtendedReplica'],
  ['ReplicationHealth', '7', 'NotApplicable, Normal, Warning or Critical'],
  ['LastReplicationTime', '2025-02-30T07:05:00', 'a time such as 2025-03-04T07:05:00'],
  ['LastReplicationTime', 'yesterday', 'a time such as 2025-03-04T07:05:00'],
])(
  'given %s is %s, then the finding has field, reason and next step, and the machine is kept',
  async (field, value, what) => {
    const row = machine('a', 'Running', { ReplicationMode: 'Primary', [field]: value });
    const inventory = await read(JSON.stringify([row]));
    expect(detailsOf(inventory, 'replica-unreadable')).toEqual([
      `entry 1, ${field}: "${value}" is not ${what}. Correct the value, or run the collector again.`,
    ]);
    expect(inventory.machines).toHaveLength(1);
  },
);
