/** The way to each picture of the manual, in the order of its index. Most show the example of their page. */
import { expect } from '@playwright/test';
import { WHOLESALER_MACHINES } from '../../src/console/features/setup/testing/entering.ts';
import { HOUR, MINUTE, SECOND } from '../../src/simulation/domain/units.ts';
import { classFiles } from '../class.ts';
import { compareIn } from '../compare.ts';
import { connectInRun, typeOrders } from '../connect.ts';
import type { Lab } from '../console.ts';
import { showDashboard, SITUATIONS } from '../dashboard.ts';
import {
  clusterOf2016,
  powerLoss,
  replicated,
  sample,
  wholesalerOnFire,
  withOrders,
} from '../datacenters.ts';
import { openCard, openDrill, takeTicket } from '../drills.ts';
import { send, VINFO } from '../inventories.ts';
import { newDatacenter, pasteText, setupCell, toSetup, typeKeys } from '../new-datacenter.ts';
import { analyzed, choosePreset, openFold, openRunbook } from '../plan.ts';
import { openProposal, openReport } from '../report.ts';
import { Stage } from '../stage.ts';
import { chooseAnswer, nextScene } from '../tabletop.ts';
import { dropFiles, editorOf, forTrainers, healEverything, press } from '../trainer.ts';
import { onPaper, picture, withMargin } from './picture.ts';

/** For what scrolls in a window of the usual height. */
const TALL = { width: 1280, height: 1400 };

const failover = withOrders(sample('reference'), powerLoss('HVNODE02'));
const twoLost = withOrders(sample('reference'), powerLoss('HVNODE02', '1m'), powerLoss('HVNODE03', '4m'));
const updating = withOrders(sample('reference'), { at: '1s', do: 'updateCluster', cluster: 'HVCLUSTER01' });

const selectMachine = async (lab: Lab, name: string): Promise<void> => {
  await lab.show('Virtual Machines');
  await lab.select('Virtual Machines', name);
};

const openOn2025 = async (lab: Lab): Promise<void> => {
  await lab.page.getByRole('button', { name: '2025', exact: true }).click();
  await lab.page.getByTitle('This datacenter runs Windows Server 2025').waitFor();
  await lab.advance(SECOND);
};

// Break a cluster

picture('failover', { file: failover, at: 40 * SECOND }, async ({ page }) => {
  await page.getByRole('button', { name: /^Intranet: Unavailable/ }).waitFor();
  return page;
});

picture('forecast', {}, async ({ lab, dialog }) => {
  await lab.find('kill HVNODE02');
  await dialog.locator('.ui-outlook').first().waitFor();
  return dialog;
});

picture('overview', {}, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.getByRole('button', { name: /^VM-SQL01/ }).click();
  await expect(page.getByText(/of downtime$/)).toHaveCount(3);
  return page;
});

const migrated = withOrders(sample('reference'), {
  at: '1m',
  do: 'quickMigrate',
  vm: 'VM-SQL01',
  to: 'HVNODE03',
});

picture('film', { file: migrated, at: 115 * SECOND }, async ({ page }) => {
  await expect(page.getByRole('region', { name: 'Downtime of VM-SQL01' })).toContainText(
    /Open 2025.*Failover1\smin/,
  );
  return page;
});

picture('connect', {}, async ({ lab, page }) => {
  await connectInRun(lab);
  await typeOrders(lab);
  await lab.advance(73 * SECOND);
  return page;
});

picture('hosts', { file: SITUATIONS.migration.file(), at: 590 * SECOND }, async ({ lab, page }) => {
  await showDashboard(lab, 'hosts', SITUATIONS.migration);
  return page;
});

picture('services', { file: failover, at: MINUTE }, async ({ lab, view }) => {
  await lab.show('Services');
  await lab.select('Services', 'Order processing');
  return view;
});

