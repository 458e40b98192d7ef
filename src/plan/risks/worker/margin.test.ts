import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { playedOf, type Analysis } from '../model/analysis.ts';
import { marginsOf } from '../model/margin.ts';
import { clusterSummaries, verdictsSummary } from '../model/summary.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { diceOf, type Dice } from '../../../simulation/engine/testing/dice.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { moreMachines } from './more-machines.ts';
import { hostsLostIn } from './testing/analyze.ts';
import { collected, designOf, importOf, withApplied } from './testing/inventories.ts';
import { alike, measured } from './testing/measured.ts';

const textOf = (analysis: Analysis) => marginsOf(analysis)[0].text;

describe('the margin of a VMware cluster', () => {
  const BUSY = alike({ hosts: 2, each: 2, size: 8, cpu: 85, used: 20 });

  it('given two hosts whose processors are 85 % busy, then the one that is left would need 170 %', async () => {
    const { analysis, scenario } = await importOf(measured([BUSY]));
    // Each machine takes 8 GB and 88 MB, so 15 fit into the 126 GB of one host.
    expect(textOf(analysis)).toBe(
      'Without its largest host: memory in use 40 % (51.2 GB of 128 GB), processors 170 %. On Hyper-V: assigned memory 26 % (32.3 GB of 126 GB); memory for 11 more machines of 8 GB, but processors for none.',
    );
    expect(verdictsSummary(analysis)).toBe(
      'Main survives the loss of a host, but with overloaded processors.',
    );
    expect(clusterSummaries(analysis)[0]).toMatchObject({
      lines: [
        { text: 'Survives the loss of any one host. The processors that are left cannot carry the load.' },
      ],
      checks: [
        /^Checked: .*processor use/,
        /^Not checked: .*reservations/,
        /^Not in the files: .*virtual switches/,
      ].map((it) => expect.stringMatching(it)),
    });
    const larger = withApplied(scenario, {
      repairs: false,
      changes: [{ kind: 'oneMoreNode', name: 'Main' }],
    });
    expect(marginsOf(larger.analysis)[0].processors).toBeCloseTo(0.85);
  });

  it('given hosts of different sizes, then memory and processors each lose their own largest host', async () => {
    const [first, second, third] = alike({ hosts: 3, each: 1, size: 8, cpu: 30, used: 25 }).hosts;
    const hosts = [first, { ...second, size: 256 }, { ...third, cores: 48 }];
    const [margin] = marginsOf((await importOf(measured([{ name: 'Main', hosts }]))).analysis);
    expect(margin).toMatchObject({ host: 'main2', inUse: { neededMB: 128 * 1_024, leftMB: 256 * 1_024 } });
    expect(margin.processors).toBeCloseTo((0.3 * 80) / 32);
  });

  const OVERCOMMITTED = alike({ hosts: 3, each: 4, size: 24, cpu: 15, used: 35 });

  it('given 288 GB assigned, 134 GB in use and 256 GB left, then it survives on VMware, and not on Hyper-V', async () => {
    const { analysis } = await importOf(measured([OVERCOMMITTED]));
    expect(verdictsOf(analysis)).toMatchObject([
      { survives: true, text: expect.stringContaining('relies on overcommitment') },
      { survives: false, text: expect.stringContaining('too little memory') },
    ]);
    expect(verdictsSummary(analysis)).toBe(
      'Main survives the loss of a host. On Hyper-V, Main would not survive it.',
    );
    expect(textOf(analysis)).toMatch(
      /in use 5[23] % \(134 GB of 256 GB\).* 115 % .*no memory for another machine of 24 GB/,
    );
  });

  it('given memory in use that fits, but a machine that is larger than the other hosts, then nothing is assured', async () => {
    const [first, ...others] = OVERCOMMITTED.hosts;
    const hosts = [{ ...first, size: 256, used: 10, guests: [200] }, ...others];
    const { analysis } = await importOf(measured([{ name: 'Main', hosts }]));
    expect(verdictsOf(analysis)[0]).toMatchObject({
      survives: null,
      text: expect.stringContaining('has 200 GB, and no other host more than 128 GB'),
    });
  });

  it('given a machine that uses more than any other host has, then it is named, and no more machines fit', async () => {
    const [first, ...others] = alike({ hosts: 4, each: 1, size: 8, cpu: 10, used: 8 }).hosts;
    const hosts = [{ ...first, size: 256, used: 75, guests: [200] }, ...others];
    const { analysis } = await importOf(measured([{ name: 'Main', hosts }]));
    expect(verdictsOf(analysis)).toMatchObject(
      [0, 1].map(() => ({ survives: false, text: expect.stringMatching(/of main1: .* has 200 GB/) })),
    );
    expect(textOf(analysis)).toContain('not all present machines find room');
  });

  it('given busy processors and no HA settings, then the headline has the overload, and nothing says that it survives unharmed', async () => {
    const { analysis } = await importOf(measured([BUSY]).filter((it) => !it.includes('HA enabled')));
    expect(verdictsSummary(analysis)).toMatch(/cannot tell.*left in Main cannot carry the load/);
    expect(clusterSummaries(analysis)[0].lines[0]).toMatchObject({
      text: expect.stringContaining('cannot carry the load'),
      ifAssumed: '',
    });
  });

  it('given hosts that count more machines than are listed, then their use is reported, and nothing about the machines', async () => {
    const hosts = BUSY.hosts.map((it) => ({ ...it, counted: 40 }));
    const { analysis } = await importOf(measured([{ name: 'Main', hosts }]));
    expect(textOf(analysis)).toMatch(/in use 40 % .*170 %\.$/);
  });

  it('given no list of hosts, then the margin is not derived from assumed ones', async () => {
    const { analysis } = await importOf(measured([BUSY]).slice(0, 1));
    expect(clusterSummaries(analysis)[0].margin).toMatchObject({
      assigned: null,
      inUse: null,
      processors: null,
      more: null,
    });
  });
});

