import { expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../../../simulation/domain/units.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { parseNewScenario } from '../../../../simulation/scenario/parse.ts';
import { convert } from '../convert/convert.ts';
import type { Inventory } from '../inventory.ts';
import { SUGGESTED, type ImportChoices, type ImportReview } from '../review.ts';
import { countsOf, read, recorded, summaryOf } from './testing/read.ts';

const GB = 2 ** 30;

const detailsOf = ({ findings }: Inventory | ImportReview, code: string) =>
  findings.find((it) => it.code === code)?.details;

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
  expect(countsOf(inventory)).toEqual({ 'replica-critical': 1, replica: 1, 'other-role': 1 });
  expect(detailsOf(inventory, 'replica-critical')).toEqual([
    'SQL 01 on HV1: last replication 2025-03-04 07:05',
  ]);
  expect(detailsOf(inventory, 'replica')).toEqual([
    'Büro on HV1: last replication 2025-03-04 16:55, needs 4 GB to start',
  ]);
  expect(convert(inventory, SUGGESTED).review.size).toMatchObject({ machines: 4, running: 4 });
});

it('given a file of a collector that did not read replication, then it is imported as one without replicas', async () => {
  const whole = recorded('collector-whole');
  const earlier = JSON.stringify(JSON.parse(whole), (key, value: unknown) =>
    key.includes('Replication') ? undefined : value,
  );
  expect([whole.includes('ReplicationMode'), earlier.includes('Replication')]).toEqual([true, false]);
  expect({ ...(await read(earlier)), files: [] }).toEqual({ ...(await read(whole)), files: [] });
});

it.each([
  ['Replica', 'Off', { replica: 1 }, 0],
  [2, 'Off', { replica: 1 }, 0],
  ['ExtendedReplica', 'Off', { replica: 1 }, 0],
  ['TestReplica', 'Off', { replica: 1 }, 0],
  ['TestReplica', 'Running', {}, 1],
  ['Replica', 'Running', { 'replica-runs': 1 }, 1],
  ['Primary', 'Off', {}, 1],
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

const opened = (inventory: Inventory, choices: Partial<ImportChoices> = {}) => {
  const { file, review } = convert(inventory, { ...SUGGESTED, ...choices });
  const parsed = parseNewScenario(JSON.parse(JSON.stringify(file)));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const engine = createEngine(parsed.scenario);
  const replicaOf = (name: string) => Object.values(engine.world.vms).find((vm) => vm.name === name)!.replica;
  return { review, scenario: parsed.scenario, engine, replicaOf };
};

it('given only the primaries, then their server is assumed openly, and a critical replication stays critical with its old copy', async () => {
  const inventory = await read(recorded('collector-replicas'));
  const { review, scenario, engine, replicaOf } = opened(inventory);
  expect(review.questions.map(({ key }) => key)).toEqual(
    expect.arrayContaining(['replica-server', 'replica-network']),
  );
  expect(scenario.hosts.at(-1)!.name).toBe('REPLICA01');
  engine.runUntil(48 * HOUR);
  // From 07:05 to 16:55, when the healthy replication of the file made its last copy.
  expect(replicaOf('SQL 01')).toMatchObject({
    health: 'Critical',
    connected: false,
    log: { lastCopyAt: -590 * MINUTE },
  });
  expect(replicaOf('Mail')).toMatchObject({ health: 'Warning', log: { lastCopyAt: null } });
  const without = opened(inventory, { answers: { 'replica-server': 'leave' } });
  expect([without.replicaOf('SQL 01'), without.scenario.hosts.length]).toEqual([undefined, 3]);
});

it('given the collector on both clusters, then the replica is in the second, unless that is left out', async () => {
  const first = recorded('collector-replicas');
  const second = first
    .replaceAll('CL1', 'CL2')
    .replaceAll(/HV(?=\d)/gi, 'DR')
    .replaceAll(/"(Primary|Replica)"/g, (mode) => (mode === '"Primary"' ? '"Replica"' : '"Primary"'))
    .replaceAll('"Running"', '"Off"');
  const inventory = await read(first, second);
  const { scenario, replicaOf } = opened(inventory);
  const targets = scenario.vms.flatMap(({ name, replica }) => (replica ? `${name} ${replica.to}` : []));
  expect(targets.toSorted()).toEqual(['Büro CL1', 'Mail CL2', 'SQL 01 CL2']);
  expect([scenario.hosts.length, replicaOf('Büro')!.health]).toEqual([6, 'Normal']);
  const { review } = opened(inventory, { leftOut: ['cluster CL2'] });
  expect(detailsOf(review, 'replica-left-out')).toContain('SQL 01: DR1 is not imported');
});

it.each([
  [
    'is healthy and has a switch',
    { SwitchNames: ['LAN'] },
    { to: 'DR1', state: 'Replicating', connected: true },
  ],
  ['has another name', { Name: 'a copy' }, { to: 'DR1', connected: false }],
  ['has another id', { VMId: 'other' }, { to: 'REPLICA01' }],
  ['is an extended one', { ReplicationMode: 4 }, { to: 'REPLICA01' }],
  [
    'alone is critical',
    { ReplicationHealth: 3 },
    { state: 'WaitingForStartResynchronize', lastCopyAgeMinutes: 1_440 },
  ],
  ['runs', { State: 'Running' }, null],
  ['lacks a disk', { HardDrives: ['D:\\a.vhdx'] }, null],
])('given a replica that %s, then the primary has no more protection than that', async (_, more, replica) => {
  const both = { ReplicationHealth: 1, IsClustered: false, HardDrives: ['D:\\a.vhdx', 'D:\\b.vhdx'] };
  const inventory = await read(
    JSON.stringify([machine('a', 'Running', { ...both, ReplicationMode: 1 })]),
    JSON.stringify([machine('a', 'Off', { ...both, ReplicationMode: 2, ComputerName: 'DR1', ...more })]),
  );
  expect(opened(inventory).scenario.vms.flatMap((vm) => vm.replica ?? [])).toMatchObject(
    replica ? [replica] : [],
  );
});
