/** The report as a whole: its categories, the disks that it may test, and that it changes nothing. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { LunId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { QuorumModel } from '../../../domain/records/failover-cluster.ts';
import { VALIDATION_TESTS, type ValidationTestName } from '../../../domain/validation.ts';
import { versionsOf, versionsText, type TestInfo } from '../../../domain/validation/test-info.ts';
import { createEngine } from '../../engine.ts';
import { stateHash } from '../../kernel/hash.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted } from '../../testing/run.ts';
import {
  bundled,
  faultsIn,
  opened,
  reportOf,
  testIn,
  type Bundled,
} from '../../../../testing/datacenters/validated.ts';

type ActionRow = Parameters<ReturnType<typeof opened>['order']>;

const quorum = (model: QuorumModel, lun: LunId | null = null, share: string | null = null): ActionRow[] => [
  ['changeQuorum', { cluster: 'cluster:1', model, lun, share }],
];

/** What was ordered, and the disks that storage tests run on afterwards. */
const TESTED: { given: string; in?: Bundled; orders: ActionRow[]; disks: string[] }[] = [
  { given: 'services that are all running', orders: [], disks: [] },
  {
    given: 'a service that is Offline',
    orders: [['offlineGroup', { group: 'group:2' }]],
    disks: ['LUN-DC01'],
  },
  {
    given: 'a virtual machine that is off, though its disk is Online',
    orders: [['turnOffVm', { vm: 'vm:2' }]],
    disks: [],
  },
  {
    given: 'a change to Node Majority, which frees the witness disk',
    orders: quorum('NM'),
    disks: ['Witness'],
  },
  {
    given: 'a change to a file share witness, which frees the witness disk',
    orders: quorum('NFSM', null, 'FS1 Witness'),
    disks: ['Witness'],
  },
  {
    given: 'a former witness disk that is the witness again',
    orders: [...quorum('NM'), ...quorum('NDM', 'lun:1')],
    disks: [],
  },
  { given: 'a disk that is not clustered', in: '2008R2', orders: [], disks: ['Spare'] },
  {
    given: 'a former spare disk that became the witness',
    in: '2008R2',
    orders: quorum('NDM', 'lun:1'),
    disks: [],
  },
  {
    given: 'a cluster that is down, in which no disk is in use',
    in: 'two nodes',
    orders: [
      ['stopClusterService', { host: 'host:1' }],
      ['stopClusterService', { host: 'host:2' }],
    ],
    disks: ['Witness', 'LUN-FILE01', 'LUN-SQL01', 'LUN-WEB01', 'LUN-DC01'],
  },
];

describe('storage tests', () => {
  it.each(TESTED)('given $given, run on the disks $disks', (row) => {
    const engine = opened(row.in ?? '2008');
    for (const action of row.orders) {
      accepted(engine, ...action);
      engine.runUntil(engine.world.now + 300_000);
    }
    const of = (name: ValidationTestName) => testIn(reportOf(engine), name);
    const none =
      'No disk could be tested: while a cluster is running, only disks that are Offline or not assigned to a service are tested.';
    expect(of('Validate Disk Arbitration')).toMatchObject(
      row.disks.length === 0
        ? { result: 'Not applicable', says: none }
        : { result: 'Success', says: `Each node can reserve ${listed(row.disks, 16)}.` },
    );
    expect(of('List Potential Cluster Disks').says).toContain(
      row.disks.length === 0 ? none : `Storage tests run on ${listed(row.disks, 16)}, because`,
    );
  });
});

describe('the table of tests', () => {
  const all = Object.entries(VALIDATION_TESTS).flatMap(([category, tests]) =>
    Object.entries<TestInfo>(tests).map(([name, { scope }]) => ({ category, name, scope })),
  );

  it('has versions for every test, and calls exactly the best practices our own', () => {
    expect(all.filter(({ scope }) => versionsOf(scope).length === 0)).toEqual([]);
    expect(all.filter(({ scope }) => scope.origin === 'Failover Lab')).toEqual(
      all.filter(({ category }) => category === 'Best practices'),
    );
  });

  it('is in the manual, which names each test that does not hold for all versions, or its category', () => {
    const page = readFileSync(new URL('../../../../../docs/validation.md', import.meta.url), 'utf8');
    const missing = all.filter(({ category, name, scope }) => {
      const versions = versionsText(versionsOf(scope));
      const row = page.split('\n').find((line) => line.startsWith(`| ${scope.origin} | ${versions} |`)) ?? '';
      return versions !== 'all versions' && !row.includes(name) && !row.includes(`category ${category}`);
    });
    expect(missing).toEqual([]);
  });
});

