/** Everything that an earlier release had is still reached: in its place, by its address, its key and its old name. */
import { expect, test, type Locator } from '@playwright/test';
import { Lab } from '../console.ts';

type Content = (lab: Lab) => Locator;

const view =
  (name: string): Content =>
  ({ page }) =>
    page.getByRole('heading', { level: 2, name, exact: true });
const dialog =
  (name: string): Content =>
  ({ page }) =>
    page.getByRole('dialog', { name, exact: true });
const inDialog =
  (name: string, text: string): Content =>
  (lab) =>
    dialog(name)(lab).getByText(text, { exact: true });
const validation: Content = (lab) =>
  lab.details.getByRole('article', { name: 'Validation report of HVCLUSTER01' });
const prompt: Content = ({ page }) => page.getByRole('region', { name: 'PowerShell', exact: true });

/** The released address, key and name of each view. No two neighbors have the same content. */
const VIEWS: [address: string, key: string, name: string, content: Content][] = [
  ['validation', '7', 'Validation', validation],
  ['sites', 't', 'Sites', view('Sites')],
  ['hosts', '2', 'Hosts', view('Hosts')],
  ['virtual-machines', '3', 'Virtual Machines', view('Virtual Machines')],
  ['map', '5', 'Map', ({ page }) => page.getByRole('main').getByText('HVNODE04', { exact: true }).first()],
  ['services', 's', 'Services', view('Services')],
  ['storage', '4', 'Storage', view('Storage')],
  ['library', '0', 'Library', view('Library')],
  ['jobs', '6', 'Jobs', view('Jobs')],
  ['events', '8', 'Events', view('Events')],
  ['outages', '9', 'Outages', view('Outages')],
  [
    'weak-points',
    'w',
    'Weak points',
    ({ page }) => page.getByRole('heading', { name: /^Survives the loss of any one host/ }),
  ],
  ['cost', 'c', 'Cost', ({ page }) => page.getByRole('button', { name: 'Averages' })],
  ['assessment', 'a', 'Assessment', ({ page }) => page.getByText('Drop a CSV file')],
  ['overview', '1', 'Overview', view('Overview')],
];

/** The released name of each menu entry that opens a dialog, and the menu entry that has its content now. */
const DIALOGS: [name: string, place: [menu: string, entry: RegExp] | null, content: Content][] = [
  ['New datacenter', ['File', /^New…/], dialog('New datacenter')],
  ['Change this datacenter', ['File', /^Change this/], dialog('Change datacenter')],
  ['Open', ['File', /^Open…/], inDialog('Open', 'Open a file…')],
  ['Sample datacenters', ['File', /^Open…/], inDialog('Open', 'Samples')],
  ['My datacenters', ['File', /^Open…/], dialog('Open')],
  ['Import', ['File', /^Import…/], inDialog('Import your own cluster', 'Physical servers')],
  ['Copy link', ['File', /^Share…/], inDialog('Share', 'A link')],
  [
    'Save with neutral names',
    ['File', /^Share…/],
    inDialog('Share', 'Replace all names with neutral ones, and leave out your amounts'),
  ],
  ['Report', ['File', /^Report…/], inDialog('Report', 'Print report')],
  ['Start over', ['File', /^Start over…/], ({ page }) => page.getByRole('button', { name: /start over/ })],
  ['Glossary', ['Help', /^Glossary/], dialog('Glossary')],
  ['Keyboard', ['Help', /^Keyboard/], ({ page }) => page.getByRole('dialog').getByText('Alt+W')],
  ['About Failover Lab', ['Help', /^About/], dialog('About Failover Lab')],
  ['Learn', null, dialog('Learn')],
  ['Questions', null, dialog('Learn')],
  ['Kill a node', null, ({ page }) => page.getByText('Choose a host to see the forecast.')],
  ['Inject a fault', null, dialog('Break something')],
  ['Active faults', null, dialog('Active faults')],
  ['Continue from here', null, dialog('Continue from here')],
  ['Branches', null, dialog('Branches')],
  ['Compare', null, dialog('Compare')],
];

const expectAndClose = async (lab: Lab, content: Content, what: string) => {
  await expect(content(lab), what).toBeVisible();
  await lab.page.keyboard.press('Escape');
  await lab.page.getByRole('dialog').waitFor({ state: 'hidden' });
};

test('given each released view, then its address, its key and its name in the search lead to its content', async ({
  page,
}) => {
  test.slow();
  const lab = await Lab.open(page);
  await lab.pause();
  const ways: Record<string, (row: (typeof VIEWS)[number]) => Promise<unknown>> = {
    address: ([address]) => page.goto(`./#/${address}`),
    key: ([, key]) => page.keyboard.press(`Alt+${key}`),
    search: ([, , name]) => lab.find(name),
  };
  for (const [way, go] of Object.entries(ways))
    for (const row of VIEWS) {
      await go(row);
      await expect(row[3](lab), `${row[2]} by its ${way}`).toBeAttached();
    }

  await page.goto('./#/validation?selected=cluster:1&tab=findings');
  await expect(validation(lab)).toBeVisible();
  await expect(page.getByRole('checkbox', { name: 'Show only findings' })).toBeChecked();
  await page.goto('./#/validation?selected=cluster:2');
  await expect(lab.details).toContainText('not in this datacenter');
});

