/** Shared HTML files as their senders and recipients handle them, and a learning platform for SCORM packages. */
import { expect, test, type Browser, type BrowserContext, type Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { strFromU8, unzipSync } from 'fflate';
import { contentOfPage } from '../src/app/sharing/testing/pages.ts';
import { readBlob } from '../src/simulation/replay/files/file-bytes.ts';
import { readShared } from '../src/simulation/replay/files/shared-file.ts';
import type { Lab } from './console.ts';
import { openFile, type OpenedFile } from './one-file.ts';

let downloads = 0;

/** Returns the path of the file that an action saves. It keeps its extension, by which a browser knows a page. */
export const downloaded = async (page: Page, act: () => Promise<unknown>): Promise<string> => {
  const [download] = await Promise.all([page.waitForEvent('download'), act()]);
  const path = test.info().outputPath(String((downloads += 1)), download.suggestedFilename());
  await download.saveAs(path);
  return path;
};

export const shareDatacenter = async (lab: Lab): Promise<string> => {
  await lab.choose('File', /^Share/);
  return downloaded(lab.page, () => lab.page.getByRole('button', { name: /^Save with/ }).click());
};

/** Returns the datacenter, story, drill or agenda in an HTML file. */
export const sharedIn = async (path: string): Promise<object> => {
  const shared = await readShared(contentOfPage(await readFile(path, 'utf8')));
  const read = shared.ok ? await readBlob(shared.file) : shared;
  if (!read.ok) throw new Error(JSON.stringify(read));
  return read.file as object;
};

/** Opens a file in an empty profile for the time of `act`, and expects no request and no error. */
export const asRecipient = async <T>(
  browser: Browser,
  path: string,
  act: (file: OpenedFile) => Promise<T>,
) => {
  const context = await browser.newContext();
  const opened = await openFile(context, path);
  const result = await act(opened);
  expect([...opened.requests, ...opened.errors]).toEqual([]);
  await context.close();
  return result;
};

/** What a platform keeps about one learner. */
export type LearnerRecord = {
  core: { student_id: string; entry?: string; lesson_status?: string; score?: { raw: string } };
  suspend_data?: string;
};

const PLATFORM = createRequire(import.meta.url).resolve('scorm-again/scorm12/min');

/**
 * Launches a package under scorm-again, in a frame or in a window of its own. `finish` ends the session, and returns
 * what the platform keeps.
 */
export const launch = async (
  context: BrowserContext,
  zip: string,
  record: LearnerRecord,
  place: 'frame' | 'window',
) => {
  const files = unzipSync(await readFile(zip));
  const start = /<resource [^>]*href="([^"]+)"/.exec(strFromU8(files['imsmanifest.xml']))![1];
  await context.route('**/platform/**', (route) => {
    const body = files[route.request().url().split('/').at(-1)!] ?? '<!doctype html><body>';
    return route.fulfill({ contentType: 'text/html', body: Buffer.from(body) });
  });
  const platform = await context.newPage();
  // Outside the folder of the served app, whose service worker would answer.
  await platform.goto('/platform/');
  await platform.addScriptTag({ path: PLATFORM });
  const opened = place === 'window' ? platform.waitForEvent('popup') : platform;
  await platform.evaluate(`{
    window.API = new Scorm12API({ logLevel: 5 });
    API.loadFromJSON(${JSON.stringify({ cmi: record })});
    document.body.innerHTML = '<iframe name="frame" width="1280" height="720"></iframe>';
    window.course = open('${start}', '${place}');
  }`);
  const page = await opened;
  const finish = async (): Promise<LearnerRecord> => {
    await platform.evaluate(`course.location = 'about:blank'`);
    await platform.waitForFunction('API.isTerminated()', null, { polling: 100 });
    const { core, suspend_data } = await platform.evaluate<Required<LearnerRecord>>(
      'API.renderCMIToJSONObject().cmi',
    );
    await Promise.all([page.close(), platform.close()]);
    return { core: { ...record.core, lesson_status: core.lesson_status, score: core.score }, suspend_data };
  };
  return { page, finish };
};
