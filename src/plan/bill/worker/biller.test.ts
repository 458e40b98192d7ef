/** The expected amounts are calculated here from the price lists. */
import { type Row, machineRows, hostRows, sheetOf } from '../../options/worker/testing/exports.ts';
import { designOf, rvtools } from '../../risks/worker/testing/inventories.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { lineIn, billIn, movedBillIn, designsIn, boughtNew } from '../../options/worker/testing/tables.ts';
import { it, expect } from 'vitest';
import { alike, measured } from '../../risks/worker/testing/measured.ts';
import { hasImportedHosts, onLocalDisks, findingsOf } from '../../../simulation/domain/import/findings.ts';
import { onVersion } from '../../../simulation/scenario/move-to-version.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { withEntries, billRowsOf } from '../model/entries.ts';
import { textTableOf } from '../../../console/ui/grid/grid-table.ts';
import { billListOf } from '../views/bill-list.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { csvOf } from '../../../console/ui/grid/spreadsheet-text.ts';
import { PROTECTIONS } from '../../../simulation/what-if/changes/backups.ts';

const cluster = (hosts: number, each: number) => alike({ hosts, each, size: 4, cpu: 10, used: 10 });

/** Three hosts of 16 cores on VMware, each with one running machine. */
const exported = async (host: Row = {}, { stopped = 0, Cluster = 'Main', answers = {} } = {}) => {
  const machines = [
    ...machineRows(3, 3, { Cluster }),
    ...machineRows(stopped, 1, { Cluster, Powerstate: 'poweredOff' }).map((it, i) => ({
      ...it,
      VM: `off${i}`,
    })),
  ];
  const hosts = hostRows(3, { '# Cores': 16, Cluster }).map(({ '# CPU': _CPU, ...row }) => ({
    ...row,
    ...host,
  }));
  return (await designOf([sheetOf(machines), sheetOf(hosts)], answers)).scenario;
};

const renewalIn = (setup: Scenario): number => lineIn(billIn(setup), 'subscription')!.perYear;

it('given hosts with one socket, then VMware bills their cores; without the column, the sockets can be entered', async () => {
  const all = [
    await exported({ '# CPU': 1 }),
    await exported(),
    await exported({}, { answers: { 'sockets cluster Main': 1 } }),
  ];
  expect(all.map(renewalIn)).toEqual([48 * 190, 96 * 190, 48 * 190]);
});

it('given ESXi hosts without a cluster, then staying pays for their cores', async () => {
  expect(renewalIn(await exported({ '# CPU': 1 }, { Cluster: '' }))).toBe(48 * 190);
});

it('given stopped machines, then they cost no administration or power', async () => {
  const [few, many] = [await exported(), await exported({}, { stopped: 20 })].map(
    (it) => lineIn(billIn(it), 'running')!.perYear,
  );
  expect(many).toBe(few);
});

it('given hosts on ESXi 7, then staying pays four hours for the upgrade of each, and moving does not', async () => {
  const setup = await exported({ 'ESX Version': 'VMware ESXi 7.0.3' });
  expect([billIn(setup), movedBillIn(setup)].map((it) => lineIn(it, 'upgrade')?.now)).toEqual([
    3 * 4 * 65,
    undefined,
  ]);
});

it('given a move on the same hosts, then only licenses and work are due', async () => {
  expect(movedBillIn(await exported()).lines.flatMap(({ key, now }) => (now > 0 ? key : []))).toEqual([
    'licenses',
    'setup',
  ]);
});

it.each([
  [1, 2 * (1_176 + 1_455)],
  [2, 4 * (1_176 + 1_455)],
  [3, 6 * 1_176 + 2 * 3_968],
  [8, 2 * (6_771 + 3_968)],
])('given two hosts with %i machines each, then their licenses cost $%i', async (each, now) => {
  expect(lineIn(movedBillIn((await designOf(measured([cluster(2, each)]))).scenario), 'licenses')!.now).toBe(
    now,
  );
});

it.each([
  [300, 0],
  [450, 4],
  [1_500, 8],
])(
  'given 8 TB of vSAN on four hosts, and four machines of %i GB, then moving buys %i drives, and staying none',
  async (size, drives) => {
    const { scenario } = await designOf(measured([{ ...cluster(4, 1), isVsan: true }]), {
      'disk-size': size,
    });
    // 4 × 454 GB × 1.25 × 3 copies and a reserve of 2 TB are 8.7 TB. With 1,500 GB it is 24 TB.
    expect([movedBillIn(scenario), billIn(scenario)].map((it) => lineIn(it, 'storage')?.now ?? 0)).toEqual([
      1_000 * drives,
      0,
    ]);
  },
);

