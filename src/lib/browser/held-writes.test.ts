import { globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { HeldWrites } from './held-writes.ts';

it('given held work, when the user agrees, then nothing is written before the consent is stored', async () => {
  const consent = Promise.withResolvers<void>();
  const writes = new HeldWrites(() => consent.promise);
  const written: string[] = [];
  writes.holdAll();
  writes.hold('work', () => written.push('work'));
  const agreed = writes.agree();
  await Promise.resolve();
  expect([written, writes.mustHold()]).toEqual([[], true]);
  consent.resolve();
  await agreed;
  expect([written, writes.mustHold()]).toEqual([['work'], false]);
});

it('given any folder that opens a database, then it also asks whether its writes must be held', () => {
  const sources = globSync('{src,mocks}/**/*.{ts,tsx}').filter((file) => !/\.test\.|testing/.test(file));
  const foldersWith = (pattern: RegExp) =>
    new Set(sources.filter((file) => pattern.test(readFileSync(file, 'utf8'))).map((file) => dirname(file)));
  const storing = foldersWith(/\bopenDB\b|indexedDB\.open|from 'idb'/);
  const asking = foldersWith(/globalThis\.(heldWrites|storageConsent)/);
  expect(storing.size).toBeGreaterThan(2);
  expect([...storing].filter((folder) => !asking.has(folder))).toEqual([]);
});
