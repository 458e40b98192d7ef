/** Times tables from their drop to the shown result or refusal, in the built app: node bench/tables.ts */
import type { Page } from '@playwright/test';
import { SAMPLE_TABLE } from '../src/plan/assessment/worker/sample.ts';
import { TABLE_LIMITS } from '../src/lib/tables/sheet.ts';
import { workbookOf } from '../src/lib/tables/testing/written.ts';
import { withPage } from './chromium.ts';
import { labOn, withBuiltApp } from './history.ts';

const [HEADINGS, ...SERVERS] = SAMPLE_TABLE.trim().split('\n');
const linesOf = (length: number) => [
  HEADINGS,
  ...Array.from({ length }, (_, i) => `${i}-${SERVERS[i % 20]}`),
];
const csv = (rows: number) => Buffer.from(linesOf(rows).join('\n'));
const xlsx = (rows: number) =>
  workbookOf({ Servers: linesOf(rows).map((line) => line.split(',').map((cell) => Number(cell) || cell)) });

const TABLES: Record<string, Uint8Array> = {
  'CSV, 2,500 rows': csv(2_500),
  'CSV, 25,000 rows': csv(25_000),
  'workbook, 2,500 rows': xlsx(2_500),
  'workbook, 25,000 rows': xlsx(25_000),
  'too large': new Uint8Array(TABLE_LIMITS.bytes + 1),
  'too large when unpacked': workbookOf({ A: ' '.repeat(2 * TABLE_LIMITS.unpackedBytes) }),
  'CSV with too many rows': csv(150_000),
  'workbook with too many rows': xlsx(TABLE_LIMITS.rows),
};

/** `stallMs`: the longest time between two frames. */
const timed = async (page: Page, name: string, bytes: Uint8Array) => {
  await page.evaluate(() =>
    document.body.append(Object.assign(document.createElement('input'), { type: 'file', id: 'table' })),
  );
  await page.setInputFiles('#table', { name, mimeType: 'text/plain', buffer: Buffer.from(bytes) });
  return page.evaluate(async (title) => {
    const input = document.querySelector<HTMLInputElement>('#table')!;
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(input.files![0]);
    input.remove();
    const start = performance.now();
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, dataTransfer }));
    let [last, stallMs] = [start, 0];
    for (let framesShown = 0; framesShown < 2;) {
      await new Promise(requestAnimationFrame);
      stallMs = Math.max(stallMs, performance.now() - last);
      last = performance.now();
      if (document.querySelector('.assessment[aria-busy=false]')?.textContent.startsWith(title))
        framesShown += 1;
    }
    return {
      ms: last - start,
      stallMs,
      shown: document.querySelector('.assessment :is([role=alert], h3)')!.textContent,
    };
  }, name);
};

await withBuiltApp((browser, url) =>
  withPage(browser, async (page) => {
    const lab = await labOn(page, url);
    await lab.show('Assessment');
    await page.getByText('Drop a CSV file').waitFor();
    for (const [name, bytes] of Object.entries(TABLES)) {
      const runs = [];
      for (const run of [1, 2, 3]) runs.push(await timed(page, `${run} ${name}`, bytes));
      const { ms, stallMs, shown } = runs.sort((a, b) => a.ms - b.ms)[1];
      console.log(`${name}: ${ms.toFixed(0)} ms, longest frame ${stallMs.toFixed(0)} ms. ${shown}`);
    }
  }),
);