picture('sites', { file: sample('replica'), at: 4 * MINUTE }, async ({ lab, page, view }) => {
  await page.setViewportSize({ ...TALL, height: 820 });
  await lab.show('Hosts');
  await page.getByRole('link', { name: 'Sites' }).click();
  await page.getByRole('table', { name: 'Copies between the sites' }).waitFor();
  return view;
});

picture('disaster', { file: wholesalerOnFire(), at: 5 * MINUTE }, async ({ page }) => {
  await page.getByRole('region', { name: 'What survived' }).waitFor();
  await page.getByRole('button', { name: /^Start the recovery/ }).waitFor();
  return page;
});

picture('replica', { file: sample('replica') }, async ({ page, view }) => {
  await page.getByRole('img', { name: 'Replication to Site B, Normal' }).waitFor();
  return view;
});

picture('past', { file: failover, at: 130 * SECOND }, async ({ lab, page }) => {
  await page.locator('.time-failures .time-area').waitFor();
  await lab.strip.hover();
  await lab.strip.click();
  await page.getByRole('button', { name: /^Back to now/ }).waitFor();
  return page;
});

picture('compare', { file: twoLost, at: 10 * MINUTE }, async ({ lab, dialog }) => {
  await lab.whatIf(/^Compare/);
  await compareIn(lab).right.locator('[data-host]').first().waitFor();
  return dialog;
});

// Manage a cluster

picture('jobs', { file: updating, at: 30 * MINUTE }, async ({ lab, view }) => {
  await lab.show('Jobs');
  return view;
});

picture('clone', {}, async ({ lab, page, dialog }) => {
  await page.setViewportSize(TALL);
  await selectMachine(lab, 'VM-SQL01');
  await lab.actIn('More actions', /^Clone/);
  await dialog.getByText('will be created').waitFor();
  return dialog;
});

const stopped = withOrders(sample('reference'), { at: '0s', do: 'turnOffVm', vm: 'VM-LNX01' });

picture('properties', { file: stopped }, async ({ lab, dialog }) => {
  await lab.show('Virtual Machines');
  await lab.row('Virtual Machines', 'VM-LNX01').dblclick();
  await dialog.getByRole('tab', { name: 'Network' }).click();
  return dialog;
});

picture('guest-cluster', {}, async ({ lab, dialog }) => {
  await selectMachine(lab, 'VM-SQL01');
  await lab.actIn('More actions', 'Create guest cluster…');
  await dialog.getByRole('textbox', { name: 'Name' }).fill('SQLCLUSTER');
  await dialog.getByRole('combobox', { name: 'Type' }).selectOption('sql-server-fci');
  await dialog.getByRole('combobox', { name: 'Nodes 2' }).selectOption('VM-SQL02');
  return dialog;
});

picture('stars', {}, async ({ lab, page, dialog }) => {
  await page.setViewportSize(TALL);
  await selectMachine(lab, 'VM-SQL01');
  await lab.act(/^Migrate/);
  await dialog.locator('.ui-outlook').first().waitFor();
  return dialog;
});

picture('storage', { file: SITUATIONS.paths.file(), at: SITUATIONS.paths.until }, async ({ lab, view }) => {
  await showDashboard(lab, 'storage', SITUATIONS.paths);
  return view;
});

picture('pool', { file: SITUATIONS.pool.file(), at: SITUATIONS.pool.until }, async ({ view }) => view);

picture('bare-hosts', { file: sample('bare-hosts') }, async ({ page, view }) => {
  await page.getByRole('region', { name: 'Build the cluster' }).waitFor();
  return view;
});

picture('add-host', {}, async ({ lab, dialog }) => {
  await lab.show('Hosts');
  await lab.select('Hosts', 'HVNODE04');
  await lab.create('Add host');
  await dialog.getByRole('textbox', { name: 'Name' }).first().fill('HVNODE05');
  return dialog;
});

