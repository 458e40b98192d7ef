import { expect } from '@playwright/test';
import { DAY } from '../../src/simulation/domain/units.ts';
import { longNames, powerLoss, sample, withOrders } from '../datacenters.ts';
import { tour } from './tour.ts';

tour('time: the past and a branch', async ({ page, lab, look }) => {
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02')), 130_000);
  await lab.show('Overview');
  await page.locator('.time-failures .time-area').waitFor();
  await look('time-live');
  await lab.strip.waitFor();
  await page.keyboard.press('Shift+F6');
  await look('time-open');
  for (const key of ['Home', 'Shift+ArrowRight', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
  await expect(lab.clock).toContainText('08:00:08');
  await look('time-past');
  await lab.find('kill HVNODE04');
  await page.getByRole('button', { name: 'Kill HVNODE04' }).click();
  await page.getByRole('textbox').fill('HVNODE04 fails, too');
  await look('time-continue');
  await page.keyboard.press('Enter');
  await expect(lab.healthyHosts).toHaveCount(2);
  await lab.setSpeed('100');
  await lab.play();
  await expect(lab.clock).toContainText(/08:0[3-9]/);
  await lab.pause();
  // Another window size would take the bar from under the pointer, which closes it.
  await page.mouse.move(0, 0);
  await look('time-branch-closed');
  await page.keyboard.press('Shift');
  await lab.strip.focus();
  await look('time-branch');
  await lab.whatIf(/^Branches/);
  await look('time-branches');
});

tour('time: a month, and an earlier version', async ({ page, lab, look }) => {
  const file = { ...withOrders(sample('reference'), powerLoss('HVNODE02', '360h')), until: '720h' };
  await lab.runFile(longNames(file), 30 * DAY);
  await lab.show('Overview');
  await page.locator('.time-failures .time-area').waitFor();
  await lab.strip.waitFor();
  await page.keyboard.press('Shift+F6');
  await look('time-month');
  await lab.strip.hover();
  await lab.strip.click();
  await lab.strip.getByText('Outage ended').waitFor();
  await lab.show('Events');
  await look('time-month-zoomed');
  await lab.runFile({ ...(await lab.read<object>('/datacenter/saved')), build: 'earlier' }, 40 * DAY);
  await page.keyboard.press('Control+,');
  await lab.statusBar.getByText(/^An earlier version/).waitFor();
  await lab.show('Overview');
  await look('time-earlier-version');
});

tour('time: from a chart, an event and Why?', async ({ page, lab, look }) => {
  await lab.runFile(withOrders(sample('reference'), powerLoss('HVNODE02', '60s')), 300_000);
  const goesTo = async (time: RegExp, name?: string) => {
    await expect(lab.clock).toContainText(time);
    if (name) await look(name);
    await page.keyboard.press('Escape');
    await expect(lab.clock).toContainText('08:05:00');
  };
  await lab.lookCloser('Events');
  await page.getByRole('region', { name: 'Recent events' }).locator('time button').first().click();
  await goesTo(/08:02:/);
  await lab.show('Hosts');
  await lab.openTab('Performance');
  await page.getByRole('slider', { name: /^Memory of virtual machines/ }).click();
  await goesTo(/08:02:/, 'time-from-chart');
  await lab.show('Outages');
  await page.locator('.why-chain time button').first().click();
  await goesTo(/08:01:00/, 'time-from-why');
});
