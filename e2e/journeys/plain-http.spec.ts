/** Over plain http a browser has no Web Locks: the windows must agree on one that writes all the same. */
import { expect, test } from '@playwright/test';
import { Lab } from '../console.ts';

test.use({
  baseURL: ({ baseURL }, provide) => provide(baseURL!.replace('127.0.0.1', 'lab.test')),
});

test.beforeEach(({ context }) =>
  context.addInitScript(() => Reflect.deleteProperty(globalThis, 'SharedWorker')),
);

const expectPaused = async (lab: Lab, vm: string) => {
  await lab.show('Virtual Machines');
  await expect.poll(() => lab.cell('Virtual Machines', vm, 'Status')).toBe('Paused');
};

const readOnly = (lab: Lab) => lab.statusBar.getByText(/^Read-only: Another tab is running this datacenter/);

test('given two windows without a shared worker, when the first one is closed, then the second one stops being read-only and has everything', async ({
  page,
  context,
}) => {
  const first = await Lab.open(page);
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  await first.pauseVm('VM-WEB01');

  const second = await Lab.another(context);
  await expect(readOnly(second)).toBeVisible();
  await expectPaused(second, 'VM-WEB01');
  await first.pauseVm('VM-WEB02');
  await expect(readOnly(first)).toBeHidden();

  await page.close();
  await expect(readOnly(second)).toBeHidden();
  await expectPaused(second, 'VM-WEB02');
  await second.pauseVm('VM-SQL01');

  await second.page.reload();
  for (const vm of ['VM-WEB01', 'VM-WEB02', 'VM-SQL01']) await expectPaused(second, vm);
  await expect(readOnly(second)).toBeHidden();
  await second.pauseVm('VM-FS01');
});
