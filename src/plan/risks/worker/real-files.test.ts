/** What the files of a real datacenter hold beside the plain case, and must not turn into a false line. */
import { expect, it } from 'vitest';
import { marginsOf } from '../model/margin.ts';
import { clusterSummaries, verdictsSummary } from '../model/summary.ts';
import { verdictsOf } from '../model/verdicts.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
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

it('given the devices of Live Optics, then they show which hosts reach the datastores in use', async () => {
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

const guests = hosts.map((host) => ({ name: `${host}-app`, host, size: 8 }));

const withLocal = async (name: string, priority: string) => {
  const site = { hosts, hostSize: 64, stores: { own: ['oak'] } };
  const files = wholeExport(
    { ...site, guests: [{ name, host: 'oak', size: 4, on: ['own'] }, ...guests] },
    ({ vInfo }) => (vInfo[0]['HA Restart Priority'] = priority),
  );
  return (await importOf(files)).analysis;
};

it.each(['medium', ''])(
  'given a machine of restart priority "%s" wholly on a datastore of one host, then the cluster does not survive, and no further machines are counted',
  async (priority) => {
    const analysis = await withLocal('maps', priority);
    expect(verdictsSummary(analysis)).toBe('Main does not survive the loss of a host.');
    expect(verdictsOf(analysis)[0].text).toBe(
      'Does not survive the loss of oak. maps has a file on own, which only oak reaches.',
    );
    expect(marginsOf(analysis)[0].text).not.toContain('more machine');
  },
);

it.each([
  ['scanner', 'disabled'],
  ['Z-VRA-oak', 'medium'],
])(
  'given %s of restart priority %s on a local datastore, then it is an exception and no weakness',
  async (name, priority) => {
    expect(verdictsSummary(await withLocal(name, priority))).toBe(
      `Main survives the loss of a host, except for ${name}, which is not highly available and stays down.`,
    );
  },
);

it('given a dead path and no admission control, then the headline names only the path', async () => {
  const main = alike({ hosts: 2, each: 1, size: 8, cpu: 10, used: 10 });
  const other = {
    ...alike({ name: 'Lab', hosts: 2, each: 1, size: 8, cpu: 10, used: 10 }),
    isAdmissionOff: true,
  };
  main.hosts[0].hasDeadPath = true;
  expect(verdictsSummary((await importOf(measured([main, other]))).analysis)).toMatch(
    /of a host\. The files show a dead storage path in Main\.$/,
  );
});

it('given one large host, then the verdict names it, with both sizes in GB', async () => {
  const main = alike({ hosts: 3, each: 1, size: 8, cpu: 10, used: 50 });
  Object.assign(main.hosts[1], { size: 2_048 });
  expect(verdictsOf((await importOf(measured([main]))).analysis)[0].text).toContain(
    'after the loss of main2: 1,152 GB are in use, and 256 GB would be left.',
  );
});

it('given a failed witness, one vote and a machine that is no role, then the verdict names both hosts', async () => {
  const nodes = hosts.map((Name, i) => ({
    Name,
    State: 'Up',
    NodeWeight: 1,
    DynamicWeight: i,
    BuildNumber: 17_763,
  }));
  const file = collected({ hosts, hostSize: 64, guests, witness: 'Failed', parts: { nodes } });
  const { analysis } = await importOf([file.replace('"IsClustered":true', '"IsClustered":false')]);
  expect(verdictsOf(analysis)[0].text).toBe(
    'Does not survive the loss of elm. The witness has failed, and only elm has a vote. oak-app is not highly available and stays down with oak.',
  );
});

it('given a group with a space in its name and no preferred owners, then it is not taken for a note', async () => {
  const owners = [
    { ClusterObject: 'Cluster Group', OwnerNodes: [] },
    { ClusterObject: 'oak-app', OwnerNodes: ['oak'] },
  ];
  const inventory = await read(collected({ hosts, hostSize: 64, guests }), JSON.stringify(owners));
  expect(inventory.files[1].forms).toMatchObject([{ rows: 2 }]);
});
