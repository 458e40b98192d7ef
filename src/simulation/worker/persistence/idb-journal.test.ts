import { IDBDatabase as FakeDatabase, IDBFactory } from 'fake-indexeddb';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { storedForm } from '../../engine/stored/form.ts';
import type { Checkpoint, RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import { createJournal } from './idb-journal.ts';
import { MAX_CHECKPOINTS, LEASE_MS, LONG_LEASE_MS, NotTheOwner, type Stored } from './journal.ts';
import { parts } from '../testing/parts.ts';
import { twoNodes } from '../testing/two-nodes.ts';

const { world } = parts.createEngine(twoNodes);
const record: RunRecord = { version: 12, build: 'today', run: 1, scenario: twoNodes, exact: true };
const checkpoint = (now: number, entries = 2): Checkpoint => ({
  run: 1,
  entries,
  state: { ...storedForm(world), now },
});
const entry = (index: number): StoredEntry => ({
  run: 1,
  index,
  entry: { at: index, name: 'pauseVm', args: { vm: 'vm:1' } },
  key: `k${index}`,
  reply: { ok: true, value: { job: 'job:1' } },
});
const MARK = { run: 1, at: 9, entries: 2, mode: 'paused', speed: 20 } as const;

/** A browser's storage with as many workers as the test starts. */
const browser = () => {
  const factory = new IDBFactory();
  let wall = 1_000_000;
  let workers = 0;
  return {
    factory,
    wait: (ms: number) => {
      wall += ms;
    },
    journal: () => {
      workers += 1;
      return createJournal({ factory: () => factory, name: 'lab', id: `worker ${workers}`, now: () => wall });
    },
    /** What a person, a tool or a bad disk does to it. */
    damage: (change: (store: (name: string) => IDBObjectStore) => void) =>
      new Promise<void>((resolve, reject) => {
        const request = factory.open('lab');
        request.onerror = () => reject(request.error ?? new Error('it did not open'));
        request.onsuccess = () => {
          const db = request.result;
          const transaction = db.transaction([...db.objectStoreNames], 'readwrite');
          change((name) => transaction.objectStore(name));
          transaction.oncomplete = () => {
            db.close();
            resolve();
          };
        };
      }),
  };
};

const written = async () => {
  const all = browser();
  const journal = all.journal();
  await journal.claim(true);
  await journal.replace({ record, entries: [], checkpoint: null, mark: null });
  for (const index of [0, 1]) await journal.append(entry(index));
  for (let now = 1; now <= MAX_CHECKPOINTS + 2; now++) await journal.checkpoint(checkpoint(now));
  await journal.mark(MARK);
  return { ...all, first: journal, loaded: async () => (await all.journal().load()) as Stored };
};

describe('the journal in IndexedDB', () => {
  it('given calls that nobody waits for, then they run in order, and never two transactions at once', async () => {
    const { first: journal } = await written();
    const [open, counts] = [new Set<IDBTransaction>(), [] as number[]];
    // oxlint-disable-next-line typescript/unbound-method -- It is applied to its database below.
    const begin = FakeDatabase.prototype.transaction;
    const spy = vi.spyOn(FakeDatabase.prototype, 'transaction');
    onTestFinished(() => spy.mockRestore());
    spy.mockImplementation(function (this: IDBDatabase, ...args) {
      const transaction = begin.apply(this, args);
      counts.push(open.add(transaction).size);
      transaction.addEventListener('complete', () => open.delete(transaction));
      return transaction;
    });
    const [, , loaded] = await Promise.all([
      journal.mark({ ...MARK, at: 10 }),
      journal.append(entry(2)),
      journal.load(),
      journal.checkpoint(checkpoint(10, 3)),
      journal.claim(false),
      journal.release(),
    ]);
    expect(loaded).toMatchObject({ mark: { at: 10 }, entries: [0, 1, 2].map(entry) });
    expect(counts).toEqual([1, 1, 1, 1, 1, 1]);
  });

  it('given nothing, when it is read, then there is nothing', async () => {
    expect(await browser().journal().load()).toBeNull();
  });

  it('given what was written, when it is read again, then it is all there, newest checkpoint first', async () => {
    const stored = await (await written()).loaded();
    expect(stored.record).toEqual(record);
    expect(stored.entries.map(({ key }) => key)).toEqual(['k0', 'k1']);
    expect(stored.checkpoints.map(({ state }) => state.now)).toEqual([5, 4, 3]);
    expect(stored.mark).toEqual(MARK);
  });

  it('given another datacenter, when it replaces the first, then nothing of that is kept', async () => {
    const { first, loaded } = await written();
    const next = { record: { ...record, run: 2 }, entries: [], checkpoint: checkpoint(7, 0), mark: null };
    await first.replace(next);
    expect(await loaded()).toMatchObject({ record: { run: 2 }, entries: [], mark: null, checkpoints: [{}] });
  });

  it('given a database that is taken away, when something is written, then it is opened again', async () => {
    const { first, factory } = await written();
    await new Promise((resolve) => (factory.deleteDatabase('lab').onsuccess = resolve));
    await expect(first.mark(MARK)).rejects.toThrow(NotTheOwner);
    expect(await first.claim(false)).toBe(true);
    await first.replace({ record, entries: [entry(0)], checkpoint: null, mark: MARK });
    expect(await first.load()).toMatchObject({ entries: [{ index: 0 }] });
  });

  it('given a database that is deleted while a lock is held, when all is stored again, then it needs no other claim', async () => {
    const { first, factory } = await written();
    await new Promise((resolve) => (factory.deleteDatabase('lab').onsuccess = resolve));
    await expect(first.mark(MARK)).rejects.toThrow(NotTheOwner);
    await first.replace({ record, entries: [entry(0)], checkpoint: null, mark: MARK });
    expect(await first.load()).toMatchObject({ record, entries: [{ index: 0 }] });
  });

  it('given a full disk while a lock is taken, when there is room, then the worker that holds the lock can write', async () => {
    const { factory, loaded } = await written();
    let isFull = true;
    const full = () => {
      if (isFull) throw new Error('full');
      return factory;
    };
    const second = createJournal({ factory: full, name: 'lab', id: 'second', now: () => 0 });
    await expect(second.claim(true)).rejects.toThrow('full');
    await expect(second.mark(MARK)).rejects.toThrow('full');
    isFull = false;
    await second.mark({ ...MARK, at: 99 });
    expect(await loaded()).toMatchObject({ mark: { at: 99 } });
  });

  it.each([false, true])(
    'given an owner whose lock another worker has taken, when it keeps writing (after asking: %s), then it never replaces the newer work',
    async (asks) => {
      const { first, journal, loaded } = await written();
      const second = journal();
      await second.claim(true);
      await second.mark({ ...MARK, at: 99 });
      expect(asks && (await first.claim(false))).toBe(false);
      await expect(first.mark(MARK)).rejects.toThrow(NotTheOwner);
      await expect(first.mark(MARK)).rejects.toThrow(NotTheOwner);
      expect(await loaded()).toMatchObject({ mark: { at: 99 } });
    },
  );
});

it('given a database that opens only after the time limit, when a later version upgrades it, then nothing blocks that', async () => {
  const { factory, journal } = browser();
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const loading = journal().load();
  // A call begins when it is its turn.
  await Promise.resolve();
  vi.runAllTimers();
  await expect(loading).rejects.toThrow('The database failed.');
  const outcome = await new Promise((resolve) => {
    const upgrade = factory.open('lab', 99);
    upgrade.onblocked = upgrade.onsuccess = ({ type }) => resolve(type);
  });
  expect(outcome).toBe('success');
});

describe('damaged storage', () => {
  it.each([
    ['the record', (store) => store('run').delete('record'), { record, entries: [{}, {}] }],
    ['the clock', (store) => store('run').delete('mark'), { mark: null, entries: [{}, {}] }],
    ['an entry', (store) => store('entries').delete(0), { entries: [{ index: 1 }] }],
    ['a checkpoint', (store) => store('checkpoints').put('?', 5), { checkpoints: [{}, {}] }],
    ['a value', (store) => store('entries').put({ index: 1 }), { entries: [{ index: 0 }] }],
  ] as [string, Parameters<ReturnType<typeof browser>['damage']>[0], object][])(
    'given %s that is gone or is something else, when it is read, then all the rest is there',
    async (_, change, rest) => {
      const { damage, loaded } = await written();
      await damage(change);
      expect(await loaded()).toMatchObject(rest);
    },
  );

  it('given both copies of the record gone, when it is read, then it is called damaged and not empty', async () => {
    const { damage, journal } = await written();
    await damage((store) => {
      store('run').delete('record');
      store('run').delete('copy');
    });
    expect(await journal().load()).toBe('damaged');
  });
});

describe('who owns the database', () => {
  it('given an owner that is heard of, when another one asks without a lock, then it may not write', async () => {
    const { first, journal, wait } = await written();
    const second = journal();
    wait(LEASE_MS);
    expect(await second.claim(false)).toBe(false);
    await expect(second.mark(MARK)).rejects.toThrow(NotTheOwner);
    await first.mark(MARK);
  });

  it('given an owner that was seen at work, when it stalls for some seconds, then it stays the owner, but not for ever', async () => {
    const { first, journal, wait } = await written();
    const second = journal();
    await second.claim(false);
    wait(1_000);
    await first.mark(MARK);
    wait(LONG_LEASE_MS);
    expect(await second.claim(false)).toBe(false);
    wait(1);
    expect(await second.claim(false)).toBe(true);
  });

  it.each([
    ['is silent for too long', async ({ wait }) => wait(LEASE_MS + 1), false],
    ['lets go', ({ first }) => first.release(), false],
    ['is to be replaced by force', async () => {}, true],
  ] as [string, (of: Awaited<ReturnType<typeof written>>) => Promise<void>, boolean][])(
    'given an owner that %s, when another one asks, then that one writes and the first no more',
    async (_, end, force) => {
      const all = await written();
      await end(all);
      const second = all.journal();
      expect(await second.claim(force)).toBe(true);
      await second.mark({ ...MARK, at: 99 });
      await expect(all.first.mark(MARK)).rejects.toThrow(NotTheOwner);
      expect(await all.loaded()).toMatchObject({ mark: { at: 99 } });
    },
  );
});
