import { test } from '@playwright/test';
import { QUESTIONS } from '../../src/learn/questions/questions.ts';
import { powerLoss, sample, wholesalerOnFire, withOrders } from '../datacenters.ts';
import { chooseInMenu, showView } from '../phone.ts';
import { analyzed, choosePreset } from '../plan.ts';
import { tour } from './tour.ts';
import { PHONE } from './windows.ts';

test.use({ viewport: PHONE, hasTouch: true, isMobile: true });

const failover = withOrders(sample('reference'), powerLoss('HVNODE02'));
const LISTS = ['Hosts', 'Virtual Machines', 'Storage', 'Jobs', 'Events', 'Outages'] as const;

tour('phone: views', async ({ page, lab, look }) => {
  await page.getByRole('button', { name: /^Cut the power/ }).waitFor();
  await look('phone-first-visit');
  await lab.runFile(
    withOrders(
      sample('reference'),
      { at: '1s', do: 'createCheckpoint', vm: 'VM-EX01', checkpoint: 'Before the update' },
      powerLoss('HVNODE02'),
    ),
    46_000,
  );
  for (const view of ['Overview', 'Risks', 'Options']) {
    await showView(page, view);
    if (view === 'Risks') await analyzed(page);
    if (view === 'Options') await choosePreset(page, 'Standard');
    await look(`phone-${view.toLowerCase().replace(' ', '-')}`);
  }
  for (const view of LISTS) {
    const name = `phone-${view.toLowerCase().replace(' ', '-')}`;
    await showView(page, view);
    await lab.grid(view).getByRole('row').nth(1).waitFor();
    await look(name);
    await lab
      .grid(view)
      .getByRole('row')
      .nth(1)
      .tap({ position: { x: 4, y: 10 } });
    const showDetails = page.getByRole('button', { name: 'Show details' });
    await showDetails.waitFor();
    if (view === 'Virtual Machines') await look(`${name}-actions`);
    await showDetails.tap();
    await look(`${name}-details`);
  }
});

tour('phone: hosts and clusters', async ({ page, lab, look }) => {
  const added = ['BRANCH01', 'BRANCH02'].map((name) => ({ at: '1s', do: 'addHost', name }));
  await lab.runFile(withOrders(sample('reference'), ...added), 20_000);
  await showView(page, 'Hosts');
  for (const [action, name] of [
    ['Add host…', 'phone-add-host'],
    ['Create cluster…', 'phone-create-cluster'],
  ]) {
    await lab.row('Hosts', 'BRANCH01').tap({ position: { x: 4, y: 10 } });
    await page.getByRole('button', { name: 'All Hosts' }).tap();
    await page.getByRole('button', { name: action }).tap();
    await page.getByRole('combobox', { name: /^(Like|Disk)$/ }).waitFor();
    await look(name);
    await page.getByRole('button', { name: 'Cancel' }).tap();
  }
  await page.goto('./#/hosts?in=cluster:1&tab=services');
  await page.getByRole('button', { name: 'Expand the details' }).tap();
  await look('phone-cluster-services');
});

tour('phone: menus, tree and time', async ({ page, lab, look }) => {
  await lab.runFile(failover, 180_000);
  await page.getByRole('button', { name: /^View: / }).tap();
  await page.getByRole('menu').waitFor();
  await look('phone-menu-views');
  await page.keyboard.press('Escape');
  await chooseInMenu(page, 'File');
  await page.getByRole('menuitem', { name: /^Save…/ }).waitFor();
  await look('phone-menu-file');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^View: / }).tap();
  await page.getByRole('menuitem', { name: 'Tree…' }).tap();
  await page.getByRole('tree').waitFor();
  await look('phone-tree');
  await page.getByRole('treeitem', { name: /^HVNODE03/ }).tap();
  await page.getByRole('dialog').getByRole('button', { name: 'HVNODE03', exact: true }).waitFor();
  await look('phone-host-actions');
  await page.getByRole('button', { name: 'Close' }).tap();
  await showView(page, 'Overview');
  await lab.strip.tap({ position: { x: 40, y: 14 } });
  await page.getByRole('button', { name: /^Back to now/ }).waitFor();
  await look('phone-past');
});

