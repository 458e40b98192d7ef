/** Simulated time, several windows, and what a reload keeps. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

/** With its date: at the highest speed a day passes in a second. */
const momentOf = async ({ clock }: Lab) =>
  Date.parse(`${await clock.locator('time').getAttribute('datetime')}Z`);

/** The text of the virtual machines. Their load comes after the rows. */
const rowsOf = async (lab: Lab) => {
  await expect(lab.row('Virtual Machines', 'VM-EX01')).toContainText(/\d\s%/);
  return lab.grid('Virtual Machines').locator('[role=row][aria-selected]').allInnerTexts();
};

test('given a failover, when the clock is stepped, paused, sped up and started over, then it does so and says so @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await test.step('it stands at the next event after each step', async () => {
    await lab.pause();
    const at = await lab.seconds();
    await lab.step();
    await expect(page.getByRole('status').getByText('No event is due')).toBeVisible();
    expect(await lab.seconds()).toBe(at);
    await lab.killNode('HVNODE02');
    await lab.lookCloser('Events');
    const events = page.getByRole('region', { name: 'Recent events' }).getByRole('listitem');
    await expect(events.first()).toContainText('went down');
    await lab.step();
    await expect(page.getByText('HVNODE02 missed a heartbeat').first()).toBeVisible();
    await expect(events.first()).toContainText('missed a heartbeat');
    await lab.step();
    await expect(page.getByText(/HVNODE02 missed 5 heartbeats in a row/).first()).toBeVisible();
  });

  await test.step('nothing changes while it is paused', async () => {
    const [hash, at] = [await lab.hash(), await lab.seconds()];
    // Long enough for ten frames, had there been any: what is awaited is the browser's own drawing.
    await page.evaluate(async () => {
      for (let i = 0; i < 60; i += 1) await new Promise(requestAnimationFrame);
    });
    expect(await lab.seconds()).toBe(at);
    expect(await lab.hash()).toBe(hash);
    await lab.play();
    await expect.poll(() => lab.seconds()).toBeGreaterThan(at);
  });

  await test.step('it goes as fast as was chosen', async () => {
    await lab.setSpeed('5');
    await expect(lab.clock).toHaveAttribute('title', /^\d{4}-\d\d-\d\d, actual speed 5×$/);
    const before = await momentOf(lab);
    await lab.setSpeed('max');
    await expect.poll(() => momentOf(lab)).toBeGreaterThan(before + 3_600_000);
  });

  await test.step('it is at its first second after Start over', async () => {
    await lab.setSpeed('1');
    await expect(lab.healthyHosts).toHaveCount(3);
    await page.getByRole('menuitem', { name: 'File' }).click();
    await page.getByRole('menuitem', { name: 'Start over…' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Start over' }).click();
    await expect(lab.healthyHosts).toHaveCount(4);
    await expect(page.getByText('A simulated Hyper-V cluster. Break it.')).toBeVisible();
    expect(await lab.seconds()).toBeLessThan(8 * 3_600 + 60);
  });
});

test('given a failover under way, when windows are opened, reloaded and closed, then each shows the same datacenter', async ({
  page,
  context,
}) => {
  const lab = await Lab.open(page);
  await test.step('a second window shows what the first one does', async () => {
    const second = await Lab.another(context, '#/virtual-machines');
    await second.pause();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
    const at = await second.seconds();
    await lab.killNode('HVNODE02');
    await second.advance(15_000);
    for (const one of [lab, second]) {
      await expect.poll(() => one.seconds()).toBe(at + 15);
      await expect(one.healthyHosts).toHaveCount(3);
    }
    await expect(
      page
        .getByRole('main')
        .getByText(/are restarting on /)
        .first(),
    ).toBeVisible();
    expect(await second.hash()).toBe(await lab.hash());
    await lab.show('Virtual Machines');
    await expect.poll(() => rowsOf(second)).toEqual(await rowsOf(lab));
    await second.page.close();
  });

  await test.step('after a reload everything is as it was and continues', async () => {
    await lab.select('Virtual Machines', 'VM-SQL01');
    await expect(lab.details).toContainText('VM-SQL01');
    const [hash, at, shown] = [await lab.hash(), await lab.seconds(), await rowsOf(lab)];
    await page.reload();
    await lab.clock.waitFor();
    await expect(lab.details).toContainText('VM-SQL01');
    expect(await lab.seconds()).toBe(at);
    await expect.poll(() => rowsOf(lab)).toEqual(shown);
    expect(await lab.hash()).toBe(hash);
    await lab.setSpeed('100');
    await lab.play();
    await expect(lab.statusBar.getByText('16 of 16 virtual machines available')).toBeVisible();
  });

  await test.step('after the last window was closed, a new one is where that was', async () => {
    await lab.pause();
    const [hash, at] = [await lab.hash(), await lab.seconds()];
    await page.close();
    const again = await Lab.another(context);
    expect(await again.hash()).toBe(hash);
    expect(await again.seconds()).toBe(at);
    await expect(again.healthyHosts).toHaveCount(3);
  });
});
