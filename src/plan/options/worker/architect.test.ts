/** The answers that an architect would give for small exports. */
import { expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../../simulation/domain/new-datacenter/mix.ts';
import { withAnswer, INITIAL_ANSWERS } from '../../../simulation/domain/new-datacenter/sizing.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { csv, designOf } from '../../risks/worker/testing/inventories.ts';
import {
  askedAbout,
  sheetOf,
  type Row,
  optionsOf,
  withPreset,
  optionAt,
  hostRows,
  machineRows,
  WIRING,
  changesIn,
} from './testing/exports.ts';
import { alike, measured, type MeasuredCluster } from '../../risks/worker/testing/measured.ts';
import type { StoredTargets } from '../../../simulation/domain/targets/stored-targets.ts';
import type { PlanOption } from '../model/option.ts';
import { bestIn, missedBy, findOutFor } from '../model/comparison.ts';
import { memoryIn, designsIn, lineIn } from './testing/tables.ts';
import { optionsLeadOf } from '../model/text.ts';
import { hasImportedHosts } from '../../../simulation/domain/import/findings.ts';
import { sum } from '../../../lib/format/numbers.ts';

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

const bestFor = (setup: Scenario, stored: StoredTargets = {}): PlanOption =>
  bestIn(optionsOf(setup, stored, true))!;

const boughtIn = ({ sketch }: PlanOption): string[] =>
  sketch.sites.flatMap(({ hosts }) =>
    hosts.flatMap(({ isNew, size }) => (isNew ? size.replaceAll(/\s/g, ' ') : [])),
  );

it('given one host with a newer processor, then a setting is recommended, at the price for equal processors', async () => {
  const [mixed, equal] = [
    bestFor(await importOf(withModels(6_326, 6_226, 6_226))),
    bestFor(await importOf(withModels(6_226, 6_226, 6_226))),
  ];
  expect([mixed.bill.total, missedBy(mixed)]).toEqual([equal.bill.total, []]);
});

it('given neither processor use nor threads, then no host is bought, and the load that would need one is named', async () => {
  const best = bestFor(await importOf([{ '# Cores': 8 }, { '# Cores': 8 }], { CPUs: 16, Memory: 8_192 }));
  // 64 virtual processors on the 16 threads that are left.
  expect([boughtIn(best), best.conditions]).toEqual([
    [],
    expect.arrayContaining([expect.stringMatching(/of Main keep at most 25 %/)]),
  ]);
});

it.each([
  ['assumed', {}, false],
  ['measured', { 'CPU usage %': 75 }, true],
])(
  'given that the %s load overloads the host that is left, then only a measured one buys processors',
  async (_, use, buys) => {
    const host = { '# Cores': 8, '# Memory': 786_432, ...use };
    const scenario = await importOf([host, host], { CPUs: 16 });
    const vms = scenario.vms.map((vm) => (vm.load?.processors ? vm : { ...vm, load: { cpuPercent: 40 } }));
    const { hosts } = bestFor({ ...scenario, vms }).setup;
    const [before, after] = [scenario.hosts, hosts].map((all) =>
      sum(all.map(({ logicalCpus }) => logicalCpus)),
    );
    expect(after > before).toBe(buys);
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
  expect(bestFor((await designOf([sheetOf(rows)])).scenario).setup).toMatchObject({
    clusters: [{ nodes: { length: 2 } }],
    vms: { length: 3 },
  });
});

it('given hosts whose platform no file names, then nothing can be signed', async () => {
  const result = await askedAbout([csv(['Name', 'Memory (GB)', 'Host'], ['a', 8, 'one'], ['b', 8, 'two'])], {
    'host-size unnamed': 64,
  });
  expect(findOutFor(bestIn(result)!, result)).toContain('What do the hosts run today?');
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
  const result = optionsOf(
    scenario,
    { keepsPlatform: true, targets: { ...PRESETS.standard.targets, storageMinutes: 480 } },
    true,
  );
  const mended = designsIn(scenario, true).find(({ setup }) =>
    setup.applied?.some(({ fixes }) => fixes?.some(({ kind }) => kind === 'mend')),
  )!;
  expect(lineIn(mended.bill, 'network')!.items).toMatchObject([{ quantity: 1, unitPrice: 250 }]);
  expect(missedBy(bestIn(result)!)).toEqual([]);
});

it('given 40 TB on two hosts, then neither gets the drives for them', async () => {
  const scenario = await importOf(withModels(6_226, 6_226), { 'Provisioned MiB': 10 * 2 ** 20 });
  const pools = designsIn(scenario).filter(({ setup }) => setup.arrays.some(({ pool }) => pool));
  expect([pools.length > 0, pools.filter(({ setup }) => setup.clusters[0].nodes.includes('h0'))]).toEqual([
    true,
    [],
  ]);
});

it('given an import for which local disks would do, then its storage stays until the user lets it go', async () => {
  const scenario = withPreset(await importOf(withModels(6_226, 6_226)), 'basic');
  const storageWith = (stored: StoredTargets) =>
    bestFor(scenario, stored).sketch.sites[0].stores.map(({ kind }) => kind);
  expect([storageWith({}), storageWith({ keepsStorage: false })]).toEqual([['array'], []]);
});

it('given a target that no array meets, then an import lets its storage go, unless the user keeps it', async () => {
  const [scenario, targets] = [
    await importOf(withModels(6_226, 6_226)),
    { ...PRESETS.standard.targets, storageMinutes: 0 },
  ];
  const [free, kept] = [
    optionsOf(scenario, { targets }, true),
    optionsOf(scenario, { targets, keepsStorage: true }, true),
  ];
  expect([free.keeps.storage, missedBy(bestIn(free)!), bestIn(free)!.sketch.sites[0].stores[0].kind]).toEqual(
    [false, [], 'pool'],
  );
  expect(optionsLeadOf(kept).detail).toMatch(
    /misses those for a storage outage\. All suggestions keep our storage\.$/,
  );
});

const sized = (hosts: number, each: number, size: number, cpu = 10) =>
  alike({ hosts, each, size, cpu, used: 10 });
const measuredAs = async (...clusters: MeasuredCluster[]) => (await designOf(measured(clusters))).scenario;

it.each([
  [33, 192],
  [39, 256],
  [70, 384],
])(
  'given two hosts of 128 GB with four machines of %i GB, then a move upgrades them to %i GB',
  async (size, ramGB) => {
    expect(memoryIn(optionAt(optionsOf(await measuredAs(sized(2, 2, size)), {}, true), 'all').setup)).toEqual(
      [ramGB, ramGB],
    );
  },
);

it('given four idle hosts and a low quote, then two stay on VMware, for half the renewal', async () => {
  const { key, setup, bill } = bestFor({
    ...(await measuredAs(sized(4, 1, 8, 5))),
    money: { renewalQuote: 1_000 },
  });
  expect([key, setup.hosts.length, lineIn(bill, 'subscription')!.perYear]).toEqual(['stay', 2, 500]);
});

it('given three hosts at 90 %, then two are overloaded, and the suggestion has the cores to carry the load', async () => {
  const { options } = optionsOf(await measuredAs(sized(3, 2, 16, 90)), {}, true);
  expect([options[0].results.host!.cell.overload!.share, missedBy(options[1])]).toEqual([
    expect.closeTo(1.35),
    [],
  ]);
});

it('given 336 GB on six hosts of 128 GB, then five are kept, as four would be too full, or two with 512 GB', async () => {
  const fewer = designsIn(await measuredAs(sized(6, 4, 14)), true).filter(
    ({ setup }) =>
      setup.applied?.at(-1)?.changes.at(-1)?.kind === 'oneNodeLess' &&
      setup.vms.every(({ replica }) => !replica),
  );
  expect(fewer.map(({ setup }) => memoryIn(setup))).toEqual([
    [128, 128, 128, 128, 128],
    [512, 512],
  ]);
});

it.each([
  [300, true],
  [450, false],
])(
  'given 8 TB of vSAN on four hosts, and four machines of %i GB, then three hosts do: %s',
  async (size, isEnough) => {
    const { scenario } = await designOf(measured([{ ...sized(4, 1, 4), isVsan: true }]), {
      'disk-size': size,
    });
    expect(
      designsIn(scenario, true).some(
        ({ setup }) => hasImportedHosts(setup) && setup.clusters[0].nodes.length === 3,
      ),
    ).toBe(isEnough);
  },
);

it('given files that lack machines, then no new hosts are sized, and nothing is recommended', async () => {
  const main = sized(3, 2, 16);
  const { recommended, leftOut } = optionsOf(
    await measuredAs({ ...main, hosts: main.hosts.map((host) => ({ ...host, counted: 30 })) }),
    {},
    true,
  );
  expect([recommended, leftOut]).toEqual([
    null,
    ['New hosts cannot be sized, because the files do not list all machines.'],
  ]);
});

it('given cheaper hosts whose failure the files leave open, then no others are bought, and the gap is named', async () => {
  const scenario = await measuredAs(sized(2, 1, 4));
  const result = optionsOf(
    { ...scenario, evidence: [...scenario.evidence!, { topic: 'rules', cluster: 'Main' }] },
    {},
    true,
  );
  expect([result.recommended, boughtIn(result.closest!), findOutFor(result.closest!, result).join()]).toEqual(
    [null, [], expect.stringMatching(/a cluster rule/)],
  );
});

it.each<[string, Row]>([
  ['whose memory is missing', { '# Memory': '' }],
  ['with processors that have no support', { 'CPU Model': 'Intel(R) Xeon(R) CPU E5-2660 v3' }],
])('given one of three hosts %s, then it is retired, and the others are kept', async (_, own) => {
  const hosts = hostRows(3, { 'CPU Model': 'Intel(R) Xeon(R) Gold 6226' });
  const { scenario } = await designOf(
    [sheetOf(machineRows(6, 3)), sheetOf(hosts.with(2, { ...hosts[2], ...own }))],
    WIRING,
  );
  expect(bestFor(scenario).setup.hosts.map(({ name }) => name)).toEqual(['h0', 'h1']);
});

it('given 600 GB assigned and 307 GB in use on three hosts of 256 GB, then staying buys no memory, and moving does', async () => {
  const files = [
    machineRows(15, 3, { Memory: 40_960 }),
    hostRows(3, { 'Memory usage %': 40, 'CPU usage %': 45 }),
    [{ Name: 'Main', 'HA enabled': 'True' }],
  ];
  const { scenario } = await designOf(files.map(sheetOf), WIRING);
  const result = optionsOf(
    scenario,
    { targets: { ...PRESETS.standard.targets, patchingMinutes: null } },
    true,
  );
  expect(['stay', 'all'].map((key) => sum(memoryIn(optionAt(result, key).setup)) > 3 * 256)).toEqual([
    false,
    true,
  ]);
});

it('given more disks than one volume holds, then the present hosts get their replica site', async () => {
  const { scenario } = await designOf(
    [sheetOf(machineRows(4, 2, { 'Provisioned MiB': 20 * 2 ** 20 })), sheetOf(hostRows(2))],
    WIRING,
  );
  const best = bestFor(withPreset(scenario, 'critical'));
  expect([best.sketch.sites.map(({ hosts }) => hosts.map(({ isNew }) => isNew)), missedBy(best)]).toEqual([
    [[false, false], [true]],
    [],
  ]);
});

it('given a machine that is wider than the other hosts, then the changes name its mending', async () => {
  const [hosts, machines] = [hostRows(3, { '# Cores': 12 }), machineRows(6, 3)];
  const { scenario } = await designOf(
    [sheetOf(machines.with(0, { ...machines[0], CPUs: 40 })), sheetOf(hosts.with(0, hostRows(1)[0]))],
    WIRING,
  );
  expect(changesIn(bestFor(scenario)).join()).toMatch(/srv0 reduced to 24 processors/i);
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
  'given the datacenter of %s, then spoiled settings cost no more than sound ones',
  (seed) => {
    // One switch misses the target for a host that the preset has.
    const targets = {
      ...PRESETS.standard.targets,
      hostMinutes: Number(seed.at(-1)) % 2 ? null : 240,
      patchingMinutes: 0,
    };
    const [sound, spoiled] = pairOf(seed).map((it) => bestFor(it, { targets, keepsStorage: true }));
    expect([missedBy(spoiled), spoiled.bill.total <= sound.bill.total]).toEqual([[], true]);
  },
);
