import 'fake-indexeddb/auto';
import * as fc from 'fast-check';
import { afterEach, expect, it } from 'vitest';
import { HeldWrites } from '../../../lib/browser/held-writes.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createFileStore, type FileEntry, type FileStore } from './file-store.ts';

afterEach(() => void (globalThis.heldWrites = undefined));

type Store = FileStore<FileEntry>;

const ACTIONS = ['add', 'replace', 'rename', 'remove'] as const;

const act = async (store: Store, action: (typeof ACTIONS)[number], nth: number, text: string) => {
  const all = await store.list();
  const entry = all.at(nth % all.length);
  const about = { name: text, keptAt: text.slice(-2) };
  if (!entry || action === 'add') await store.add(about, new Blob([text]));
  else if (action === 'replace') await store.replace(entry, about, new Blob([text]));
  else if (action === 'remove') await store.remove(entry.id);
  // A name that the user types for an entry without real names is no real name.
  else await store.rename(entry.id, `renamed ${entry.name}`);
};

const contentsOf = async (store: Store) =>
  Promise.all(
    (await store.list()).map(async ({ id, name }) => [name, await (await store.fileOf(id))!.text()]),
  );

it('given any work with real names, then it reads as if stored, and reaches the disk only when the user agrees', async () => {
  let runs = 0;
  const steps = fc.array(fc.tuple(fc.constantFrom(...ACTIONS), fc.nat(5)), { maxLength: 8 });
  const property = fc.property(steps, steps, async (before, after) => {
    runs += 1;
    globalThis.heldWrites = undefined;
    const [plain, disk] = ['plain', 'held'].map((name) => createFileStore<FileEntry>(`${name} ${runs}`));
    const writes = (globalThis.heldWrites = new HeldWrites(() => {}));
    const held = createFileStore<FileEntry>(`held ${runs}`);
    for (const [at, [action, nth]] of [...before, ...after].entries()) {
      if (at === before.length) writes.holdAll();
      const text = `${at < before.length ? 'sample' : 'real'} ${10 + at}`;
      for (const store of [plain, held]) await act(store, action, nth, text);
    }
    expect(await contentsOf(held)).toEqual(await contentsOf(plain));
    expect(JSON.stringify(await contentsOf(disk))).not.toContain('real');

    const listed = await held.list();
    await writes.agree();
    expect(await disk.list()).toEqual(listed);
    expect(await contentsOf(disk)).toEqual(await contentsOf(plain));
    expect(writes.held()).toBe('nothing');
  });
  await fc.assert(property, { numRuns: sampleSize(10, 200), seed: 1 });
});
