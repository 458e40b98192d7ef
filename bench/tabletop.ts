/** Times a tabletop exercise in the built app: from Continue to the next picture, after the room has talked. */
import { expect, type Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { chooseAnswer, nextScene } from '../e2e/tabletop.ts';
import { launchChromium, withPage, withServer } from './chromium.ts';

const SAMPLE = 'stories/the-backups-are-gone/cloud.json';
const TALK_MS = Number(process.argv[2] ?? 10_000);

type Sample = { vms: { app: string; replica?: unknown }[] };

/** The wholesaler with further small machines. */
const sampleWith = (count: number): object => {
  const sample = JSON.parse(readFileSync(`public/${SAMPLE}`, 'utf8')) as Sample;
  const plain = sample.vms.filter(({ app, replica }) => !replica && app !== 'domain-controller');
  const more = Array.from({ length: count - sample.vms.length }, (_, i) => ({
    ...plain[i % plain.length],
    name: `MORE${i}`,
    ramMB: 1_024,
    diskMB: 5_000,
  }));
  return { ...sample, vms: [...sample.vms, ...more] };
};

/** Runs in the page. The picture is on the screen with the frame after the change. */
const timeContinue = (stage: HTMLElement) =>
  new Promise<number>((resolve) => {
    const scene = stage.dataset.scene;
    const start = performance.now();
    const look = () =>
      stage.dataset.scene === scene
        ? requestAnimationFrame(look)
        : setTimeout(() => resolve(performance.now() - start));
    stage.dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown', bubbles: true }));
    requestAnimationFrame(look);
  });

const timesIn = async (page: Page, url: string, count: number): Promise<string[]> => {
  await page.context().route(`**/${SAMPLE}`, (route) => route.fulfill({ json: sampleWith(count) }));
  await page.goto(`${url}#/overview?story=tabletop`);
  await expect(page.getByRole('dialog')).toContainText('Participants');
  await page.keyboard.press('PageDown');
  const times = [];
  for (let scene = await nextScene(page); scene !== 'result'; scene = await nextScene(page)) {
    await page.waitForTimeout(TALK_MS);
    await chooseAnswer(page, 2);
    times.push(`${scene} ${Math.round(await page.locator('.tabletop').evaluate(timeContinue))} ms`);
  }
  return times;
};

const browser = (await launchChromium())!;
await withServer('dist', async (url) => {
  for (const count of [14, 150])
    console.log(
      `${count} machines: ${(await withPage(browser, (page) => timesIn(page, url, count))).join(', ')}`,
    );
});
await browser.close();
