import { longestNames, longNames, manyMachines, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour, type Tour } from './tour.ts';

const FAILOVER = withOrders(sample('reference'), powerLoss('HVNODE02'));

const fault = (kind: string, fields: object) => ({ at: '4s', do: 'injectFault', fault: kind, ...fields });

/** Clusters of four nodes with a file share witness, and one host outside them. */
const clusters = (count: number): object => {
  const sites = Array.from({ length: count }, (_, i) => `SITE${i + 1}`);
  const nodesOf = (site: string) => [1, 2, 3, 4].map((n) => `${site}-NODE${n}`);
  const hosts = [...sites.flatMap(nodesOf), 'TESTHOST'];
  return {
    format: 'failover-lab/1',
    name: 'Several clusters',
    hosts: hosts.map((name) => ({ name, install: 'Full', ramMB: 16_384 })),
    arrays: [
      {
        name: 'SAN01',
        model: 'CX4-120',
        disks: 15,
        raid: 'RAID-10',
        writeMBs: 230,
        readMBs: 430,
        iops: 2_500,
        luns: hosts.map((_, i) => ({ name: `LUN-APP${i + 1}`, sizeMB: 65_536 })),
      },
    ],
    clusters: sites.map((name) => ({
      name,
      nodes: nodesOf(name),
      quorumModel: 'NFSM',
      share: `${name} Witness`,
    })),
    vms: hosts.map((host, i) => ({
      name: `VM-APP${i + 1}`,
      on: host,
      guest: 'windows-2008-full',
      app: 'line-of-business',
      ramMB: 2_048,
      luns: [`LUN-APP${i + 1}`],
    })),
    orders: [powerLoss('SITE1-NODE2')],
  };
};

const lookAtEach = async ({ lab, look }: Tour, screens: [name: string, file: object, at: number][]) => {
  for (const [name, file, at] of screens) {
    await lab.runFile(file, at);
    await look(`map-${name}`);
  }
};

const toggleLayer = async ({ page }: Tour, name: string) => {
  await page.getByRole('menuitem', { name: 'View' }).click();
  await page.getByRole('menuitem', { name: 'Layers' }).press('ArrowRight');
  await page.getByRole('menuitemcheckbox', { name }).click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
};

tour('map: a failover', async (walk) => {
  const { page, look } = walk;
  await lookAtEach(walk, [
    ['calm', sample('reference'), 3_000],
    ['heartbeats', FAILOVER, 7_500],
    ['failover', FAILOVER, 46_000],
    ['reconnecting', FAILOVER, 120_000],
    ['available', FAILOVER, 82_000],
  ]);
  await page.getByRole('button', { name: /^VM-DC01/ }).click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Migrate', exact: true }).press('ArrowRight');
  await look('map-menu');
  await page.mouse.click(640, 700);
  // A window that is really in full screen cannot be resized for the pictures.
  await page.evaluate(() => void Object.defineProperty(document, 'fullscreenEnabled', { value: false }));
  await walk.lab.choose('View', /^Full screen/);
  await page.getByRole('button', { name: 'Layers' }).click();
  await look('map-full-screen');
  await page.keyboard.press('Escape');
  await page.getByRole('slider').click();
  await page.getByRole('button', { name: /^Back to now/ }).hover();
  await look('map-full-screen-past');
});

tour('map: other states', async (walk) => {
  const planned = withOrders(
    sample('reference'),
    { at: '4s', do: 'saveVm', vm: 'VM-DC01' },
    { at: '4s', do: 'pauseVm', vm: 'VM-WEB01' },
    { at: '4s', do: 'turnOffVm', vm: 'VM-VDI01' },
    { at: '4s', do: 'pauseNode', host: 'HVNODE03' },
    { at: '30s', do: 'quickMigrate', vm: 'VM-SQL01', to: 'HVNODE04' },
  );
  const shared = withOrders(sample('r2-shared-volumes'), fault('hostStorageLoss', { host: 'R2NODE02' }), {
    at: '60s',
    do: 'liveMigrate',
    vm: 'R2-TS01',
    to: 'R2NODE03',
  });
  const down = withOrders(
    sample('reference'),
    ...['HVNODE01', 'HVNODE02', 'HVNODE03'].map((host) => powerLoss(host)),
  );
  await lookAtEach(walk, [
    ['migration', planned, 45_000],
    ['shared-volumes', shared, 68_000],
    ['arbitration', withOrders(sample('two-node'), powerLoss('NODE1')), 14_000],
    ['no-quorum', down, 100_000],
    ['array-down', withOrders(sample('reference'), fault('arrayDown', { array: 'MD3000i' })), 10_000],
  ]);
  await toggleLayer(walk, 'Storage networks');
  await lookAtEach(walk, [
    ['partition', withOrders(sample('reference'), fault('partition', { host: 'HVNODE03' })), 9_700],
  ]);
});

tour('map: parts that fail', async (walk) => {
  const split = fault('split', { hosts: ['HVNODE03', 'HVNODE04'] });
  const several = withOrders(
    sample('reference'),
    fault('networkDown', { network: 'iSCSI A' }),
    fault('nicFailure', { host: 'HVNODE02', network: 'LAN' }),
    fault('controllerFailover', { array: 'MD3000i' }),
    fault('dcDown', { server: 'DC1' }),
  );
  await lookAtEach(walk, [
    ['split', withOrders(sample('reference'), split), 30_000],
    ['many-split', withOrders(manyMachines(), split), 30_000],
    ['parts', several, 10_000],
  ]);
  await walk.page.getByRole('button', { name: /^Networks of/ }).click();
  await walk.page.getByRole('menuitem', { name: 'LAN' }).click();
  await walk.page.getByRole('button', { name: /^Cable from HVNODE02 to LAN/ }).click();
  await walk.look('map-cable');
});

tour('map: designs', async (walk) => {
  await lookAtEach(walk, [
    ['pool', sample('hyperconverged'), 1_000],
    ['pool-failover', withOrders(sample('hyperconverged'), powerLoss('HVNODE02')), 270_000],
    ['sites', sample('four-in-two-sites'), 1_000],
    ['site-lost', withOrders(sample('four-in-two-sites'), fault('siteLoss', { site: 'Site A' })), 60_000],
  ]);
});

tour('map: large datacenters and long names', async (walk) => {
  await lookAtEach(walk, [
    ['long-names', longNames(FAILOVER), 46_000],
    ['longest-names', longestNames(FAILOVER), 46_000],
    ['many', withOrders(manyMachines(), powerLoss('HVNODE05')), 46_000],
    ['clusters', clusters(2), 46_000],
    ['heat', clusters(6), 46_000],
  ]);
  await walk.page.getByRole('button', { name: /^SITE1-NODE2,/ }).click();
  await walk.look('map-one-of-many');
  await toggleLayer(walk, 'Disks');
  await toggleLayer(walk, 'Disks');
  await lookAtEach(walk, [['many-disks', withOrders(manyMachines(), powerLoss('HVNODE05')), 7_500]]);
});