picture('updates', { file: updating, at: 1_950 * SECOND }, async ({ lab, page, view }) => {
  await lab.show('Hosts');
  await lab.actIn(/CLUSTER/, 'Show cluster details');
  await lab.openTab('Updates');
  await page.getByText(/^about\s.*\sleft$/).waitFor();
  return view;
});

picture('upgrade', { file: clusterOf2016() }, async ({ lab, dialog }) => {
  await lab.show('Hosts');
  await lab.actIn(/CLUSTER/, /^Upgrade cluster/);
  await dialog.getByLabel('Rehearse up to').selectOption('2025');
  await dialog.getByText(/takes 3\srounds/).waitFor();
  return dialog;
});

picture('array-copy', { file: replicated(20), at: 31 * HOUR }, async ({ lab, page }) => {
  await page.setViewportSize({ ...TALL, height: 1000 });
  await page.goto('./#/storage?in=array:1&tab=replication');
  await page.getByText(/^A failover to COPY would lose/).waitFor();
  return lab.details;
});

picture('vmware', { file: SITUATIONS.esx.file(), at: 100 * SECOND }, async ({ view }) => {
  await view.getByRole('region', { name: 'What to do' }).waitFor();
  return view;
});

picture('versions', {}, async ({ lab, page }) => {
  await openOn2025(lab);
  await lab.killNode('HVNODE02');
  await lab.advance(2 * MINUTE);
  return page;
});

// Learn and teach

picture('learn', {}, async ({ page, dialog }) => {
  await page.goto('./#/learn');
  await dialog.getByRole('button', { name: 'Start the lesson' }).waitFor();
  return dialog;
});

picture('drill', {}, async ({ lab, page }) => {
  const panel = await openDrill(page, 'Site A is silent');
  await takeTicket(panel);
  await (await openCard(page, 'HV-A1')).getByRole('button', { name: /^Ping/ }).click();
  await lab.advance(MINUTE);
  await (await openCard(page, 'HV-A2')).waitFor();
  return page;
});

picture('show-me', {}, async ({ lab, page, dialog }) => {
  await lab.show('Validation');
  await press(page, 'Show me: Quorum configuration');
  const time = page.getByRole('slider', { name: 'Time on both sides' });
  await time.fill(String(110 * SECOND));
  await time.blur();
  return dialog;
});

picture('class', {}, async ({ page, dialog }) => {
  await dropFiles(page, classFiles());
  await page.getByText('Added 8 files.').waitFor();
  return dialog;
});

picture('drill-editor', {}, async ({ lab, page }) => {
  await forTrainers(page, 'New drill');
  await editorOf(page, 'Break something').waitFor();
  await lab.killNode('HVNODE01');
  await lab.advance(4 * MINUTE);
  await press(page, 'The learner takes over here');
  await editorOf(page, 'Solve it').waitFor();
  await healEverything(lab);
  await lab.advance(7 * MINUTE);
  await press(page, 'This is the solution');
  await press(editorOf(page, 'Repairs and time'), 'Next');
  await editorOf(page, 'Tick what counts').waitFor();
  return page;
});

// Present

picture('stage', { file: failover, at: 40 * SECOND }, async ({ page }) => (await Stage.open(page)).screen);

picture('tabletop', {}, async ({ page }) => {
  await page.goto('./#/overview?story=tabletop');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await nextScene(page);
  await chooseAnswer(page, 2);
  await page.getByText('Every service 3 h later').waitFor();
  return new Stage(page).screen;
});

picture('talk', {}, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/overview?story=ten-minutes-for-a-board&beat=9');
  await page.getByRole('slider').waitFor();
  return new Stage(page).screen;
});

picture('incident', { file: twoLost, at: 12 * MINUTE }, async ({ lab }) => onPaper(await openReport(lab)));

picture('decision', {}, async ({ lab, page }) => {
  await openOn2025(lab);
  await lab.show('Options');
  await choosePreset(page, 'Standard');
  return onPaper(await openProposal(page));
});

// Weigh a design and its cost

