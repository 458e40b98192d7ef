/** Opens the one file, or a file that was shared from it, as a double-click does. */
import type { BrowserContext, Page } from '@playwright/test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { FILE_NAME } from '../src/lib/one-file/format.ts';
import { Lab } from './console.ts';

export const ONE_FILE = fileURLToPath(new URL(`../dist/${FILE_NAME}`, import.meta.url));

/** `requests` and `errors` grow for as long as the context is open, and cover all of its windows. */
export type OpenedFile = { page: Page; lab: Lab; requests: string[]; errors: string[] };

/** Does not wait for the app. A request that the policy refuses appears among the errors. */
export const openFile = async (context: BrowserContext, path = ONE_FILE, hash = ''): Promise<OpenedFile> => {
  const address = pathToFileURL(path).href;
  const requests: string[] = [];
  const errors: string[] = [];
  context.on('request', (request) => {
    const url = request.url().split('#')[0];
    if (url !== address && !/^(blob|data):/.test(url)) requests.push(url);
  });
  context.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  context.on('weberror', (error) => void errors.push(String(error.error())));
  const page = await context.newPage();
  await page.goto(address + hash);
  return { page, lab: new Lab(page), requests, errors };
};

/** Runs the clock quickly until `done` resolves. A script cannot call the API of a local file. */
export const playUntil = async (lab: Lab, done: () => Promise<unknown>): Promise<void> => {
  await lab.setSpeed('100');
  if (await lab.page.getByRole('button', { name: 'Play', exact: true }).isVisible()) await lab.play();
  await done();
  await lab.pause();
};
