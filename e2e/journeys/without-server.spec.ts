/** A reload needs no server even after a short visit, and a server that is there wins. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { startProxy } from '../bad-network.ts';
import { Lab } from '../console.ts';

test('given a visit of a few seconds, when the server is stopped and then replaced, then each reload shows the right page', async ({
  browser,
}) => {
  const proxy = await startProxy(process.env.E2E_DIST ?? 'dist');
  const page = await browser.newPage({ baseURL: proxy.url });
  const cacheNames = () =>
    page.evaluate(async () => (await caches.keys()).filter((name) => name.startsWith('failover-lab ')));

  await test.step('stopped: the same datacenter is shown', async () => {
    // A browser that saves data keeps only the page, however long the visit takes.
    const lab = await Lab.open(page);
    await lab.killNode('HVNODE02');
    await expect(lab.healthyHosts).toHaveCount(3);
    // Asks what the time strip asks.
    await lab.read('/timeline');
    await expect.poll(cacheNames).toEqual([`failover-lab ${proxy.url} files`]);
    proxy.treat('dropped');
    await page.reload();
    await expect(lab.healthyHosts).toHaveCount(3);
  });

  await test.step('replaced by another program: nothing of the console stays in its way', async () => {
    const other = test.info().outputPath('other');
    mkdirSync(other);
    writeFileSync(join(other, 'index.html'), '<h1>Another program</h1>');
    await proxy.publish(other);
    proxy.treat('passed');
    await page.reload();
    await expect(page.getByRole('heading')).toHaveText('Another program');
    await expect.poll(cacheNames).toEqual([]);
    const workers = () =>
      page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length);
    await expect.poll(workers).toBe(0);
  });
  await page.close();
  proxy.close();
});
