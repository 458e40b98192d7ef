/**
 * Adds a sample to `released/`, whose README has the commands. A file is copied into the folder of its format. Without
 * one, the build in `dist` stores a datacenter or a whole profile in Chromium.
 */
import { chromium, type Page } from '@playwright/test';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { WORLD_VERSION } from '../src/simulation/engine/kernel/world.ts';
import { parseDuration } from '../src/simulation/scenario/schema/duration.ts';
import { folderOfFormat, RELEASED } from '../src/testing/released.ts';
import { toJson } from '../src/simulation/worker/testing/stored-database.ts';
import { FORCED_QUORUM, storeDatacenter } from './compatibility/storing/datacenter.ts';
import { storeProfile } from './compatibility/storing/profile.ts';
import { readOptions, serve } from './serve.mjs';
import { findChromium } from './toolchain.mjs';

/** Throws if the sample exists: what a version once stored is never written again. */
const keep = (folder: string, name: string, text: string): void => {
  mkdirSync(new URL(folder, RELEASED), { recursive: true });
  writeFileSync(new URL(`${folder}/${name}.gz`, RELEASED), gzipSync(text, { level: 9 }), { flag: 'wx' });
  console.log(`released/${folder}/${name}.gz`);
};

const inBrowser = async (store: (page: Page) => Promise<object>): Promise<string> => {
  const { server, port } = await serve({ ...readOptions([]), port: 0 });
  const browser = await chromium.launch({
    executablePath: findChromium(),
    args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking'],
  });
  try {
    const permissions = ['clipboard-read', 'clipboard-write'];
    return toJson(await store(await browser.newPage({ baseURL: `http://127.0.0.1:${port}/`, permissions })));
  } finally {
    await browser.close();
    server.close();
  }
};

const { values, positionals } = parseArgs({
  options: { scenario: { type: 'string' }, until: { type: 'string' }, profile: { type: 'boolean' } },
  allowPositionals: true,
});

const datacenterToStore = (): typeof FORCED_QUORUM => {
  if (values.scenario === undefined) return FORCED_QUORUM;
  const until = parseDuration(values.until ?? '');
  if (!until) throw new Error('Say when the scenario is stored, for example with --until 90s.');
  return { name: values.scenario, path: `scenarios/${values.scenario}/case.json`, until };
};

if (positionals.length > 0) {
  for (const path of positionals) {
    const text = readFileSync(path, 'utf8');
    keep(folderOfFormat((JSON.parse(text) as { format: string }).format), basename(path), text);
  }
} else if (values.profile) {
  keep(`profile-${WORLD_VERSION}`, 'profile.json', await inBrowser(storeProfile));
} else {
  const datacenter = datacenterToStore();
  const text = await inBrowser((page) => storeDatacenter(page, datacenter));
  keep(`world-${WORLD_VERSION}`, `${datacenter.name}.json`, text);
}
