/** From a new datacenter to a paper that a director can sign; and Risks and that paper for each kind of design. */
import { expect, test, type Page } from '@playwright/test';
import { PRESETS, type PresetName } from '../../src/simulation/domain/targets/targets.ts';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { newDatacenter } from '../new-datacenter.ts';
import { inTwoSites, sample, sixteenHosts } from '../datacenters.ts';
import { send, TWO_CLUSTERS, VINFO } from '../inventories.ts';
import {
  analyzed,
  answerNext,
  chooseFailure,
  choosePreset,
  compared,
  expectWithinLimits,
  openQuestions,
} from '../plan.ts';
import { expectPaper, readyReport } from '../report.ts';
import { loseNextTask } from '../pool.ts';

const openPaper = async (page: Page) => {
  await page.getByRole('button', { name: 'Report…' }).click();
  await readyReport(page);
  return page.getByRole('article', { name: 'Decision' });
};

test('given 40 machines and targets, then the paper is printed within 12 clicks, and all give one recommendation @weekly', async ({
  page,
}) => {
  await Lab.saveData(page);
  await page.addInitScript(() => {
    let clicks = 0;
    addEventListener('pointerdown', () => (clicks += 1), true);
    window.print = () => void (document.documentElement.dataset.printedAfter = String(clicks));
  });
  const lab = await Lab.visit(page);
  const headline = page.locator('.planning-headline');
  await newDatacenter(lab, { hosts: 3, machines: 40 });
  await page.getByRole('button', { name: 'Open My datacenter' }).click();
  await expect(lab.available).toContainText(/40\s*of\s40/);
  await lab.show('Cost');
  await choosePreset(page, 'Standard');
  await headline.getByText(/now, then/).waitFor();
  const [, now, yearly] = /(\$[\d,]+) now, then (\$[\d,]+)/.exec(await headline.innerText())!;

  await test.step('the paper', async () => {
    const decision = await openPaper(page);
    await expect(decision.getByRole('definition')).toContainText([now, yearly]);
    await expect(decision).toContainText(/Risks we accept.*Fire.*Signature/);
    expect(await axeFindings(page)).toEqual([]);
    await expectPaper(page, 2);
    await page.getByRole('button', { name: 'Print report' }).click();
    await expect(page.locator('html')).toHaveAttribute('data-printed-after', /^(\d|1[0-2])$/);
    await page.getByRole('checkbox', { name: 'Incident' }).check();
    await readyReport(page);
    await expectPaper(page, 3);
    await page.keyboard.press('Escape');
  });

  await test.step('Risks has the same targets, and its fix meets them', async () => {
    await lab.show('Risks');
    await chooseFailure(page, 'Host or switch');
    await page.getByRole('button', { name: 'Add memory' }).click();
    await page.getByRole('button', { name: 'Undo the last change' }).waitFor();
    await lab.show('Cost');
    await compared(page);
    await expect(page.locator('.design-price').last()).not.toContainText('Misses');
  });
});

const DESIGNS: [string, () => object, PresetName][] = [
  ['the reference', () => sample('reference'), 'standard'],
  ['a pool', () => sample('hyperconverged'), 'critical'],
  ['two sites', () => sample('four-in-two-sites'), 'critical'],
  ['a replica', () => sample('replica'), 'standard'],
  ['eight hosts in two sites', () => inTwoSites(4, 'synchronous'), 'standard'],
  ['a replica cluster', () => inTwoSites(3, 'replicaCluster'), 'standard'],
  ['VMware', () => sample('vmware-beside-hyper-v'), 'basic'],
  ['owned hosts to retire', () => ({ ...inTwoSites(4, 'synchronous'), alreadyOwned: true }), 'critical'],
  ['an owned site to give up', () => ({ ...sample('replica'), alreadyOwned: true }), 'standard'],
  ['an owned pair', () => ({ ...sample('cloud-witness'), alreadyOwned: true }), 'critical'],
  ['owned hosts to rebuild', () => ({ ...sample('replica'), alreadyOwned: true }), 'critical'],
  ['one owned host to keep', () => ({ ...sample('replica'), alreadyOwned: true }), 'basic'],
  ['16 hosts', sixteenHosts, 'standard'],
];

for (const [what, file, preset] of DESIGNS)
  test(`given ${what} with targets, then the paper has two pages, and Risks keeps its limits @weekly`, async ({
    page,
  }) => {
    test.slow(file === sixteenHosts);
    await page.setViewportSize({ width: 1280, height: 720 });
    const lab = await Lab.open(page);
    await lab.runFile({ ...file(), targets: PRESETS[preset].targets }, 1_000);
    await lab.show('Cost');
    await expect((await openPaper(page)).getByRole('group', { name: /^Picture of/ })).toBeVisible();
    await expectPaper(page, 2);
    await page.keyboard.press('Escape');
    await lab.show('Risks');
    await analyzed(page);
    await expectWithinLimits(page, what);
  });

test('given an import without targets, then the paper has only the table, and nothing to sign @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await send(page, 'drop', VINFO);
  await page.getByRole('button', { name: 'Import and find weak points' }).click();
  await expect(page).toHaveURL(/weak-points/);
  await lab.show('Cost');
  await expect(await openPaper(page)).toBeHidden();
  await expectPaper(page, 1);
});

test('given a dropped export, then its proposal is printed with 5 clicks, one for each question, and 2 to cancel and repeat the comparison', async ({
  page,
}) => {
  await page.addInitScript(() => {
    let clicks = 0;
    addEventListener('drop', () => (clicks = 0), true);
    addEventListener('pointerdown', () => (clicks += 1), true);
    window.print = () => void (document.documentElement.dataset.printedAfter = String(clicks));
  });
  await page.setViewportSize({ width: 1280, height: 720 });
  await Lab.open(page);
  await loseNextTask(page, 'playDesigns');
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  for (const [i, sheet] of ['vInfo', 'vHost'].entries()) {
    await send(page, 'drop', TWO_CLUSTERS[i]);
    await page.getByText(`RVTools ${sheet}`).waitFor();
  }
  await page.getByLabel('Title', { exact: true }).fill('Contoso');
  await click('Import and find weak points');
  await page.getByRole('link', { name: 'Cost', exact: true }).click();
  await expect(page.locator('html')).toHaveAttribute('data-lost');
  await click('Cancel');
  await expect(page.getByText('You canceled the comparison.')).toBeVisible();
  await click('Try again');
  await choosePreset(page, 'Standard');
  await page.getByRole('heading', { name: /^So far, .*: \$[\d,]+ for three years/ }).waitFor();
  await expectWithinLimits(page, 'an import with questions');
  let answers = 0;
  for (; await openQuestions(page).first().isVisible(); answers += 1) {
    await answerNext(page);
    if (answers === 0) await expect(page.locator('.cost-question').first()).toBeFocused();
  }
  expect(answers).toBeLessThanOrEqual(6);
  await expect(page.getByText('Recommended')).toBeVisible();
  const paper = await openPaper(page);
  await expect(paper).toContainText(/Conditions: .*Signature/);
  await expect(paper.getByRole('table', { name: 'Cluster' }).getByRole('rowheader')).toHaveText([
    'North',
    'South',
    'Shared parts',
    'Total',
  ]);
  await expect(paper).toContainText('Decision Contoso');
  await expect(paper).toContainText('CPU 60');
  await expect(paper).toContainText('That reverses if renewing today’s hosts costs');
  await click('Print report');
  await expect(page.locator('html')).toHaveAttribute('data-printed-after', String(5 + answers + 2));
  await expectPaper(page, 2);
});
