/** From a new datacenter to a paper that a director can sign; and Risks and that paper for each kind of design. */
import { expect, test } from '@playwright/test';
import { PRESETS, type PresetName } from '../../src/simulation/domain/targets/targets.ts';
import { axeFindings } from '../axe.ts';
import { Lab } from '../console.ts';
import { newDatacenter } from '../new-datacenter.ts';
import { inTwoSites, sample, sixteenHosts } from '../datacenters.ts';
import { send, TWO_CLUSTERS, VINFO } from '../inventories.ts';
import {
  bestTotal,
  analyzed,
  answerNext,
  chooseFailure,
  choosePreset,
  expectWithinLimits,
  openQuestions,
} from '../plan.ts';
import { expectPaper, openProposal, readyReport } from '../report.ts';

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
  await newDatacenter(lab, { hosts: 3, machines: 40 });
  await page.getByRole('button', { name: 'Open My datacenter' }).click();
  await expect(lab.available).toContainText(/40\s*of\s40/);
  await lab.show('Options');
  await choosePreset(page, 'Standard');
  const total = await bestTotal(page).innerText();

  await test.step('the paper', async () => {
    const proposal = await openProposal(page);
    await expect(proposal.getByRole('region', { name: 'Price' })).toContainText(total);
    await expect(proposal).toContainText(/We accept.*fire.*Signature/);
    expect(await axeFindings(page)).toEqual([]);
    await expectPaper(page);
    await page.getByRole('button', { name: 'Print report' }).click();
    await expect(page.locator('html')).toHaveAttribute('data-printed-after', /^(\d|1[0-2])$/);
    await page.getByRole('checkbox', { name: 'Incident' }).check();
    await readyReport(page);
    await expectPaper(page, 1 + (await page.locator('.decision').count()));
    await page.keyboard.press('Escape');
  });

  await test.step('Risks has the same targets, and its fix opens as an option that meets them', async () => {
    await lab.show('Risks');
    await chooseFailure(page, 'Host or switch');
    await page.getByRole('button', { name: 'Open as an option' }).click();
    await expect(page.getByRole('dialog')).not.toContainText('a host failure');
    await expect(page.getByRole('dialog')).toContainText(/Add \d+\sGB/);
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
  test(`given ${what} with targets, then each sheet of the proposal fits its page, and Risks keeps its limits @weekly`, async ({
    page,
  }) => {
    test.slow(file === sixteenHosts);
    await page.setViewportSize({ width: 1280, height: 720 });
    const lab = await Lab.open(page);
    await lab.runFile({ ...file(), targets: PRESETS[preset].targets }, 1_000);
    await lab.show('Options');
    await expect((await openProposal(page)).getByRole('group', { name: /^Picture of/ })).toBeVisible();
    await expectPaper(page);
    await page.keyboard.press('Escape');
    await lab.show('Risks');
    await analyzed(page);
    await expectWithinLimits(page, what);
  });

test('given an import without targets, then the report asks for them @weekly', async ({ page }) => {
  const lab = await Lab.open(page);
  await send(page, 'drop', VINFO);
  await page.getByRole('button', { name: 'Import and find weak points' }).click();
  await expect(page).toHaveURL(/weak-points/);
  await lab.show('Options');
  await page.getByRole('button', { name: 'Report…' }).click();
  await expect(page.getByText('A proposal needs targets')).toBeVisible();
});

test('given a dropped export, then its proposal is printed with 5 clicks, and one for each question', async ({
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
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  for (const [i, sheet] of ['vInfo', 'vHost'].entries()) {
    await send(page, 'drop', TWO_CLUSTERS[i]);
    await page.getByText(`RVTools ${sheet}`).waitFor();
  }
  await page.getByLabel('Title', { exact: true }).fill('Contoso');
  await click('Import and find weak points');
  await page.getByRole('link', { name: 'Options', exact: true }).click();
  await choosePreset(page, 'Standard');
  await page.getByRole('heading', { name: /^So far, .* costs \$[\d,]+.* over three years/ }).waitFor();
  await expectWithinLimits(page, 'an import with questions');
  let answers = 0;
  for (; await openQuestions(page).first().isVisible(); answers += 1) {
    await answerNext(page);
    if (answers === 0) await expect(page.locator('.cost-question').first()).toBeFocused();
  }
  expect(answers).toBeLessThanOrEqual(6);
  await expect(page.getByText('Recommended')).toBeVisible();
  const paper = await openProposal(page);
  await expect(paper).toContainText(/Proposal Contoso.*Change nothing.*This holds if.*Signature/);
  await click('Print report');
  await expect(page.locator('html')).toHaveAttribute('data-printed-after', String(5 + answers));
  await expectPaper(page);
});