describe('a report', () => {
  it.each(['2008', '2008R2', 'two nodes', 'two sites'] as const)(
    'given the bundled datacenter %s, finds nothing to put right',
    (which) => {
      const report = reportOf(opened(which));
      expect(faultsIn(report)).toEqual([]);
      expect(report.result).toBe('Success');
    },
  );

  it('of 2008 has four categories of the wizard, of R2 a fifth and more tests', () => {
    const categories = (which: Bundled) => [
      ...new Set(reportOf(opened(which)).tests.map(({ category }) => category)),
    ];
    const four = ['Inventory', 'Network', 'Storage', 'System Configuration'];
    expect(categories('2008')).toEqual([...four, 'Best practices']);
    expect(categories('2008R2')).toEqual([...four, 'Cluster Configuration', 'Best practices']);
    const added = Object.entries(VALIDATION_TESTS).flatMap(([, tests]) =>
      Object.entries<TestInfo>(tests).filter(
        ([
          ,
          {
            scope: { needs },
          },
        ]) => needs === 'configurationTests' || needs === 'sharedVolumes',
      ),
    );
    const names = (which: Bundled) => reportOf(opened(which)).tests.map(({ name }) => name as string);
    for (const [name] of added) {
      expect(names('2008R2')).toContain(name);
      expect(names('2008')).not.toContain(name);
    }
  });

  it('says what the simulation lacks for a best practice that it cannot check', () => {
    const of = (name: ValidationTestName) => testIn(reportOf(opened('2008')), name);
    expect(of('Baseline of performance')).toMatchObject({
      result: 'Not applicable',
      says: 'The simulation has no record of how these hosts were sized: to take a baseline, use File, Import, Physical servers.',
    });
    expect(of('Management by one console')).toMatchObject({
      result: 'Success',
      says: 'This console manages HVCLUSTER01 and all of its virtual machines.',
    });
  });

  it('lists who has what where nodes differ', () => {
    const engine = opened('2008', ({ hosts }) => void (hosts[1].ramMB = 16_000));
    expect(testIn(reportOf(engine), 'List Memory Information')).toMatchObject({
      result: 'Success',
      says: 'The nodes differ. HVNODE01, HVNODE03 and HVNODE04: 32 GB. HVNODE02: 16000 MB.',
    });
  });

  it('given nodes that are all off, still says which, and nothing else', () => {
    const engine = opened('two nodes');
    for (const host of ['host:1', 'host:2'] as const)
      engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
    expect(faultsIn(reportOf(engine))).toEqual([
      'Warning Validate Required Services: NODE1 and NODE2 are turned off and could not be tested.',
    ]);
  });

  it('given a file that leaves the ports of the nodes out, says nothing about networks', () => {
    const scenario = datacenter({ nodes: 2, vmsPerNode: 1 });
    for (const host of scenario.hosts) host.nics = [];
    const report = reportOf(createEngine(scenario));
    expect(testIn(report, 'Validate Network Communication').result).toBe('Not applicable');
    expect(testIn(report, 'Separate ports').result).toBe('Not applicable');
  });

  it('changes nothing, and says the same of the same datacenter', () => {
    const [one, other] = [bundled('2008R2'), bundled('2008R2')].map((scenario) => createEngine(scenario));
    one.runUntil(60_000);
    other.runUntil(60_000);
    const [hash, before] = [stateHash(one.world), JSON.stringify(one.snapshot())];
    expect(reportOf(one)).toEqual(reportOf(other));
    expect([stateHash(one.world), JSON.stringify(one.snapshot())]).toEqual([hash, before]);
  });
});
