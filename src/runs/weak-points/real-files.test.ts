/** What the files of a real datacenter hold beside the plain case, and must not turn into a false line. */
import { expect, it } from 'vitest';
import { marginsOf } from '../../domain/weak-points/margin.ts';
import { clusterSummaries, verdictsSummary } from '../../domain/weak-points/summary.ts';
import { verdictsOf } from '../../domain/weak-points/verdicts.ts';
import { diceOf } from '../../engine/testing/dice.ts';
import { sumOf } from '../../format/numbers.ts';
import { readInventory } from '../../import/inventory/forms/read-inventory.ts';
import { countsOf, read } from '../../import/inventory/forms/testing/read.ts';
import { collected, csv, importOf, wholeExport, withApplied } from './testing/inventories.ts';
import { alike, measured } from './testing/measured.ts';

const hosts = ['oak', 'elm'];

const dynamic = (sizesMB: readonly number[], more: object = {}) => {
  const machines = sizesMB.map((mb, i) => ({
    Name: `app${i}`,
    ComputerName: hosts[i % 2],
    State: 'Running',
    IsClustered: true,
    DynamicMemoryEnabled: true,
    MemoryStartup: 2 ** 31,
    MemoryAssigned: mb * 2 ** 20,
    MemoryDemand: 2 ** 31,
    HardDrives: [String.raw`C:\ClusterStorage\Gold\a.vhdx`],
    ...(i === 0 && more),
  }));
  return importOf([collected({ hosts, hostSize: 64, guests: [], parts: { machines } })]);
};

it.each(['a', 'b', 'c', 'd', 'e'])(
  'given the Dynamic Memory of seed %s, then the margin counts what is assigned',
  async (seed) => {
    const { below } = diceOf(seed);
    const sizes = Array.from({ length: 4 }, () => 2_048 + 2 * below(6_000));
    const takes = (mb: number) => mb + 24 + 8 * Math.ceil(mb / 1_024);
    const [{ assigned, more }] = marginsOf((await dynamic(sizes)).analysis);
    expect(assigned).toEqual({ neededMB: sumOf(sizes, takes), leftMB: 62 * 1_024 });
    expect(more!.count).toBe(Math.floor((62 * 1_024 - sumOf(sizes, takes)) / takes(more!.sizeMB)));
  },
);

it('given machines that fit on one host only with their startup memory, then the cluster is short of memory', async () => {
  expect(verdictsOf((await dynamic([40_960, 40_960])).analysis)).toMatchObject([
    { survives: false, text: expect.stringMatching(/^Is short of memory/) },
  ]);
});

it('given a machine that is no clustered role, then the headline names it', async () => {
  const { analysis } = await dynamic([4_096, 4_096], { IsClustered: false });
  expect(verdictsSummary(analysis)).toBe(
    'Main survives the loss of a host, except for app0, which is not highly available and stays down.',
  );
});

it('given an agent of vCenter on a local datastore, then the cluster survives without an exception', async () => {
  const guests = [
    { name: 'mail', host: 'oak', size: 8 },
    { name: 'vCLS-1de789aa-ccb6-4f85-9bf7-72cb614da897', host: 'elm', size: 0.125, on: ['boot'] },
  ];
  const { analysis, inventory } = await importOf(
    wholeExport({ hosts, hostSize: 64, guests, stores: { boot: ['elm'] } }),
  );
  expect(verdictsSummary(analysis)).toBe('Main survives the loss of a host.');
  expect(countsOf(inventory)).toMatchObject({ agent: 1 });
});

const NODES = csv(
  ['Name', 'Cluster', 'State', 'NodeWeight'],
  ['oak', 'East', 'Up', 1],
  ['elm', 'West', 'Up', 1],
);

it('given two clusters, then a volume is of that of its owner, and a network of that in the name of its file, or of none', async () => {
  const network = (name: string) => csv(['Name', 'State', 'Metric'], [name, 'Down', 1]);
  const files = {
    nodes: NODES,
    volumes: csv(
      ['Name', 'State', 'OwnerNode', 'SharedVolumeInfo'],
      ['Disk', 'Online', 'elm', String.raw`C:\ClusterStorage\Gold`],
    ),
    'west_networks.csv': network('Office'),
    networks: network('Backup'),
  };
  const inventory = await readInventory(
    Object.entries(files).map(([name, text]) => ({ name, content: new Blob([text]) })),
  );
  expect(inventory.clusters.map(({ name }) => name)).toEqual(['East', 'West']);
  expect(inventory.networks).toMatchObject([{ name: 'Office', cluster: 'West' }]);
  expect(countsOf(inventory)).toEqual({ 'fault-of-which': 1 });
});

it('given a functional level and no build, then the cluster has that version', async () => {
  const { clusters } = await read(csv(['Name', 'DynamicQuorum', 'ClusterFunctionalLevel'], ['East', 1, 10]));
  expect(clusters[0].os).toBe('2019');
});

it('given the devices of Live Optics, then they tell which hosts reach the datastores in use', async () => {
  const { volumes } = await read(
    csv(
      ['MOB ID', 'VM Name', 'Virtual CPU', 'Provisioned Memory (MiB)', 'Host', 'Datastore'],
      ['vm-1', 'a', 2, 4_096, 'oak', 'gold'],
      ['vm-2', 'b', 2, 4_096, 'elm', 'boot'],
    ),
    csv(
      ['Server Name', 'Device Name', 'Device Type'],
      ['oak', 'gold', 'Cluster'],
      ['elm', 'gold', 'Cluster'],
      ['elm', 'boot', 'Local'],
      ['oak', 'spare', 'Local'],
    ),
  );
  expect(volumes).toMatchObject([
    { name: 'gold', hosts },
    { name: 'boot', kind: 'local' },
  ]);
});

it('given a host in maintenance, when all is repaired, then the other cluster has no changes', async () => {
  const [east, west] = ['East', 'West'].map((name) =>
    alike({ name, hosts: 3, each: 1, size: 8, cpu: 10, used: 10 }),
  );
  Object.assign(east.hosts[0], { isInMaintenance: true, guests: [] });
  const { scenario } = await importOf(measured([east, west]));
  const { analysis } = withApplied(scenario, { repairs: true, changes: [] });
  expect(
    clusterSummaries(analysis)
      .map(({ title }) => title)
      .toSorted(),
  ).toEqual(['East with your changes', 'West']);
});
