/** What a person waits for in the built app: an answer of the API. */
import type { Browser, Page } from '@playwright/test';
import { Lab } from '../e2e/console.ts';
import { withPage } from './chromium.ts';
import { benchFile, type Size } from './datacenter.ts';

const GRID = '#/virtual-machines';

// ---------------------------------------------------------------------------------------------------- the API

export const openGrid = async (page: Page, url: string): Promise<void> => {
  await page.goto(url + GRID);
  await page.getByRole('gridcell').first().waitFor();
  // The service worker controls the page a moment before it answers for the API.
  await new Lab(page).read('/datacenter');
};

/** A command and its answer, as a client sees it, one after the other; the 95th percentile in ms. */
export const measureRoundTrip = (browser: Browser, url: string, commands: number): Promise<number> =>
  withPage(browser, async (page) => {
    await openGrid(page, url);
    const times = await page.evaluate(async (count) => {
      const took: number[] = [];
      for (let i = 0; i < count; i += 1) {
        const began = performance.now();
        const order = i % 2 === 0 ? 'pause' : 'resume';
        const answer = await fetch(`api/v1/virtual-machines/vm:1/${order}`, {
          method: 'POST',
          headers: { 'Content-Type': 'application/json' },
          body: '{}',
        });
        if (answer.status !== 202) throw new Error(`${answer.status} ${await answer.text()}`);
        await answer.json();
        took.push(performance.now() - began);
      }
      return took;
    }, commands);
    return times.sort((a, b) => a - b)[Math.floor(times.length * 0.95)];
  });

export const openDatacenter = async (page: Page, size: Size): Promise<void> => {
  await page.evaluate(async (scenario) => {
    const put = async (path: string, body: unknown) => {
      const answer = await fetch(`api/v1/${path}`, {
        method: 'PUT',
        headers: { 'Content-Type': 'application/json', 'If-Match': '*' },
        body: JSON.stringify(body),
      });
      if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
    };
    await put('datacenter', { scenario });
    await put('transport', { kind: 'speed', speed: 20 });
    await put('transport', { kind: 'play' });
  }, benchFile(size));
};
