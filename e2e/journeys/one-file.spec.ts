/** The main journey in the one file. `npm run e2e -- -c e2e/one-file` tries its other features. */
import { expect, test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { ONE_FILE, openFile, playUntil } from '../one-file.ts';

test('given the one file, when a machine is migrated and its node killed, then all of it works without a request', async ({
  context,
}) => {
  const { page, lab, requests, errors } = await openFile(context, ONE_FILE, '#/virtual-machines');
  const host = () => lab.cell('Virtual Machines', 'VM-DC02', 'Host');

  await test.step('the machine boots on another node, and a reload keeps that', async () => {
    await lab.quickMigrate('VM-DC02', 'HVNODE03');
    await playUntil(lab, () =>
      expect(lab.row('Virtual Machines', 'VM-DC02')).toContainText(/Running.*HVNODE03/),
    );
    await lab.killNode('HVNODE03');
    await playUntil(lab, () => expect(lab.details).toContainText('Cold boot, memory lost'));
    await page.reload();
    await expect.poll(host).toMatch(/^HVNODE0[124]$/);
  });

  await test.step('Help writes the same file again', async () => {
    await lab.choose('Help', /^Download as one file/);
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Download failover-lab.html' }).click();
    expect(readFileSync(await (await saved).path()).equals(readFileSync(ONE_FILE))).toBe(true);
  });

  await test.step('the manual finds a rule', async () => {
    const opened = context.waitForEvent('page');
    await lab.choose('Help', /^Manual/);
    const manual = await opened;
    await manual.getByRole('searchbox').fill('R-104');
    await manual.keyboard.press('Enter');
    await expect(manual.locator('.manual-place')).toContainText('R-104');
  });

  expect([...requests, ...errors]).toEqual([]);
});
