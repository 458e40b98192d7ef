/** A disk without room: the console names what a reload would lose, and stores all of it once there is room again. */
import { expect, test, type Page } from '@playwright/test';
import { Lab } from '../console.ts';

const ROOM = 5_000_000;

/**
 * Chromium looks at the room that is left only when a write is larger than all of it was the last time. It compresses what it
 * stores, and random bytes stay as many as they are.
 */
const writeTooMuch = (page: Page) =>
  page.evaluate(
    (bytes) =>
      new Promise<string | undefined>((resolve) => {
        const file = new Uint8Array(bytes);
        for (let at = 0; at < bytes; at += 65_536) crypto.getRandomValues(file.subarray(at, at + 65_536));
        const request = indexedDB.open('of another page');
        request.onupgradeneeded = () => request.result.createObjectStore('files').put(file, 'file');
        request.onsuccess = () => resolve(undefined);
        request.onerror = () => resolve(request.error?.name);
      }),
    ROOM,
  );

test('given a disk that gets full, when there is room again, then the notice of it goes away and a reload has everything', async ({
  page,
  context,
  baseURL,
}) => {
  const browser = await context.newCDPSession(page);
  const { origin } = new URL(baseURL!);
  const leaveRoom = (quotaSize?: number) =>
    browser.send('Storage.overrideQuotaForOrigin', { origin, quotaSize });
  await leaveRoom(ROOM);
  const lab = await Lab.open(page);
  await lab.pauseVm('VM-WEB01');

  await leaveRoom(1);
  expect(await writeTooMuch(page)).toBeDefined();
  await lab.pauseVm('VM-WEB02');
  const notice = lab.statusBar.getByText(/^There is no disk space left for this page\./);
  await expect(notice).toContainText(/Reloading the page returns the datacenter to 08:\d\d:\d\d\.$/);

  await leaveRoom();
  await expect(notice).toBeHidden();
  await lab.pause();
  const hash = await lab.hash();
  await page.reload();
  expect(await lab.hash()).toBe(hash);
  await expect(notice).toBeHidden();
});