test('given each released dialog, then its menu entry and its old name in the search lead to it', async ({
  page,
}) => {
  test.slow();
  const lab = await Lab.open(page, '#/jobs');
  await lab.pause();
  for (const [name, place, content] of DIALOGS) {
    await lab.find(name);
    await expectAndClose(lab, content, `${name} in the search`);
    if (!place) continue;
    await lab.choose(...place);
    await expectAndClose(lab, content, `${name} in its menu`);
  }
  for (const [key, content] of [
    ['Control+k', dialog('Search')],
    ['Control+i', dialog('Break something')],
    ['F1', dialog('Keyboard')],
  ] as const) {
    await page.keyboard.press(key);
    await expectAndClose(lab, content, key);
  }
});

test('given a first visit, then the frame is quiet, and its controls come when they have something to show', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  const button = (name: string | RegExp) => lab.statusBar.getByRole('button', { name });
  await lab.pause();

  await test.step('three menus, eight views, and no history', async () => {
    const entries: Record<string, string[]> = {
      File: [
        'New…',
        'Open…',
        'Import…',
        'Change this datacenter…',
        'Save…',
        'Share…',
        'Report…',
        'Start over…',
      ],
      View: ['Details', 'Actions', 'PowerShell', 'Layers', 'Full screen', 'Theme'],
      Help: ['Manual', 'Glossary…', 'Keyboard', 'Download as one file…', 'About Failover Lab'],
    };
    await expect(page.getByRole('menubar').getByRole('menuitem')).toHaveText(Object.keys(entries));
    for (const [menu, labels] of Object.entries(entries)) {
      await page.getByRole('menuitem', { name: menu, exact: true }).click();
      await expect(page.getByRole('menu').locator('.ui-menu-label')).toContainText(labels);
      await expect(page.getByRole('menu').locator('.ui-menu-label')).toHaveCount(labels.length);
      await page.keyboard.press('Escape');
      await page.getByRole('menu').waitFor({ state: 'hidden' });
    }
    await expect(page.getByRole('list', { name: 'Views' }).getByRole('link')).toContainText([
      'Overview',
      'Hosts',
      'Virtual Machines',
      'Storage',
      'Services',
      'Library',
      'Jobs and Events',
      'Plan',
    ]);
    await expect(page.getByRole('heading', { level: 1 }).getByRole('button')).toHaveCount(0);
    await expect(lab.strip.or(button(/Undo|What if/))).toHaveCount(0);
    await expect(lab.statusBar).not.toContainText(/available|fault/);
  });

  await test.step('View shows and hides the panes', async () => {
    await lab.show('Hosts');
    for (const [entry, content] of [
      ['Details', lab.details.getByRole('tablist')],
      ['Actions', lab.actions.getByRole('heading', { name: 'Actions' })],
    ] as const) {
      await page.getByRole('menuitem', { name: 'View' }).click();
      await page.getByRole('menuitemcheckbox', { name: entry, checked: true }).click();
      await expect(content).toBeHidden();
      await page.getByRole('menuitemcheckbox', { name: entry, checked: false }).click();
      await expect(content).toBeVisible();
      await page.keyboard.press('Escape');
      await page.getByRole('menu').waitFor({ state: 'hidden' });
    }
    await button('PowerShell').click();
    await expect(prompt(lab)).toBeVisible();
    await lab.choose('View', /^PowerShell/);
    await expect(prompt(lab)).toBeHidden();
  });

  await test.step('an action brings the strip, Undo, What if and the count of faults', async () => {
    await lab.advance(5_000);
    await lab.killNode('HVNODE02');
    await lab.advance(30_000);
    await button('1 active fault').click();
    await expectAndClose(lab, dialog('Active faults'), 'the count');
    for (const name of ['Compare', 'Branches']) {
      await lab.whatIf(new RegExp(`^${name}`));
      await expectAndClose(lab, dialog(name), name);
    }
    await lab.find('Go back in time');
    await expect(button('Continue from here')).toBeVisible();
    await lab.find('Back to now');
    await expect(button('Continue from here')).toBeHidden();
    await button('Undo').click();
    await expect(lab.healthyHosts).toHaveCount(4);
  });

  await test.step('Risks leads to the warnings of validation, and to the Report with all sections', async () => {
    await lab.show('Risks');
    await expect(page.getByRole('navigation', { name: 'Related views' }).getByRole('link')).toHaveText([
      'Risks',
      'Cost',
    ]);
    await page.getByRole('button', { name: 'Report…' }).first().click();
    const report = dialog('Report')(lab);
    await expect(report.getByRole('checkbox', { name: 'Decision' })).toBeChecked();
    for (const name of ['Incident', 'All failures', 'Validation'])
      await report.getByRole('checkbox', { name }).check();
    await report.getByRole('button', { name: 'Print report', disabled: false }).waitFor();
    await expect(report.getByRole('article')).toHaveCount(4);
    await report.getByRole('button', { name: 'Validation warnings of HVCLUSTER01' }).click();
    await expect(validation(lab)).toBeVisible();
    await expect(page.getByRole('checkbox', { name: 'Show only findings' })).toBeChecked();
  });
});
