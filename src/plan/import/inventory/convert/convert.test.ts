import { describe, expect, it } from 'vitest';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { parseNewScenario } from '../../../../simulation/scenario/parse.ts';
import { runCase } from '../../../../simulation/replay/conditions/run-case.ts';
import type { Inventory, InventoryMachine } from '../inventory.ts';
import { SUGGESTED, type ImportChoices } from '../review.ts';
import { convert } from './convert.ts';
import { guestFor } from './guests.ts';
import { cluster, host, inventory, machine } from './testing/random-inventory.ts';

const GB = 1_024;

const converted = (input: Partial<Inventory>, choices: Partial<ImportChoices> = {}) => {
  const { file, review } = convert(inventory(input), { ...SUGGESTED, ...choices });
  const read = parseNewScenario(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const found = Object.fromEntries(review.findings.map(({ code, details }) => [code, details]));
  const assumed = Object.fromEntries(review.questions.map(({ key, value }) => [key, value]));
  const places = read.scenario.vms.map(({ name, on, state }) => `${name} ${state} on ${on}`);
  return { ...read.scenario, scenario: read.scenario, review, found, assumed, places };
};

/** A cluster C with the nodes N1, N2 and so on. */
const nodes = (count: number, gigabytes: number | null) => ({
  clusters: [cluster('C')],
  hosts: Array.from({ length: count }, (_, i) =>
    host(`N${i + 1}`, { cluster: 'C', memoryMB: gigabytes && gigabytes * GB }),
  ),
});

const on = (node: string | null, name: string, gigabytes: number, more: Partial<InventoryMachine> = {}) =>
  machine(name, { host: node, cluster: node && 'C', power: 'on', memoryMB: gigabytes * GB, ...more });

const afterLossOf = ({ scenario }: ReturnType<typeof converted>, name: string) => {
  const orders = [{ at: 0, do: 'injectFault', fault: 'nodePowerLoss', host: name } as const];
  const { world } = runCase({ ...scenario, orders }).engine;
  return Object.values(world.vms).map(({ phase }) =>
    phase.kind === 'running' ? world.hosts[phase.on].name : 'down',
  );
};

describe('hosts that the files do not give', () => {
  it('given a list, then its machines run on proposed hosts that can lose any one, and on no more', () => {
    const machines = Array.from({ length: 30 }, (_, i) => machine(`vm${i}`, { memoryMB: 10 * GB }));
    const result = converted({ machines }, { answers: { 'host-size unnamed': 128 } });
    // The machines may fill 80 % of a host, which is fewer than 10 of them. So 30 need four hosts and one more.
    expect(result.hosts).toHaveLength(5);
    expect(afterLossOf(result, 'HVNODE01')).not.toContain('down');
    expect(result.assumptions).toContainEqual({
      topic: 'hosts',
      cluster: 'HVCLUSTER01',
      count: 5,
      hasMB: 128 * GB,
    });
  });

  it('given hosts without a size, then the next common size above the fullest is suggested, and can be changed', () => {
    const input = { ...nodes(2, null), machines: [on('N1', 'a', 40), on('N1', 'b', 30), on('N2', 'c', 4)] };
    expect(converted(input).assumed['host-size cluster C']).toBe(96);
    expect(converted(input, { answers: { 'host-size cluster C': 320 } }).hosts[1].ramMB).toBe(320 * GB);
  });

  it('given files that contain a value, then it is not asked', () => {
    const input = { ...nodes(2, 64), clusters: [cluster('C', { os: '2019', witness: 'cloud' })] };
    const { assumed, clusters } = converted(input, { answers: { version: '2016', witness: 'none' } });
    expect([assumed.version, assumed.witness]).toEqual([undefined, undefined]);
    expect(clusters[0]).toMatchObject({ os: '2019', quorumModel: 'NCM' });
  });
});

describe('machines that do not fit', () => {
  const machines = [on('N1', 'big', 40), on('N1', 'urgent', 30, { priority: 'high' }), on('N1', 'huge', 100)];

  it('given an overcommitted host, then priority decides what stays, and the rest moves or is off', () => {
    const { places, found, assumptions } = converted({ ...nodes(2, 64), machines });
    expect(places).toEqual(['big running on N2', 'urgent running on N1', 'huge off on N1']);
    expect([found.moved, found['stays-off']]).toEqual([
      ['big (40 GB): from N1 to N2'],
      ['huge (100 GB) on N1'],
    ]);
    expect(assumptions).toContainEqual({ topic: 'did-not-fit', cluster: 'C' });
  });

  it('given the choice to turn them off, then none moves', () => {
    expect(converted({ ...nodes(2, 64), machines }, { answers: { overflow: 'off' } }).places).toContain(
      'big off on N1',
    );
  });

  it('given a saved machine without a host, and only a host that is down, then it is named as turned off', () => {
    const { places, found } = converted({
      hosts: [host('H', { standalone: true, state: 'down' })],
      machines: [on(null, 'a', 4, { power: 'saved' })],
    });
    expect([places, found['host-down']]).toEqual([['a off on H'], ['a (4 GB): turned off']]);
  });

  it('given 70 nodes, then they are two clusters', () => {
    const { clusters, found } = converted(nodes(70, 64));
    expect([clusters.map((it) => it.nodes.length), found.split]).toEqual([
      [35, 35],
      ['C: 70 hosts in 2 clusters'],
    ]);
  });

  it('given 65 clusters, then the smallest is named as left out, until another one is deselected', () => {
    const names = Array.from({ length: 65 }, (_, i) => `C${i}`);
    const input = {
      clusters: names.map((name) => cluster(name)),
      hosts: names.map((name) => host(`${name}N`, { cluster: name })),
    };
    expect(converted(input).found['too-many']).toEqual(['C64N']);
    expect(converted(input, { leftOut: ['cluster C0'] }).found['too-many']).toBeUndefined();
  });
});

describe('names', () => {
  it('given duplicates, odd characters, domains and addresses, then valid names stay and the others are reported', () => {
    const hosts = ['esx1.corp.example', '10.0.0.7', 'a.one', 'a.two'].map((name) => host(name));
    const result = converted({
      hosts,
      machines: ['web', 'WEB', 'web-2', 'a/b'].map((name) => machine(name)),
    });
    expect(result.hosts.map(({ name }) => name)).toEqual(['esx1', '10.0.0.7', 'a.one', 'a.two']);
    expect(result.found.renamed).toEqual(['WEB: now WEB-3', 'a/b: now a-b']);
  });

  it('given a node called FS1, then the file share witness is not on that node', () => {
    const { clusters } = converted({ hosts: [host('fs1'), host('hv2')] }, { answers: { witness: 'share' } });
    expect(clusters[0].share).toBe(String.raw`\\FS1-2\Witness`);
  });
});

describe('a VMware cluster', () => {
  const volume = (name: string, kind: 'vmfs' | 'vsan' | 'local', hosts: string[] = []) => ({
    name,
    kind,
    hosts,
    sizeMB: 1_024 * GB,
    accessible: true,
  });

  it('given rules, priorities and datastores, then the Hyper-V cluster has them', () => {
    const rules = { priority: 'high' as const, antiAffinity: ['apart'], affinity: ['together'] };
    const { vms, arrays, assumptions, found } = converted({
      ...nodes(3, 64),
      volumes: [
        volume('ds1', 'vmfs', ['N1', 'N3']),
        volume('vsan1', 'vsan'),
        volume('own', 'local'),
        volume('iso', 'vmfs'),
      ],
      machines: [
        on('N1', 'a', 4, { ...rules, volumes: ['ds1', 'vsan1'] }),
        on('N2', 'b', 4, { volumes: ['own'] }),
      ],
    });
    expect(vms).toMatchObject([
      {
        priority: 'high',
        antiAffinity: ['apart'],
        affinityRule: { name: 'together', type: 'sameNode' },
        luns: ['ds1', 'vsan1'],
        possibleOwners: ['N1', 'N3'],
      },
      { highlyAvailable: false },
    ]);
    expect(arrays[0].luns[1]).toMatchObject({ name: 'ds1', kind: 'csv', sizeMB: 1_024 * GB });
    expect([found['unused-volume'], assumptions]).toEqual([
      ['iso'],
      expect.arrayContaining([{ topic: 'vsan', cluster: 'C' }]),
    ]);
  });

  it('given a host in maintenance, then its node is paused from the start, and nothing fails over to it', () => {
    const input = { ...nodes(3, 64), machines: ['a', 'b', 'c', 'd'].map((name) => on('N1', name, 4)) };
    input.hosts[1].state = 'paused';
    const result = converted(input);
    expect(Object.values(createEngine(result.scenario).world.nodes).map(({ paused }) => paused)).toEqual([
      false,
      true,
      false,
    ]);
    expect(afterLossOf(result, 'N1')).toEqual(['N3', 'N3', 'N3', 'N3']);
  });

  it('given a cluster without VMware HA, then the review says that its machines become highly available', () => {
    const foundWith = (haEnabled: boolean, answers = {}) =>
      converted(
        {
          ...nodes(2, 64),
          clusters: [cluster('C', { haEnabled, platform: 'vmware' })],
          machines: [on('N1', 'a', 4)],
        },
        { answers },
      ).found['ha-off'];
    expect([foundWith(false), foundWith(true), foundWith(false, { clustered: 'no' })]).toEqual([
      ['C'],
      undefined,
      undefined,
    ]);
  });

  it('given one full and one empty host, then nothing moves within two hours, unless balancing is chosen', () => {
    const input = { ...nodes(2, 64), machines: ['a', 'b', 'c', 'd'].map((name) => on('N1', name, 15)) };
    const events = (answers = {}) =>
      runCase({ ...converted(input, { answers }).scenario, untilMs: 7_200_000 }).lines.length;
    expect([events(), events({ balancing: 'always' }) > 0]).toEqual([0, true]);
  });

  it.each([
    ['Microsoft Windows Server 2016 or later (64-bit)', 'windows-2016', false],
    ['Microsoft Windows Server 2008 R2 (64-bit)', 'windows-2008-r2', false],
    ['Microsoft Windows 10 (64-bit)', 'windows-10', false],
    ['Red Hat Enterprise Linux 9 (64-bit)', 'rhel-9', false],
    ['SUSE Linux Enterprise 12 (64-bit)', 'sles-15', true],
    ['VMware Photon OS (64-bit)', 'rhel-9', true],
  ])('given %s, then its guest is %s', (system, guest, isStandIn) => {
    expect(guestFor(system)).toEqual({ guest, isStandIn });
  });
});

describe('processors', () => {
  const withModels = (...models: string[]) =>
    converted({
      clusters: [cluster('C')],
      hosts: models.map((processorModel, i) => host(`N${i + 1}`, { cluster: 'C', processorModel })),
      machines: [on('N1', 'vm', 4)],
    });
  const [OLD, NEW] = [
    'Intel(R) Xeon(R) CPU E5-2680 v4 @ 2.40GHz',
    'Intel(R) Xeon(R) Gold 5318Y CPU @ 2.10GHz',
  ];

  it.each([
    [[NEW, 'Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz'], {}],
    [[OLD, NEW], { 'processors-differ': ['C: Xeon E5-2680 v4, Xeon Gold 5318Y'] }],
    [['AMD EPYC 7543 32-Core Processor', NEW], { 'processors-differ': ['C: EPYC 7543, Xeon Gold 5318Y'] }],
    [[NEW, 'Intel(R) Xeon(R) 6780E'], { 'processors-unknown': ['C: Xeon Gold 5318Y, Xeon 6780E'] }],
  ])('given %j, then the review finds %j', (models, expected) => {
    const { found, assumptions } = withModels(...models);
    const ofProcessors = Object.entries(found).filter(([code]) => code.startsWith('processors'));
    expect(Object.fromEntries(ofProcessors)).toEqual(expected);
    expect(assumptions!.some(({ topic }) => topic === 'processors')).toBe(ofProcessors.length > 0);
  });
});
