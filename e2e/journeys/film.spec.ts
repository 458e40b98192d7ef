/** Who starts a film, what holds it, and what ends it. The clock is paused, so the film waits while the test looks. */
import { expect, test } from '@playwright/test';
import type { Film } from '../../src/simulation/domain/film/film.ts';
import { Lab } from '../console.ts';
import { sample } from '../datacenters.ts';

test('given a datacenter, when a person acts, then a film paces the clock until it is held, undone or over', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile(sample('reference'), 60_000);
  const speed = page.getByRole('combobox', { name: 'Speed' });
  const expectPaced = (is: boolean) =>
    expect.poll(async () => 'filmSpeed' in (await lab.read<object>('/transport'))).toBe(is);
  const cut = () => page.getByRole('button', { name: 'Cut the power to HVNODE02' }).click();
  const undo = () => lab.statusBar.getByRole('button', { name: /^Undo/ }).click();

  await test.step('a film never starts a paused clock, and Undo ends it', async () => {
    await cut();
    await expectPaced(true);
    await expect(speed).toHaveValue('film');
    expect(await lab.read('/transport')).toMatchObject({ mode: 'paused', speed: 1 });
    await undo();
    await expectPaced(false);
    await expect(speed).toHaveValue('1');
  });

  await test.step('a dialog, a text field and a view for reading hold it', async () => {
    await cut();
    await expectPaced(true);
    await page.keyboard.press('F1');
    await expectPaced(false);
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    await expectPaced(true);
    await lab.show('Library');
    await expectPaced(false);
    await lab.show('Virtual Machines');
    await expectPaced(true);
    await page.getByRole('main').getByRole('searchbox').focus();
    await expectPaced(false);
    await lab.show('Overview');
    await expectPaced(true);
  });

  await test.step('it plays to its bar, and leaves the clock at 1×', async () => {
    await lab.advance(140_000);
    await page.getByRole('button', { name: 'Start the clock' }).click();
    await expect(lab.ending).toContainText(/Detect.*Restart.*Reconnect/);
    await expect(speed).toHaveValue('1');
    await expectPaced(false);
    await lab.pause();
  });

  await test.step('its parts are to scale', async () => {
    const widths = await lab.ending
      .locator('p > b')
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().width));
    const { film } = await lab.read<{ film: Film }>('/film');
    const total = widths.reduce((sum, it) => sum + it);
    for (const [i, { ms }] of film.ending!.parts.entries())
      expect(Math.abs(widths[i] - (total * ms) / film.ending!.ms)).toBeLessThan(4);
  });

  await test.step('the quick migration that is offered next ends beside the other ways to move', async () => {
    await page.getByRole('button', { name: /^Quick migrate VM-SQL01/ }).click();
    await expectPaced(true);
    await lab.advance(180_000);
    await expect(page.getByRole('region', { name: 'Downtime of VM-SQL01' })).toContainText(
      /Live migration1\ss.*This quick migration\d+\ss.*Failover\d\smin/,
    );
    await expect(page.getByRole('link', { name: /Downtime cost$/ })).toContainText(/^\$\d/);
  });

  await test.step('a chosen speed wins until Film is chosen', async () => {
    await lab.setSpeed('5');
    await lab.show('Hosts');
    await lab.killNode('HVNODE04');
    await lab.show('Overview');
    await expect(page.getByRole('main').locator('.film-edge')).toBeVisible();
    expect(await lab.read('/transport')).toEqual({ mode: 'paused', speed: 5, reached: 0 });
    await speed.selectOption('film');
    await expectPaced(true);
  });
});

test('given a failover that is over, when a person goes back into it and continues, then the rest plays as a film', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.runFile(sample('reference'), 60_000);
  await page.getByRole('button', { name: 'Cut the power to HVNODE02' }).click();
  await lab.advance(200_000);
  await lab.ending.waitFor();

  await test.step('the opened strip leaves the links to the views free, and Esc closes it', async () => {
    const zoom = page.getByRole('button', { name: 'Zoom in' });
    await lab.strip.hover();
    await expect(zoom).toBeVisible();
    const covered = await page.getByRole('link', { name: /^(Plan|Jobs and Events)$/ }).evaluateAll((links) =>
      links.map((link) => {
        const { x, y, width, height } = link.getBoundingClientRect();
        return !link.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      }),
    );
    expect(covered).toEqual([false, false]);
    await page.keyboard.press('Escape');
    await expect(zoom).toBeHidden();
  });

  await lab.strip.press('PageUp');
  await lab.strip.press('PageUp');
  await expect(lab.ending).toBeHidden();
  await page.getByRole('button', { name: 'Continue from here' }).click();
  await page.getByRole('button', { name: /^Continue from \d/ }).click();
  await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('film');
  await expect.poll(async () => 'filmSpeed' in (await lab.read<object>('/transport'))).toBe(true);
});
