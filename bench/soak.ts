/**
 * Runs at full speed with random faults and the strip open, and prints the memory of page and worker after a garbage
 * collection, and what is stored: node bench/soak.ts [MINUTES] [FILE]
 */
import type { Browser } from '@playwright/test';
import { DAY, MINUTE } from '../src/simulation/domain/units.ts';
import type { Answer } from '../src/simulation/protocol/queries.ts';
import { withPage } from './chromium.ts';
import { datacenterFile, labOn, put, timesText, withBuiltApp } from './history.ts';

const minutes = Number(process.argv[2] ?? 10);
const SAMPLES = 10;

/** About eight faults a day, so that the engine's own lists reach their limits within the run. */
const file = {
  ...datacenterFile(process.argv[3]),
  until: '8760h',
  randomFaults: [
    { fault: 'nodePowerLoss', perYear: 60, repair: '1h', spread: 0.5 },
    { fault: 'blueScreen', perYear: 120 },
    { fault: 'vmWorkerCrash', perYear: 6 },
  ],
};

/** Returns a function that measures a heap. Playwright has no sessions for shared workers, so the browser's relays. */
const heapOf = async (browser: Browser, type: 'page' | 'shared_worker') => {
  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send('Target.getTargets');
  const { targetId } = targetInfos.find((target) => target.type === type && target.url.includes('/bench/'))!;
  const { sessionId } = await session.send('Target.attachToTarget', { targetId, flatten: false });
  const ask = (method: string) =>
    new Promise<{ usedSize: number; backingStorageSize?: number; embedderHeapUsedSize?: number }>(
      (resolve) => {
        session.once('Target.receivedMessageFromTarget', ({ message }) =>
          resolve(JSON.parse(message).result),
        );
        void session.send('Target.sendMessageToTarget', {
          sessionId,
          message: JSON.stringify({ id: 1, method }),
        });
      },
    );
  return async () => {
    await ask('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize = 0, embedderHeapUsedSize = 0 } = await ask('Runtime.getHeapUsage');
    return usedSize + backingStorageSize + embedderHeapUsedSize;
  };
};

/** Runs in the page. The size of each store as JSON, and what the browser reports, which compresses and deletes late. */
const storedBytes = async (): Promise<number[]> => {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
  const db = await result(indexedDB.open('failover-lab /bench/'));
  const sizes: number[] = [];
  for (const name of ['run', 'checkpoints', 'entries']) {
    const values: unknown[] = await result(db.transaction(name).objectStore(name).getAll());
    sizes.push(
      values.reduce<number>(
        (sum, one) => sum + (typeof one === 'string' ? one : JSON.stringify(one)).length,
        0,
      ),
    );
  }
  db.close();
  return [...sizes, (await navigator.storage.estimate()).usage ?? 0];
};

/** Runs in the page. The random faults of a file end after a year, so those after it come through the API. */
const faultsAfterAYear = (hosts: number): void => {
  const now = () => Date.parse(document.querySelector<HTMLTimeElement>('[role=timer] time')!.dateTime);
  const from = now() + 365 * 86_400_000;
  setInterval(() => {
    if (now() < from) return;
    const body = JSON.stringify({
      kind: 'blueScreen',
      host: `host:${1 + Math.floor(Math.random() * hosts)}`,
    });
    void fetch('./api/v1/faults', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body,
    }).then((response) => response.text());
  }, 160);
};

const print = (cells: (string | number)[]) =>
  console.log(cells.map((cell) => String(cell).padStart(12)).join(''));

await withBuiltApp((browser, url) =>
  withPage(browser, async (page) => {
    const lab = await labOn(page, url);
    await lab.runFile(file, MINUTE);
    const heaps = [await heapOf(browser, 'page'), await heapOf(browser, 'shared_worker')];
    const branch = async () => (await lab.read<{ items: Answer<'branches'> }>('/branches')).items[0];
    await page.evaluate(faultsAfterAYear, file.hosts.length);
    await lab.setSpeed('max');
    await lab.play();
    await lab.strip.hover();
    print([
      'minute',
      'days',
      'actions',
      'page MB',
      'worker MB',
      'snapshots',
      'checkpoints',
      'journal',
      'reported',
    ]);
    const began = performance.now();
    for (let sample = 1; sample <= SAMPLES; sample += 1) {
      const minute = (minutes * sample) / SAMPLES;
      await page.waitForTimeout(Math.max(0, began + minute * MINUTE - performance.now()));
      const { end, actions } = await branch();
      const bytes = [await heaps[0](), await heaps[1](), ...(await page.evaluate(storedBytes))];
      print([minute, Math.round(end / DAY), actions, ...bytes.map((one) => (one / 1e6).toFixed(1))]);
    }
    const { end } = await branch();
    const times: number[] = [];
    for (let jump = 1; jump <= 20; jump += 1) {
      const before = performance.now();
      await put(page, '/view', { asOf: Math.floor(end * ((jump * 0.618) % 1)) });
      times.push(performance.now() - before);
    }
    console.log(`20 jumps in this history: ${timesText(times)}`);
  }),
);