picture('setup', {}, async ({ page, lab }) => {
  const setup = await toSetup(
    await newDatacenter(lab, { design: 'Hyper-V Replica', hosts: 3, version: '2022' }),
  );
  await setup.getByRole('button', { name: /^Next/ }).click();
  await typeKeys(page, 'Server room\nWarehouse\n\tHV1\nHV2\nHV3\nOLD\t\t\t128\t\t960\t');
  await setup.getByRole('button', { name: /^Next/ }).click();
  await pasteText(page, WHOLESALER_MACHINES);
  await setupCell(setup, 'Machines', 'PRINT', 2).click();
  await typeKeys(page, '32768\t');
  await setup.locator('.draft-preview[aria-busy=false]').waitFor();
  return setup;
});

picture('assessment', {}, async ({ page, view }) => {
  await page.goto('./#/assessment');
  await page.getByRole('button', { name: 'Assess twenty sample servers' }).first().click();
  await page.getByRole('button', { name: 'Create this datacenter' }).first().waitFor();
  return view;
});

picture('risks', { file: sample('wholesaler') }, async ({ lab, page, view }) => {
  await lab.show('Risks');
  await analyzed(page);
  await expect(page.locator('.risks-card')).toContainText('$');
  return view;
});

picture('continuity', { file: sample('wholesaler') }, async ({ lab, page, view }) => {
  await lab.show('Risks');
  await analyzed(page);
  await openRunbook(page, 'Fire');
  await page.getByRole('button', { name: 'Watch it' }).waitFor();
  return view;
});

picture('plan', {}, async ({ lab, page, view }) => {
  await openOn2025(lab);
  await lab.show('Options');
  await choosePreset(page, 'Standard');
  return view;
});

picture('years', { file: sample('two-node') }, async ({ lab, page }) => {
  await page.setViewportSize(TALL);
  await lab.show('Options');
  const fold = await openFold(page, 'Averages');
  await fold.getByRole('button', { name: 'Simulate 1,000 years' }).click();
  await fold.getByText('Finished 1,000 years.').waitFor({ timeout: 0 });
  return withMargin(fold.locator('.years'));
});

const tripled = withOrders(sample('software-company'), { at: '0s', do: 'changeCustomers', count: 7_200 });

picture('growth', { file: tripled }, async ({ lab, page }) => {
  await lab.show('Services');
  await page.getByText('way first').waitFor();
  return page.getByRole('region', { name: 'Growth' });
});

// Try your own cluster, and script it

picture('import', {}, async ({ lab, page, dialog }) => {
  await lab.choose('File', /^Import/);
  await page.getByText('No export at hand?').waitFor();
  await send(page, 'paste', VINFO);
  await page.getByLabel('Host memory', { exact: true }).waitFor();
  return dialog;
});

picture('share', {}, async ({ lab, dialog }) => {
  await lab.choose('File', /^Share/);
  await dialog.getByLabel('Replace all names with neutral ones').check();
  await dialog.getByText('Save the list of real names').waitFor();
  return dialog;
});

picture('powershell', {}, async ({ page }) => {
  await page.getByRole('button', { name: 'PowerShell' }).click();
  await page
    .getByRole('textbox', { name: 'Command' })
    .fill('Get-ClusterGroup | Where-Object OwnerNode -eq HVNODE02');
  await page.keyboard.press('Enter');
  await page
    .getByText(/VM-SQL01\s+HVNODE02\s+Online/)
    .first()
    .waitFor();
  return page;
});

picture('view-script', {}, async ({ lab, dialog }) => {
  await selectMachine(lab, 'VM-SQL01');
  await lab.act(/^Migrate/);
  await dialog.getByRole('radio').first().waitFor();
  await dialog.getByRole('button', { name: 'View Script' }).click();
  const script = dialog.getByRole('region', { name: /^Windows PowerShell/ });
  await expect(script).toContainText('Move-VM');
  return dialog;
});
