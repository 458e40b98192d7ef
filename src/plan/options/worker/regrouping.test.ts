/** Single hosts of an import get a cluster. */
import { expect, it } from 'vitest';
import { csv, designOf } from '../../risks/worker/testing/inventories.ts';
import { optionAt, optionsOf, changesIn } from './testing/exports.ts';
import { memoryIn, lineIn, designsIn } from './testing/tables.ts';
import { missedBy } from '../model/comparison.ts';
import { hasImportedHosts } from '../../../simulation/domain/import/findings.ts';
import { sum } from '../../../lib/format/numbers.ts';

type Estate = { place: string; size: number; type: string };

/** Two nodes of 128 GB with a machine of 40 GB each, and a single host of 64 GB with two machines on its own disks. */
const importOf = async ({ place, size, type }: Estate) => {
  const { scenario } = await designOf([
    csv(
      ['VM', 'Powerstate', 'CPUs', 'Memory', 'Provisioned MiB', 'Path', 'Cluster', 'Host'],
      ...['a', 'b'].flatMap((host) => [
        [`on-${host}`, 'poweredOn', 2, 40_960, 102_400, '[shared] x.vmx', 'Main', host],
        [`lone-${host}`, 'poweredOn', 2, 1_024 * size, 102_400, '[own] x.vmx', '', 'solo'],
      ]),
    ),
    csv(
      ['Host', 'Datacenter', 'Cluster', '# CPU', '# Cores', '# Memory', 'CPU usage %'],
      ...['a', 'b'].map((host) => [host, 'Office', 'Main', 1, 16, 131_072, 20]),
      ['solo', place, '', 1, 8, 65_536, 20],
    ),
    csv(
      ['Name', 'Type', 'Capacity MiB', 'Accessible', '# Hosts', 'Hosts'],
      ['shared', type, 2_097_152, 'True', 2, 'a, b'],
      ['own', 'VMFS', 2_097_152, 'True', 1, 'solo'],
    ),
  ]);
  return scenario;
};

const movedFor = async (estate: Estate) => optionAt(optionsOf(await importOf(estate), {}, true), 'all');

it.each([
  { size: 8, type: 'VMFS', ramGB: 192 },
  { size: 20, type: 'vsan', ramGB: 192 },
  { size: 40, type: 'VMFS', ramGB: 256 },
])(
  'given two machines of $size GB beside a cluster on $type, then they move into it, and its nodes have $ramGB GB',
  async ({ ramGB, ...estate }) => {
    const option = await movedFor({ ...estate, place: 'Office' });
    expect([memoryIn(option.setup), missedBy(option), changesIn(option).at(-1)]).toEqual([
      [ramGB, ramGB],
      [],
      'Retire solo',
    ]);
    expect(lineIn(option.bill, 'storage')!.now).toBeGreaterThan(0);
  },
);

it('given a single host in another datacenter, then it gets a partner there, and the cluster stays as it is', async () => {
  const option = await movedFor({ size: 8, type: 'VMFS', place: 'Branch' });
  expect([missedBy(option), memoryIn(option.setup)]).toEqual([[], [128, 128, 64, 64]]);
});

it.each([
  { sizes: [64, 64], each: 8, after: [64, 64] },
  { sizes: [64, 64], each: 40, after: [128, 128] },
  { sizes: [64, 256], each: 60, after: [192, 256] },
  { sizes: [96, 96, 96], each: 40, after: [96, 96, 96] },
])(
  'given single hosts of $sizes GB that run $each GB each, then their cluster buys drives and memory, and no host',
  async ({ sizes, each, after }) => {
    const { scenario } = await designOf([
      csv(
        ['VMName', 'ComputerName', 'State', 'ProcessorCount', 'MemoryAssigned', 'IsClustered'],
        ...sizes.map((_, i) => [`vm${i}`, `HV${i}`, 'Running', 2, each * 2 ** 30, 'False']),
      ),
      csv(
        ['ComputerName', 'LogicalProcessorCount', 'MemoryCapacity'],
        ...sizes.map((size, i) => [`HV${i}`, 32, (size - 0.375) * 2 ** 30]),
      ),
    ]);
    const { setup, bill } = designsIn(scenario).find(
      (it) => hasImportedHosts(it.setup) && it.setup.arrays.some(({ pool }) => pool),
    )!;
    expect(memoryIn(setup).map(Math.ceil)).toEqual(after);
    expect((['hosts', 'storage', 'retiring'] as const).map((key) => lineIn(bill, key)?.now ?? 0)).toEqual([
      8 * (sum(after) - sum(sizes)),
      4 * sizes.length * 250,
      0,
    ]);
  },
);
