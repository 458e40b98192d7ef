/** The talk about one's own decision, for three sizes of datacenter and for a list without hosts, on the stage and as slides. */
import { expect, test } from '@playwright/test';
import { PRESETS } from '../../src/simulation/domain/targets/targets.ts';
import { newDatacenterFileOf } from '../../src/simulation/domain/new-datacenter/file.ts';
import { typicalMix } from '../../src/simulation/domain/new-datacenter/mix.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../src/simulation/domain/new-datacenter/sizing.ts';
import { Lab } from '../console.ts';
import { settled } from '../layout.ts';
import { Stage } from '../stage.ts';
import { contactSheet, inRows, type Picture } from './contact-sheet.ts';

const ALL_DESIGNS_MS = 800_000;

/** A datacenter without `hosts` is marked as an import that has assumed them. */
for (const [machines, hosts] of [
  [6, 0],
  [10, 1],
  [150, 6],
  [1_000, 32],
])
  test(`the decision for ${machines} machines`, async ({ page, browser }) => {
    const lab = await Lab.visit(page);
    // New datacenter takes at most 500 machines, so two halves are added up, and set again without its limits.
    const half = typicalMix(machines / 2);
    const whole = Object.fromEntries(
      Object.entries(half).map(([role, count]) => [role, 2 * count]),
    ) as typeof half;
    const mix = { hosts: hosts || 2, machines: whole };
    const file = newDatacenterFileOf({ ...withAnswer(INITIAL_ANSWERS, mix).values, ...mix });
    await lab.runFile(
      {
        ...file,
        ...(hosts === 0 && { assumptions: [{ topic: 'hosts', count: 2, hasMB: 262_144 }], realNames: false }),
        targets: PRESETS.critical.targets,
        alreadyOwned: true,
      },
      0,
    );
    await lab.show('Options');
    await page.getByRole('button', { name: 'Present it' }).click({ timeout: ALL_DESIGNS_MS });
    const stage = new Stage(page);
    await stage.sentence.filter({ hasText: /^Today|^We plan/ }).waitFor({ timeout: ALL_DESIGNS_MS });
    await expect(stage.sentence).toContainText(machines.toLocaleString('en-US'));
    const beats = await stage.screen.getByRole('navigation', { name: 'Beats' }).getByRole('button').count();
    const sheet: Picture[] = [];
    for (let beat = 1; beat <= beats; beat += 1) {
      if (beat > 1) await stage.skip();
      await settled(page);
      expect.soft(await stage.faults(), `beat ${beat}`).toEqual([]);
      const overflows = await page
        .locator('.stage-picture')
        .evaluateAll((all) => all.map((it) => it.scrollHeight - it.clientHeight));
      expect.soft(Math.max(0, ...overflows), `overflow of beat ${beat}`).toBeLessThan(4);
      sheet.push({ title: `beat ${beat}`, png: await page.screenshot() });
    }
    await contactSheet(browser, `decision ${machines}`, inRows(sheet, 3));

    await page.evaluate(() => (window.print = () => document.body.setAttribute('data-printed', '')));
    await stage.choose('Print with notes');
    await expect(page.locator('body')).toHaveAttribute('data-printed');
    const pdf = await page.pdf({ preferCSSPageSize: true, path: test.info().outputPath('slides.pdf') });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)).toHaveLength(beats);
  });