tour('phone: dialogs', async ({ page, lab, look }) => {
  await lab.runFile(failover, 180_000);
  const lookAtDialog = async (name: string) => {
    await page.getByRole('dialog').waitFor();
    await page.locator('[role=dialog] [aria-busy=true]').first().waitFor({ state: 'hidden' });
    await page
      .getByText(/^(Creating the report|Calculating the (downtime|forecast))…/)
      .first()
      .waitFor({ state: 'hidden' });
    await look(`phone-dialog-${name}`);
    await page.keyboard.press('Escape');
    await page.getByRole('dialog').waitFor({ state: 'hidden' });
  };
  for (const entry of ['New', 'Open', 'Report']) {
    await chooseInMenu(page, 'File', entry);
    await lookAtDialog(`file-${entry.toLowerCase()}`);
  }
  await page.keyboard.press('Control+i');
  await lookAtDialog('break');
  await chooseInMenu(page, 'Search');
  await lookAtDialog('search');
  for (const words of ['kill hvnode03', 'active faults', 'branches']) {
    await lab.find(words);
    await lab.search.waitFor({ state: 'hidden' });
    await lookAtDialog(words.split(' ')[0]);
  }
  for (const words of ['move sql01 to hvnode03', 'drain hvnode03', 'new checkpoint']) {
    await page.keyboard.press('Control+k');
    await lab.search.pressSequentially(`${words}\n`);
    await page.getByText('View Script').waitFor();
    await lookAtDialog(words.split(' ')[0]);
  }
  await page.keyboard.press('Control+k');
  await lab.search.pressSequentially('reboot hvnode03\n');
  await page.getByText('View each virtual machine').waitFor();
  await lookAtDialog('forecast');
});

tour('phone: links', async ({ page, lab, look }) => {
  await lab.runFile(failover, 46_000);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await chooseInMenu(page, 'File', 'Share');
  await page.getByRole('radio', { name: 'A link' }).tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Copy link' }).tap();
  await look('phone-link-copied');
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  const open = page.getByRole('dialog').getByRole('button', { name: /^Open/ });
  await open.waitFor();
  await look('phone-link-followed');
  await open.tap();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });

  const longest = QUESTIONS.toSorted((a, b) => b.answer.length - a.answer.length)[0];
  await page.goto(`./#question=${longest.id}`);
  await lab.available.filter({ hasText: /[0-3]\s*of\s4/ }).waitFor();
  await lab.advance(1);
  await look('phone-question');
  await chooseInMenu(page, 'File', 'Open');
  await page
    .getByRole('button', { name: /^Rename/ })
    .first()
    .waitFor();
  await look('phone-kept');
  await page.getByRole('button', { name: 'Close' }).tap();
  await page.getByRole('button', { name: /^Try/ }).tap();
  await page.getByRole('heading', { name: /^People wait/ }).waitFor();
  await look('phone-question-compared');
});

tour('phone: sites', async ({ page, lab, look }) => {
  const planned = { at: '1s', do: 'failOverSite', site: 'Site A' };
  await lab.runFile(withOrders(sample('two-sites'), planned), 1_200_000);
  await showView(page, 'Sites');
  await page.getByRole('table', { name: 'Copies between the sites' }).waitFor();
  await look('phone-sites');
});

tour('phone: build', async ({ page, lab, look }) => {
  await lab.runFile(sample('bare-hosts'), 1_000);
  await showView(page, 'Overview');
  await page.getByRole('button', { name: 'Next step' }).tap();
  await page.getByRole('button', { name: 'Set up the hosts…' }).tap();
  await page.getByRole('radio', { name: /^Two paths/ }).tap();
  await look('phone-build');
});

tour('phone: a disaster', async ({ page, lab, look }) => {
  await lab.runFile(wholesalerOnFire(), 60_000);
  await page.getByRole('button', { name: /^Start the recovery/ }).waitFor();
  await look('phone-disaster');
});
