/** The frame of the window: its keys, menus, panes and status bar. */
import { expect, test, type Locator } from '@playwright/test';
import { Lab } from '../console.ts';
import { weeklyStep } from '../weekly.ts';

type Content = (lab: Lab) => Locator;

const view =
  (name: string): Content =>
  ({ page }) =>
    page.getByRole('heading', { level: 2, name, exact: true });
const dialog =
  (name: string): Content =>
  ({ page }) =>
    page.getByRole('dialog', { name, exact: true });
const validation: Content = (lab) =>
  lab.details.getByRole('article', { name: 'Validation report of HVCLUSTER01' });
const prompt: Content = ({ page }) => page.getByRole('region', { name: 'PowerShell', exact: true });

/** The key of each view, with Alt. No two neighbors have the same content. */
const VIEWS: [key: string, content: Content][] = [
  ['7', validation],
  ['t', view('Sites')],
  ['2', view('Hosts')],
  ['3', view('Virtual Machines')],
  ['s', view('Services')],
  ['4', view('Storage')],
  ['0', view('Library')],
  ['6', view('Jobs')],
  ['8', view('Events')],
  ['9', view('Outages')],
  ['w', view('Risks')],
  ['c', view('Options')],
  ['a', view('Assessment')],
  ['1', view('Overview')],
];

const expectAndClose = async (lab: Lab, content: Content, what: string) => {
  await expect(content(lab), what).toBeVisible();
  await lab.page.keyboard.press('Escape');
  await lab.page.getByRole('dialog').waitFor({ state: 'hidden' });
};

test('given the key of a view or a dialog, then it opens', async ({ page }) => {
  const lab = await Lab.open(page);
  await lab.pause();
  for (const [key, content] of VIEWS) {
    await page.keyboard.press(`Alt+${key}`);
    await expect(content(lab), `Alt+${key}`).toBeAttached();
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
      File: ['New…', 'Open…', 'Import…', 'Setup…', 'Save…', 'Share…', 'Report…', 'Start over…'],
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

  await weeklyStep(
    'Risks leads to the warnings of validation, and to the Report with all sections',
    async () => {
      await lab.show('Risks');
      await expect(page.getByRole('navigation', { name: 'Related views' }).getByRole('link')).toHaveText([
        'Risks',
        'Options',
      ]);
      await page.getByRole('button', { name: 'Report…' }).first().click();
      const report = dialog('Report')(lab);
      await expect(report.getByRole('checkbox', { name: 'Continuity plan' })).toBeChecked();
      for (const name of ['Incident', 'All failures', 'Validation'])
        await report.getByRole('checkbox', { name }).check();
      await report.getByRole('button', { name: 'Print report', disabled: false }).waitFor();
      await expect(report.getByRole('article')).toHaveCount(4);
      await report.getByRole('button', { name: 'Validation warnings of HVCLUSTER01' }).click();
      await expect(validation(lab)).toBeVisible();
      await expect(page.getByRole('checkbox', { name: 'Show only findings' })).toBeChecked();
    },
  );
});