it('given new hosts, then both platforms pay for retiring three hosts and an array, and for moving three machines', async () => {
  const setup = await exported();
  const work = [false, true].map((stays) => {
    const { bill } = designsIn(setup, stays).find(
      (it) => it.setup.arrays[0].pool && it.setup.hosts.every(({ name }) => name !== 'h0'),
    )!;
    return (['setup', 'retiring'] as const).map((key) => lineIn(bill, key)!.now / 65);
  });
  expect(work).toEqual([
    [24 + 3 * 4, 4 * 4],
    [24 + 3, 4 * 4],
  ]);
});

it('given a local machine beside shared storage, then moving it there buys a mirrored pair of drives', async () => {
  const guests = [
    { name: 'app', host: 'a', size: 8, on: ['own'] },
    { name: 'web', host: 'b', size: 8 },
  ];
  const { scenario } = await designOf(
    Object.values(rvtools({ hosts: ['a', 'b'], hostSize: 64, guests, stores: { own: ['a'] } })),
  );
  const shared = designsIn(scenario, true).find(
    ({ setup }) => hasImportedHosts(setup) && onLocalDisks(findingsOf(setup)).size === 0,
  )!;
  expect(lineIn(shared.bill, 'storage')!.now).toBe(2_000);
});

it('given two equal clusters, then they have equal parts of the total, and share the rest', async () => {
  const { scenario } = await designOf(
    measured(
      ['North', 'South'].map((name) => alike({ name, hosts: 3, each: 2, size: 16, cpu: 20, used: 30 })),
    ),
  );
  const { byCluster, total } = movedBillIn(scenario);
  expect(byCluster!.clusters).toEqual(
    ['North', 'South'].map((name) => ({ ...byCluster!.clusters[0], name, machines: 6 })),
  );
  expect(2 * byCluster!.clusters[0].total + byCluster!.shared).toBe(total);
});

it('given owned hosts on Windows Server 2016, then the upgrade buys all licenses, and four hours for each server', () => {
  const setup = { ...(onVersion(productDatacenter('three-nodes'), '2016') as Scenario), alreadyOwned: true };
  const servers = setup.hosts.length + setup.servers!.filter(({ vm }) => vm === null).length;
  expect(lineIn(billIn(setup), 'upgrade')!.now).toBe(
    lineIn(boughtNew(setup), 'licenses')!.now + servers * 4 * 65,
  );
});

it('given an amount that an earlier version noted as still due, then it is a line of every bill', () => {
  const setup = productDatacenter('three-nodes');
  expect(billIn({ ...setup, alreadyOwned: true, money: { ...setup.money, stillDue: 650 } })).toMatchObject({
    now: 650,
    lines: expect.arrayContaining([expect.objectContaining({ key: 'planned' })]) as unknown,
  });
});

it('given a bill with a formula as an own line, then its CSV file has plain numbers that add up, and the formula stays text', () => {
  const bill = withEntries(boughtNew(productDatacenter('three-nodes')), 'Mine', {
    ownLines: [{ item: '=1+1', quantity: 2, unitPrice: 1_000.5 }],
  });
  const table = textTableOf(billListOf('Bill', bill, '$'));
  const totals = table.slice(1).map((row) => Number(row.at(-1)));
  expect([sum(totals.slice(0, -1)), totals.at(-1)]).toEqual([bill.total, bill.total]);
  expect(csvOf(table)).toMatch(/'=1\+1"?,2,1000\.5,Entered,2001,0,2001/);
});

it('given disks inside a host, whether unused or in two sets, then none is billed as an array', () => {
  const today = productDatacenter('wholesaler');
  const [unused, twoSets] = [
    { ...today, vms: today.vms.map((it) => ({ ...it, replica: undefined })) },
    structuredClone(today),
  ];
  PROTECTIONS.replicas(twoSets);
  for (const setup of [today, unused, twoSets])
    expect(billRowsOf(boughtNew(setup)).filter(({ label }) => label.includes('Array'))).toHaveLength(1);
});

it('given a typed price of a host, then its support follows, on the page as in the worker, and returns with our estimate', () => {
  const setup = productDatacenter('three-nodes');
  const ours = boughtNew(setup);
  const { label, unitPrice, quantity } = lineIn(ours, 'hosts')!.items[0];
  const proposal = { unitPrices: [{ item: label, unitPrice: unitPrice - 2_000 }] };
  const typed = withEntries(ours, 'Offer', proposal);
  expect([ours.now - typed.now, ours.perYear - typed.perYear]).toEqual([2_000 * quantity, 200 * quantity]);
  const inWorker = boughtNew({ ...setup, proposal });
  expect(billIn({ ...setup, proposal, alreadyOwned: true }).perYear).toBe(typed.perYear);
  expect(
    [inWorker, withEntries(inWorker, 'Offer', proposal), withEntries(inWorker, 'Offer')].map(
      ({ total }) => total,
    ),
  ).toEqual([typed.total, typed.total, ours.total]);
});
