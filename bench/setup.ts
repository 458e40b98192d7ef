/** Times a paste of machines into Setup, from the key to the checked table, in the built app: node bench/setup.ts */
import type { Page } from '@playwright/test';
import { newDatacenter, toSetup } from '../e2e/new-datacenter.ts';
import { withPage } from './chromium.ts';
import { labOn, withBuiltApp } from './history.ts';

const ROLES = ['APP', 'SQL', 'WEB', 'FILE', 'RDS'];

const tableOf = (rows: number): string =>
  [
    'Name\tRAM (GB)\tDisk (GB)',
    ...Array.from({ length: rows }, (_, i) => `${ROLES[i % 5]}${i}\t${2 + (i % 4)},5\t${60 + (i % 90)}`),
  ].join('\n');

/** `shownMs`: until the rows are drawn. `checkedMs`: until the file is checked too, and the page is idle. */
const timed = (page: Page, text: string) =>
  page.evaluate(async (pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', pasted);
    const start = performance.now();
    document.activeElement!.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    );
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    const shownMs = performance.now() - start;
    while (document.querySelector('.setup-section[aria-busy=true]')) await new Promise(requestAnimationFrame);
    return {
      shownMs,
      checkedMs: performance.now() - start,
      note: document.querySelector('.setup-status')!.textContent,
    };
  }, text);

await withBuiltApp((browser, url) =>
  withPage(browser, async (page) => {
    const lab = await labOn(page, url);
    await lab.pause();
    const setup = await toSetup(await newDatacenter(lab, { hosts: 32 }));
    await setup.getByRole('tab', { name: /^Machines/ }).click();
    const session = await page.context().newCDPSession(page);
    await session.send('Performance.enable');
    // Unlike the wait, the processor time of the page does not depend on what else the computer does.
    const threadMs = async () =>
      1_000 *
      (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime')!.value;
    for (const rows of [400, 4_000]) {
      const runs = [];
      for (let run = 0; run < 3; run += 1) {
        await setup.locator('.draft-preview[aria-busy=false]').waitFor();
        const before = await threadMs();
        runs.push({ ...(await timed(page, tableOf(rows))), cpuMs: (await threadMs()) - before });
        await page.keyboard.press('Control+z');
      }
      const { shownMs, checkedMs, cpuMs, note } = runs.sort((a, b) => a.checkedMs - b.checkedMs)[1];
      console.log(
        `${rows} rows: shown after ${shownMs.toFixed(0)} ms, checked after ${checkedMs.toFixed(0)} ms, with ${cpuMs.toFixed(0)} ms of processor time. ${note}`,
      );
    }
  }),
);