it.each(Array.from({ length: sampleSize(4, 500) }, (_, i) => `order-${i}`))(
  'given the small and large machines of %s, then all find room with the further ones, however they are shuffled',
  (seed) => {
    const { below, pick } = diceOf(seed);
    const mover = (takesMB: number) => ({ takesMB, priority: 0, to: null });
    const nodes = Array.from({ length: 3 + below(3) }, () => {
      const movers = [pick([16, 64, 128]), ...Array.from({ length: below(6) }, () => pick([4, 8, 16]))].map(
        mover,
      );
      return { freeMB: 250 + below(150), receives: true, running: movers.length, movers, isPlain: true };
    });
    const { count } = moreMachines(nodes, mover(16), 1_024);
    const roomiest = (all: typeof nodes) => all.reduce((a, b) => (b.freeMB > a.freeMB ? b : a));
    for (let added = 0; added < count; added += 1) {
      const node = roomiest(nodes);
      node.freeMB -= 16;
      node.movers.push(mover(16));
    }
    const minLeft = nodes.flatMap((lost) =>
      Array.from({ length: 30 }, () => {
        const [others, waiting] = [
          nodes.filter((it) => it !== lost).map((it) => ({ ...it })),
          [...lost.movers],
        ];
        while (waiting.length > 0)
          roomiest(others).freeMB -= waiting.splice(below(waiting.length), 1)[0].takesMB;
        return Math.min(...others.map(({ freeMB }) => freeMB));
      }),
    );
    expect(count).toBeGreaterThan(0);
    expect(Math.min(...minLeft)).toBeGreaterThanOrEqual(0);
  },
);

const takesMB = (ramMB: number) => ramMB + 24 + 8 * Math.ceil(ramMB / 1_024);

