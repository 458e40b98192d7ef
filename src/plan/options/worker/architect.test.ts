/** The answers that an architect would give for small exports, and the order in which the search tries things. */
import { withBackupOutside } from '../../../testing/datacenters/backup-outside.ts';
import { expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { withAnswer, INITIAL_ANSWERS } from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { outcomeCellsOf, missedTargetsIn } from '../model/judge.ts';
import { recommend, type Requirements } from '../model/recommend.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { decisionOf, columnStatusText, costVerdictOf } from '../model/text.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { csv, designOf } from '../../risks/worker/testing/inventories.ts';
import { outcomesIn } from './outcomes.ts';
import { listedIn } from './testing/tables.ts';
import { askedAbout, proposalFor, sheetOf, type Row } from './testing/exports.ts';

const WISHES: Requirements = { targets: PRESETS.standard.targets, alreadyOwned: true };

/** Two machines on each host. */
const importOf = async (hosts: readonly Row[], machine: Row = {}, ...more: string[]) => {
  const machines = [...hosts.keys(), ...hosts.keys()].map((on, i) => ({
    VM: `web${i}`,
    Powerstate: 'poweredOn',
    CPUs: 2,
    Memory: 16_384,
    'Provisioned MiB': 204_800,
    Cluster: 'Main',
    Host: `h${on}`,
    ...machine,
  }));
  const listed = hosts.map((host, i) => ({
    Host: `h${i}`,
    Cluster: 'Main',
    '# Cores': 16,
    '# Memory': 262_144,
    ...host,
  }));
  return (await designOf([sheetOf(machines), sheetOf(listed), ...more])).scenario;
};

const withModels = (...models: number[]) =>
  models.map((model) => ({ 'CPU Model': `Intel(R) Xeon(R) Gold ${model} CPU`, 'CPU usage %': 15 }));

it('given one host with a newer processor, then a setting is recommended, at the price for equal processors', async () => {
  const mixed = await proposalFor(await importOf(withModels(6_326, 6_226, 6_226)));
  const equal = await proposalFor(await importOf(withModels(6_226, 6_226, 6_226)));
  expect(mixed.yours.cells.patching).toMatchObject({ status: 'missed', cause: 'the processors differ' });
  expect(mixed.recommended!.design.additions).toBe('processor compatibility');
  expect(mixed.recommended!.bill).toEqual(equal.recommended!.bill);
});

it('given neither processor use nor threads, then no host is bought, and the load that would need one is named', async () => {
  const { design } = (
    await proposalFor(await importOf([{ '# Cores': 8 }, { '# Cores': 8 }], { CPUs: 16, Memory: 8_192 }))
  ).recommended!;
  // 64 virtual processors on the 16 threads that are left.
  expect([design.source.kind, design.caveats[0]]).toEqual([
    'open',
    expect.stringMatching(/over 25 % .* Main needs more/),
  ]);
});

it.each([
  ['assumed', {}, 2],
  ['measured', { 'CPU usage %': 75 }, 3],
])(
  'given that the %s load overloads the host that is left, then only a measured one adds a host',
  async (_, use, hosts) => {
    const host = { '# Cores': 8, '# Memory': 786_432, ...use };
    const scenario = await importOf([host, host], { CPUs: 16 });
    const vms = scenario.vms.map((vm) => (vm.load?.processors ? vm : { ...vm, load: { cpuPercent: 40 } }));
    const { fixed, yours } = await proposalFor({ ...scenario, vms });
    const { design } = fixed ?? yours;
    // A further host needs only its share of the 64 GB.
    expect(design.clusters![0].hosts.map(({ ramGB }) => ramGB)).toEqual([768, 768, 64].slice(0, hosts));
  },
);

it('given two small clusters without hosts, then two nodes run all their machines', async () => {
  const rows = ['East', 'East', 'West'].map((Cluster, i) => ({
    VM: `web${i}`,
    Powerstate: 'poweredOn',
    CPUs: 2,
    Memory: 4_096,
    Cluster,
  }));
  const { design } = (await proposalFor((await designOf([sheetOf(rows)])).scenario)).recommended!;
  expect(design.clusters).toMatchObject([{ label: 'New cluster', machines: 3, hosts: { length: 2 } }]);
});

it('given hosts whose platform no file names, then nothing can be signed', async () => {
  const machines = csv(['Name', 'Memory (GB)', 'Host'], ['a', 8, 'one'], ['b', 8, 'two']);
  const result = await askedAbout([machines], { 'host-size unnamed': 64 });
  expect(decisionOf(result)!.findOut).toContain('What do the hosts run today?');
});

it('given that all storage paths of a host use one adapter, then staying on VMware buys a second one', async () => {
  const paths = ['h0', 'h1'].map((Host, i) => ({
    Host,
    Datastore: 'gold',
    'Path 1': 'vmhba1:C0:T0:L1',
    'Path 1 state': 'active',
    'Path 2': `vmhba${1 + i}:C0:T1:L1`,
    'Path 2 state': 'active',
  }));
  const scenario = await importOf(withModels(6_226, 6_226), { Path: '[gold] a/a.vmx' }, sheetOf(paths));
  const { all, recommended } = await proposalFor(scenario, { keepsPlatform: true });
  expect(all[0].cells.host).toMatchObject({ status: 'missed', note: 'one path' });
  expect(recommended!.bill.lines.find(({ key }) => key === 'network')!.label).toBe('1 port');
});

it('given hosts in several sites, then they can get a replica site too, instead of being replaced', async () => {
  const scenario = await importOf(withModels(6_226, 6_226));
  const evidence = [...scenario.evidence!, { topic: 'several-sites' as const }];
  const { recommended } = await proposalFor(
    { ...scenario, evidence },
    { targets: PRESETS.critical.targets, keepsStorage: true, keepsPlatform: true },
  );
  expect(recommended!.design).toMatchObject({ source: { kind: 'fixed' }, additions: 'a replica site' });
  expect(recommended!.design.caveats).toContainEqual(
    expect.stringMatching(/^For a move, Microsoft licenses/),
  );
});

it('given 40 TB on two hosts, then neither gets the drives for them', async () => {
  const { designs } = listedIn(await importOf(withModels(6_226, 6_226), { 'Provisioned MiB': 10 * 2 ** 20 }));
  expect(designs.filter(({ rebuilt, shape }) => rebuilt?.kept && shape.storage !== 'array')).toEqual([]);
  expect(designs.some(({ shape }) => shape.storage === 'pool')).toBe(true);
});

it('given an import for which local disks would do, then its storage stays until the user lets it go', async () => {
  const table = await proposalFor(withBackupOutside(await importOf(withModels(6_226, 6_226))), {
    targets: PRESETS.basic.targets,
    keepsStorage: false,
  });
  const designs = [...table.all, ...table.excluded].map(({ design }) => design);
  const withWishes = (wishes: Partial<Requirements>) =>
    recommend({ ...table, designs }, { ...WISHES, targets: PRESETS.basic.targets, ...wishes });
  const [kept, staying] = [withWishes({}), withWishes({ keepsPlatform: true })];
  expect([table, kept].map(({ recommended }) => recommended!.design.shape.storage)).toEqual([
    'local',
    'array',
  ]);
  expect(decisionOf(kept)!.detail).toMatch(
    /with our storage\. .*local disks would save .* but replace our storage\./,
  );
  expect(staying.columns.map((one) => columnStatusText(one, staying))).toEqual([
    'Cheapest so far',
    'Other platform',
    expect.any(String),
  ]);
});

it('given a target that no array meets, then an import lets its storage go, unless the user keeps it', async () => {
  const scenario = await importOf(withModels(6_226, 6_226));
  const targets = { ...PRESETS.standard.targets, storageMinutes: 0 };
  const [free, kept] = [
    await proposalFor(scenario, { targets }),
    await proposalFor(scenario, { targets, keepsStorage: true }),
  ];
  expect([free.keeps.storage, free.recommended!.design.shape.storage]).toEqual([false, 'pool']);
  expect(costVerdictOf(kept).headline).toBe(
    'No design with your storage survives a storage outage without downtime.',
  );
});

/** A datacenter with sound settings, and the same with some of them spoiled. */
const pairOf = (seed: string): Scenario[] => {
  const draw = keyedRandomSequence(seed, 'settings', 'test');
  const given = newDatacenterFileOf(
    withAnswer(INITIAL_ANSWERS, { hosts: draw() < 0.5 ? 2 : 3, machines: typicalMix(4) }).values,
  );
  const read = parseScenario({ ...given, seed, alreadyOwned: true });
  if (!read.ok) throw new Error(read.problems[0].reason);
  const sound = read.scenario;
  if (draw() < 0.6) sound.hosts[0].cpu = { vendor: 'Intel', family: 'Xeon Gold 6526Y' };
  for (const host of sound.hosts.slice(1)) host.cpu = { vendor: 'Intel', family: 'Xeon Gold 6226' };
  const spoiled = structuredClone(sound);
  for (const vm of sound.vms) vm.cpuCompatibility = true;
  if (draw() < 0.4) spoiled.clusters[0].resiliencyPeriodSeconds = 3_600;
  for (const vm of spoiled.vms)
    Object.assign(
      vm,
      [{}, { possibleOwners: [vm.on], preferredOwners: [] }, { highlyAvailable: false }][
        Math.floor(3 * draw())
      ],
    );
  return [sound, spoiled];
};

it.each(Array.from({ length: sampleSize(2, 60) }, (_, i) => `settings-${i}`))(
  'given the datacenter of %s, then nothing dearer is recommended where it meets the targets with other settings',
  async (seed) => {
    const [sound, spoiled] = pairOf(seed);
    // One switch misses the target for a host that the preset has.
    const targets = {
      ...PRESETS.standard.targets,
      hostMinutes: Number(seed.at(-1)) % 2 ? null : 240,
      patchingMinutes: 0,
    };
    expect(missedTargetsIn(outcomeCellsOf(outcomesIn({ ...sound, seed }), targets))).toEqual([]);
    const { recommended, yours } = await proposalFor(spoiled, { targets, keepsStorage: true });
    expect(recommended!.bill.total).toBeLessThanOrEqual(yours.bill.total);
  },
);
