/** Whatever an export lacks, the hosts that are bought keep the limits after a failure. */
import { expect, it } from 'vitest';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { type Row, sheetOf, WIRING, optionsOf } from './testing/exports.ts';
import { exceededIn, usageOf } from './limits.ts';
import { bestIn, missedBy } from '../model/comparison.ts';
import { machinesIn } from '../../bill/worker/machines.ts';
import { worldOfSetup } from '../../bill/worker/biller.ts';
import { findingsOf } from '../../../simulation/domain/import/findings.ts';
import { designsIn } from './testing/tables.ts';

type Machines = { count: number; vcpus: number; gigabytes: number; percent: number };

const listOf = ({ count, vcpus, gigabytes, percent }: Machines, own: (i: number) => Row = () => ({})) =>
  sheetOf(
    Array.from({ length: count }, (_, i) => ({
      Name: `srv${i}`,
      'Power state': 'On',
      vCPUs: vcpus,
      'Memory (GB)': gigabytes,
      'Disk (GB)': 250,
      'CPU usage %': percent,
      'Operating system': 'Windows Server 2022',
      ...own(i),
    })),
  );

const hostsIn = (sites: readonly string[], own: (i: number) => Row = () => ({})) =>
  sheetOf(
    sites.map((Site, i) => ({
      Host: `h${i}`,
      Site,
      Sockets: 2,
      'Cores per socket': 32,
      'Memory (GB)': 512,
      ...own(i),
    })),
  );

const ANSWERS = { ...WIRING, platform: 'vmware', reading: 'yes' };

/** Returns the limits that each cluster exceeds without its largest host, calculated from the file alone. */
const excessesIn = ({ clusters, hosts, vms }: Scenario, { vcpus, gigabytes, percent }: Machines): string[] =>
  clusters.flatMap(({ name, nodes }) => {
    const { length } = vms.filter(({ on }) => nodes.includes(on));
    const left = (field: 'ramMB' | 'logicalCpus') => {
      const sizes = hosts.flatMap((it) => (nodes.includes(it.name) ? it[field] : []));
      return sumOf(sizes, (size) => size) - Math.max(...sizes);
    };
    const shares = {
      memory: (length * gigabytes * 1_024) / left('ramMB') / 0.8,
      load: (length * vcpus * percent) / left('logicalCpus') / 75,
      vcpus: (length * vcpus) / left('logicalCpus') / 4,
    };
    return Object.entries(shares).flatMap(([part, share]) => (share > 1 ? `${name}: ${part}` : []));
  });

it.each(Array.from({ length: sampleSize(3, 80) }, (_, i) => i))(
  'given the export of seed %i, then the recommended design keeps the limits',
  async (seed) => {
    const draw = keyedRandomSequence(String(seed), 'sizing', 'test');
    const pick = <T>(...all: T[]): T => all[Math.floor(draw() * all.length)];
    const count = pick(2, 3, 4);
    const list = {
      count: count * pick(2, 3, 5),
      vcpus: pick(2, 8, 24),
      gigabytes: pick(8, 48, 90),
      percent: pick(5, 30, 60),
    };
    const kind = (['no hosts', 'two sites', 'one size missing'] as const)[seed % 3];
    const hosts = hostsIn(
      Array.from({ length: count }, (_, i) => (kind === 'two sites' && i === count - 1 ? 'Far' : 'Main')),
      (i): Row => (kind === 'one size missing' && i === 0 ? { 'Memory (GB)': '' } : {}),
    );
    const files =
      kind === 'no hosts' ? [listOf(list)] : [listOf(list, (i) => ({ Host: `h${i % count}` })), hosts];
    const { scenario } = await designOf(files, { ...ANSWERS, platform: pick('vmware', 'hyper-v') });
    const { targets } = pick(PRESETS.standard, PRESETS.standard, PRESETS.critical);
    const best = bestIn(optionsOf(scenario, { targets, keepsStorage: pick(undefined, false) }, true))!;
    const isBought = best.sketch.sites[0].hosts.every(({ isNew }) => isNew);
    expect([
      best.setup.clusters.length > 0,
      missedBy(best),
      isBought ? excessesIn(best.setup, list) : [],
    ]).toEqual([true, [], []]);
    expect(best.conditions.some((text) => text.includes('although the files show several'))).toBe(
      kind === 'two sites',
    );
  },
);

const pickerOf = (seed: string) => {
  const draw = keyedRandomSequence(seed, 'signing', 'test');
  return <T>(...all: T[]): T => all[Math.floor(draw() * all.length)];
};

const seeds = (normal: number, thorough: number) =>
  Array.from({ length: sampleSize(normal, thorough) }, (_, i) => `signing-${i}`);

it.each(seeds(2, 60))(
  'given the export of %s, then the replica hosts of every design keep the limits with all machines',
  async (seed) => {
    const pick = pickerOf(seed);
    const count = pick(2, 3, 4);
    const machines = Array.from({ length: pick(2, 3, 5) * count }, (_, i) => {
      const [gigabytes, isDynamic] = [pick(8, 32, 48, 96), pick(true, true, false)];
      return {
        ComputerName: `h${i % count}`,
        VMName: `srv${i}`,
        State: pick('Running', 'Running', 'Running', 'Running', 'Paused', 'Off'),
        ProcessorCount: pick(2, 8, 16),
        DynamicMemoryEnabled: String(isDynamic),
        MemoryStartup: (isDynamic ? 2 : gigabytes) * 2 ** 30,
        MemoryAssigned: gigabytes * 2 ** 30,
        IsClustered: 'True',
      };
    });
    const hosts = Array.from({ length: count }, (_, i) => ({
      'Host name': `h${i}`,
      Cluster: 'Main',
      Cores: 24,
      'RAM (GB)': 256,
      'CPU usage %': pick(10, 40, 70),
    }));
    const { scenario } = await designOf([sheetOf(machines), sheetOf(hosts)], { ...WIRING, witness: 'disk' });
    const workloads = machinesIn(worldOfSetup(scenario), findingsOf(scenario))
      .flat()
      .filter(({ ramMB }) => ramMB > 0);
    const excesses = designsIn(scenario).flatMap(({ setup }) => {
      const targets = new Map(
        setup.vms.map(({ name, replica }) => [name, setup.hosts.find((it) => it.name === replica?.to)]),
      );
      return [...Map.groupBy(workloads, ({ settings }) => targets.get(settings.name))].flatMap(
        ([host, own]) =>
          host ? [exceededIn(usageOf({ hosts: [host], machines: own, os: '2025', spares: 0 }))] : [],
      );
    });
    expect([excesses.length > 0, excesses.flat()]).toEqual([true, []]);
  },
);
