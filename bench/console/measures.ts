/** What the console costs its main thread, in processor time. */
import { setTimeout as sleep } from 'node:timers/promises';
import { powerLoss, sample, withOrders } from '../../e2e/datacenters.ts';
import { SECOND } from '../../src/simulation/domain/units.ts';
import { withServer } from '../chromium.ts';
import { firstPictureRows } from '../first-picture.ts';
import { infoRow, type Row } from '../row.ts';
import { answers, largeAnswers } from './answers.ts';
import { blocking } from './blocking.ts';
import { clicks } from './clicks.ts';
import { inView, mainThreadMs, put, type Measure } from './page.ts';
import { pictures } from './pictures.ts';
import { abandoned, unseen } from './unseen.ts';
import { waits } from './waits.ts';

const IDLE_SECONDS = 15;

const idleIn =
  (view: string, hash: string): Measure =>
  async ({ dist }) =>
  (browser) =>
    inView(browser, dist, hash, async (page) => {
      // Past the first minute of the datacenter, and until what follows the first picture is loaded.
      await put(page, 'transport', { kind: 'advance', ms: 120 * SECOND });
      await put(page, 'transport', { kind: 'play' });
      await sleep(5 * SECOND);
      const ms = await mainThreadMs(page, () => sleep(IDLE_SECONDS * SECOND));
      return [infoRow(`idle ${view}, each second`, ms / IDLE_SECONDS, 'ms', `${IDLE_SECONDS} s at 1x`)];
    });

const idle = idleIn('Overview', '#/overview');

/** The flow of work must cost nothing while it is turned off, or while the clock stands. */
const resting: Measure =
  async ({ dist }) =>
  (browser) =>
    inView(browser, dist, '#/overview', async (page) => {
      const rowWhile = async (how: string, kind: 'pause' | 'play') => {
        await put(page, 'transport', { kind });
        await sleep(5 * SECOND);
        const ms = await mainThreadMs(page, () => sleep(IDLE_SECONDS * SECOND));
        return infoRow(`Overview ${how}, each second`, ms / IDLE_SECONDS, 'ms', `${IDLE_SECONDS} s`);
      };
      await put(page, 'transport', { kind: 'advance', ms: 120 * SECOND });
      const paused = await rowWhile('while paused', 'pause');
      await page.getByRole('menuitem', { name: 'View' }).click();
      await page.getByRole('menuitem', { name: 'Layers' }).press('ArrowRight');
      await page.getByRole('menuitemcheckbox', { name: 'Disks' }).waitFor();
      // Older versions have no such layer.
      for (const layer of await page.getByRole('menuitemcheckbox', { name: 'Flow of work' }).all())
        await layer.click();
      await page.mouse.click(640, 20);
      return [paused, await rowWhile('at 1x without the flow of work', 'play')];
    });

const DASHBOARDS = [
  idleIn('Hosts', '#/hosts'),
  idleIn('Virtual Machines', '#/virtual-machines'),
  idleIn('Storage', '#/storage'),
];

const dashboards: Measure = async (checkout) => async (browser) => {
  const rows: Row[] = [];
  for (const measure of DASHBOARDS) rows.push(...(await (await measure(checkout))(browser)));
  return rows;
};

/** At 5×: from just before the failure until the first virtual machines are available again. */
const FAILOVER_SECONDS = 15;

// This address leads to the picture of the cluster in every release.
const failover: Measure =
  async ({ dist }) =>
  (browser) =>
    inView(browser, dist, '#/overview', async (page) => {
      await put(page, 'datacenter', { scenario: withOrders(sample('twelve-nodes'), powerLoss('HVNODE05')) });
      await put(page, 'transport', { kind: 'pause' });
      await put(page, 'transport', { kind: 'speed', speed: 5 });
      await sleep(3 * SECOND);
      await put(page, 'transport', { kind: 'play' });
      const ms = await mainThreadMs(page, () => sleep(FAILOVER_SECONDS * SECOND));
      const how = `12 nodes, 120 VMs, ${FAILOVER_SECONDS} s at 5x`;
      return [infoRow('failover on the picture, each second', ms / FAILOVER_SECONDS, 'ms', how)];
    });

const first: Measure =
  async ({ dist }) =>
  (browser) =>
    withServer(dist, (url) => firstPictureRows(browser, url));

export const PAGE_MEASURES: Record<string, Measure> = {
  first,
  waits,
  answers,
  'large-answers': largeAnswers,
  blocking,
  unseen,
  abandoned,
  idle,
  resting,
  dashboards,
  failover,
  pictures,
  clicks,
};