/** Hosts of mixed sizes, each up to 45 % full of machines of mixed sizes. `isSteered`: more than memory decides their failover. */
const randomCluster = async ({ below, pick }: Dice, isSteered: boolean): Promise<Scenario> => {
  const hosts = Array.from({ length: 2 + below(3) }, (_, i) => `host${i + 1}`);
  const guests = hosts.flatMap((host) =>
    Array.from({ length: 1 + below(3) }, (_, i) => ({
      name: `${host}-${i}`,
      host,
      size: pick([4, 6, 8, 8, 14]),
    })),
  );
  const { scenario } = await designOf([collected({ hosts, hostSize: 96, guests })]);
  for (const host of scenario.hosts) host.ramMB = pick([48, 64, 64, 96]) * 1_024;
  for (const vm of isSteered ? scenario.vms : [])
    Object.assign(
      vm,
      pick<object>([
        {},
        { priority: pick(['high', 'low']) },
        { antiAffinity: ['apart'] },
        { preferredOwners: [pick(hosts)] },
        { possibleOwners: [vm.on, pick(hosts.filter((it) => it !== vm.on))] },
      ]),
    );
  return scenario;
};

/** Adds each machine to the host with the most free memory; null if none has enough. */
const withMore = (scenario: Scenario, plain: Scenario['vms'][number], count: number): Scenario | null => {
  const vms = [...scenario.vms];
  const freeOn = ({ name, ramMB }: Scenario['hosts'][number]) =>
    ramMB - 2_048 - sumOf(vms, (vm) => (vm.on === name ? takesMB(vm.ramMB) : 0));
  for (let added = 0; added < count; added += 1) {
    const [host] = scenario.hosts.toSorted((a, b) => freeOn(b) - freeOn(a));
    if (freeOn(host) < takesMB(plain.ramMB)) return null;
    vms.push({ ...plain, name: `new${added}`, on: host.name });
  }
  const arrays = scenario.arrays.map((it) => ({
    ...it,
    luns: it.luns.map((lun) => ({ ...lun, sizeMB: 2 ** 24 })),
  }));
  return { ...scenario, arrays, vms };
};

const survives = (scenario: Scenario | null): boolean =>
  scenario !== null &&
  playedOf(hostsLostIn(scenario), () => true).filter(({ cell }) => cell.verdict === 'recovers').length ===
    scenario.hosts.length;

const SEEDS = Array.from({ length: sampleSize(8, 150) }, (_, i) => `margin-${i}`);

describe.each([false, true])('with settings that steer a failover: %s', (isSteered) => {
  it.each(SEEDS)(
    'given the cluster of %s, then all come back with as many more machines as its margin says, in any order, and not with one more',
    async (seed) => {
      const [scenario, unsteered] = [
        await randomCluster(diceOf(seed), isSteered),
        await randomCluster(diceOf(seed), false),
      ];
      const before = hostsLostIn(scenario);
      const [{ more, assigned, host }] = marginsOf(before);
      const { count, sizeMB, isExact } = more!;
      const left = scenario.hosts.filter(({ name }) => name !== host);
      expect(
        left.every(({ ramMB }) => ramMB <= scenario.hosts.find(({ name }) => name === host)!.ramMB),
      ).toBe(true);
      expect(assigned).toEqual({
        neededMB: sumOf(scenario.vms, ({ ramMB }) => takesMB(ramMB)),
        leftMB: sumOf(left, ({ ramMB }) => ramMB - 2_048),
      });
      const [full, over] = [count, count + 1].map((added) =>
        withMore(scenario, { ...unsteered.vms[0], ramMB: sizeMB }, added),
      );
      const { roll } = diceOf(`${seed}-order`);
      // The worst order is usually that with the largest machine last.
      const keys: ((vm: Scenario['vms'][number]) => number)[] = [() => 0, ({ ramMB }) => ramMB, () => roll()];
      const orders = keys.map((keyOf) =>
        full!.vms
          .map((vm) => ({ vm, key: keyOf(vm) }))
          .toSorted((a, b) => a.key - b.key)
          .map(({ vm }) => vm),
      );
      expect({
        withAll: count === 0 || orders.every((vms) => survives({ ...full!, vms })),
        withOneMore: isExact && survives(over),
      }).toEqual({ withAll: true, withOneMore: false });
    },
  );
});
