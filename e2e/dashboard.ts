/** The situations in which Hosts, Virtual Machines and Storage are looked at. */
import { benchFile } from '../bench/datacenter.ts';
import { MINUTE, SECOND } from '../src/simulation/domain/units.ts';
import type { Lab } from './console.ts';
import { longNames, powerLoss, sample, sixteenHosts, withOrders } from './datacenters.ts';

export const DASHBOARDS = ['hosts', 'virtual-machines', 'storage'] as const;

/** `selected`: the numbers of the host, the virtual machine and the LUN. */
type Situation = { file: () => object; until: number; selected: [number, number, number] };

const fault = (at: string, kind: string, on: object) => ({ at, do: 'injectFault', fault: kind, ...on });

const failedOver = () =>
  withOrders(sample('reference'), powerLoss('HVNODE02', '240s'), {
    at: '600s',
    do: 'quickMigrate',
    vm: 'VM-SQL01',
    to: 'HVNODE03',
  });

export const SITUATIONS = {
  first: { file: () => sample('reference'), until: 20 * SECOND, selected: [1, 1, 1] },
  failover: { file: failedOver, until: 4 * MINUTE + 40 * SECOND, selected: [2, 4, 5] },
  migration: { file: failedOver, until: 10 * MINUTE + 41 * SECOND, selected: [4, 4, 5] },
  evacuation: {
    file: () => withOrders(sample('reference'), { at: '1s', do: 'evacuateNode', host: 'HVNODE02' }),
    until: 85 * SECOND,
    selected: [2, 4, 5],
  },
  paths: {
    file: () =>
      withOrders(
        sample('r2-shared-volumes'),
        fault('60s', 'hostStorageLoss', { host: 'R2NODE02' }),
        fault('120s', 'storagePathLoss', { host: 'R2NODE03' }),
      ),
    until: 6 * MINUTE,
    selected: [2, 2, 2],
  },
  quorum: {
    file: () =>
      longNames(withOrders(sample('reference'), powerLoss('HVNODE02', '60s'), powerLoss('HVNODE03', '300s'))),
    until: 12 * MINUTE,
    selected: [1, 4, 5],
  },
  pool: {
    file: () => withOrders(sample('hyperconverged'), powerLoss('HVNODE02', '60s')),
    until: 12 * MINUTE,
    selected: [1, 2, 1],
  },
  sites: {
    file: () => withOrders(sample('two-sites'), fault('120s', 'siteLoss', { site: 'Site A' })),
    until: 9 * MINUTE,
    selected: [1, 2, 2],
  },
  replica: { file: () => sample('replica'), until: 90 * MINUTE, selected: [1, 2, 2] },
  esx: {
    file: () => withOrders(sample('vmware-beside-hyper-v'), powerLoss('ESX01', '60s')),
    until: 8 * MINUTE,
    selected: [4, 5, 6],
  },
  sixteen: {
    file: () => withOrders(sixteenHosts(), powerLoss('HVNODE05', '60s')),
    until: 12 * MINUTE,
    selected: [1, 5, 2],
  },
  large: { file: () => benchFile({ hosts: 400, vms: 8_000 }), until: MINUTE, selected: [1, 1, 2] },
} satisfies Record<string, Situation>;

/** Opens a view, and waits for the charts and forecasts of its Summary. In one column, that is not drawn yet. */
export const showDashboard = async (
  { page }: Lab,
  view: (typeof DASHBOARDS)[number],
  { selected }: Pick<Situation, 'selected'>,
): Promise<void> => {
  const place = DASHBOARDS.indexOf(view);
  await page.evaluate(
    (hash) => void (location.hash = hash),
    `#/${view}?selected=${['host', 'vm', 'lun'][place]}:${selected[place]}`,
  );
  await page.getByRole('grid', { name: view.replace('-', ' ') }).waitFor();
  if (page.viewportSize()!.width >= 700) await summaryDrawn({ page });
};

export const summaryDrawn = async ({ page }: Pick<Lab, 'page'>): Promise<void> => {
  await page.waitForFunction(() => {
    const summary = document.querySelector('.summary');
    return (
      summary?.querySelector('.recharts-area, .storage-across > :only-child') &&
      !summary.querySelector('[aria-busy=true]') &&
      !summary.textContent.includes('Calculating')
    );
  });
};
