import { describe, expect, it } from 'vitest';
import { windowLockOf } from '../../protocol/messages.ts';
import { createHandClock, settled, type HandClock } from '../testing/hand-clock.ts';
import { createLab, createRunningLab } from '../testing/lab.ts';
import { createLocks } from '../testing/locks.ts';
import { createMemoryDisk } from '../testing/memory-journal.ts';
import { twoNodes } from '../testing/two-nodes.ts';

const SQL01 = 'vm:1';
const WEB01 = 'vm:2';

describe('one writer', () => {
  it('given another version that holds the journal, when this one starts, then it only reads, until the other is gone', async () => {
    const locks = createLocks();
    const disk = createMemoryDisk();
    const first = await createRunningLab({ disk, locks });
    await first.console.order('pauseVm', { vm: SQL01 });
    const clock = createHandClock();
    const second = await createLab({ disk, locks, clock });
    const console = second.window();
    expect(console.got).toEqual([]);
    clock.turn(2_000);
    await settled();
    expect(console.last('welcome')).toMatchObject({
      stored: true,
      readOnly: expect.stringMatching(/Another tab/),
    });
    clock.turn(200);
    expect(console.frames()[0]).toMatchObject({ full: true, transport: { mode: 'paused' } });
    const written = disk.log.length;
    expect(await console.order('pauseVm', { vm: WEB01 })).toMatchObject({ ok: false, error: 'read-only' });
    expect(await console.transport({ kind: 'play' })).toMatchObject({ ok: false, error: 'read-only' });
    expect(await console.startAgain()).toMatchObject({ ok: false, error: 'read-only' });
    expect(disk.log).toHaveLength(written);

    locks.release('writer');
    await settled();
    await settled();
    expect(console.last('welcome')).toMatchObject({ readOnly: null });
    expect(await console.order('pauseVm', { vm: WEB01 })).toMatchObject({ ok: true });
  });

  it('given a window that holds a lock, when it is closed without a word, then simulated time stops', async () => {
    const locks = createLocks();
    void locks.request('window 1', {}, () => new Promise<void>(() => {}));
    await settled();
    const { host: _, console, clock, window } = await createRunningLab({ locks });
    const second = window('window 1');
    console.say({ type: 'bye' });
    clock.turn(1_000);
    const { at } = await second.hash();
    locks.release('window 1');
    await settled();
    clock.turn(30_000);
    const third = window();
    clock.turn(16);
    expect((await third.hash()).at - at).toBeLessThan(100);
  });
});

describe('a writer that the browser has suspended with its page', () => {
  /** Two versions, each with one window. Only the clock of the second one is turned. */
  const versions = async (reportsTheft = true) => {
    const [locks, disk] = [createLocks({ reportsTheft }), createMemoryDisk()];
    const start = async (version: string) => {
      const lab = await createLab({ disk, locks });
      void locks.request(windowLockOf('/', version), {}, () => new Promise<void>(() => {}));
      return { ...lab, console: lab.window(windowLockOf('/', version)) };
    };
    const first = await start('old');
    await first.console.open(twoNodes);
    await first.console.order('pauseVm', { vm: SQL01 });
    const second = await start('new');
    const turn = async (ms: number) => {
      second.clock.turn(ms);
      await settled();
      await settled();
    };
    return { locks, disk, first, second: second.console, turn };
  };

  it('given no other open window, when the next version starts, then it takes over without ever being read-only', async () => {
    const { locks, second, turn } = await versions();
    locks.release(windowLockOf('/', 'old'));
    await settled();
    // The suspended worker was waiting for the lock of its window, and keeps it.
    void locks.request(windowLockOf('/', 'old'), { mode: 'shared' }, () => new Promise<void>(() => {}));
    await turn(2_000);
    expect(second.got).not.toContainEqual(expect.objectContaining({ readOnly: expect.any(String) }));
    expect(await second.order('resumeVm', { vm: SQL01 })).toMatchObject({ ok: true });
  });

  it.each([
    ['another copy of the app', '/other/', null],
    ['this copy', '/', expect.stringMatching(/Another tab/)],
  ])(
    'given an open window of %s, when the next version starts, then only one of this copy keeps it from taking over',
    async (_, place, readOnly: unknown) => {
      const { locks, second, turn } = await versions();
      locks.release(windowLockOf('/', 'old'));
      void locks.request(windowLockOf(place, 'id'), {}, () => new Promise<void>(() => {}));
      await turn(2_000);
      expect(second.last('welcome')).toMatchObject({ readOnly });
    },
  );

  it('given a window that is still open, when the next version starts, then it only reads until that page is left', async () => {
    const { locks, second, turn } = await versions();
    for (let round = 0; round < 3; round += 1) await turn(2_000);
    expect(second.last('welcome')).toMatchObject({ readOnly: expect.stringMatching(/Another tab/) });
    locks.release(windowLockOf('/', 'old'));
    await turn(2_000);
    await turn(2_000);
    expect(second.last('welcome')).toMatchObject({ readOnly: null });
  });

  it.each([true, false])(
    'given newer work of the next version, when the old one wakes (notified of its loss: %s), then it stores nothing until it has read that work',
    async (isNotified) => {
      const { locks, disk, first, second, turn } = await versions(isNotified);
      locks.release(windowLockOf('/', 'old'));
      await settled();
      await turn(2_000);
      await second.order('pauseVm', { vm: WEB01 });
      void locks.request(windowLockOf('/', 'back'), {}, () => new Promise<void>(() => {}));
      const back = first.window(windowLockOf('/', 'back'));
      await settled();
      await settled();
      first.clock.turn(1_000);
      expect(await back.order('resumeVm', { vm: SQL01 })).toMatchObject({ ok: false, error: 'read-only' });

      // The next version ends: with the request that stole the lock, and with the one that was waiting.
      locks.release('writer');
      locks.release('writer');
      await settled();
      await settled();
      expect(await back.order('resumeVm', { vm: WEB01 })).toMatchObject({ ok: true });
      expect(disk.stored().entries.map(({ entry }) => entry.name)).toEqual([
        'pauseVm',
        'pauseVm',
        'resumeVm',
      ]);
    },
  );
});

describe('one writer without locks, as on plain http', () => {
  /** Two workers on one disk: each has its own timers, and both have the wall's time. */
  const rivals = async () => {
    let wall = 0;
    const disk = createMemoryDisk(() => wall);
    const clocks = [createHandClock(), createHandClock()] as const;
    const turn = async (ms: number, turned: readonly HandClock[] = clocks) => {
      for (let left = ms; left > 0; left -= 500) {
        wall += 500;
        for (const clock of turned) clock.turn(500);
        await settled();
        await settled();
      }
    };
    const first = (await createRunningLab({ disk, clock: clocks[0], locks: null })).console;
    const second = (await createLab({ disk, clock: clocks[1], locks: null })).window();
    return { disk, clocks, first, second, turn };
  };

  it('given one that is open, when another starts, then the second one only reads and nothing is lost', async () => {
    const { disk, first, second, turn } = await rivals();
    await first.order('pauseVm', { vm: SQL01 });
    await turn(5_000);
    expect(second.last('welcome')).toMatchObject({ readOnly: expect.stringMatching(/Another tab/) });
    expect(await second.order('pauseVm', { vm: WEB01 })).toMatchObject({ ok: false, error: 'read-only' });
    await first.order('pauseVm', { vm: WEB01 });
    expect(disk.stored().entries).toHaveLength(2);
    expect(first.last('welcome')).toMatchObject({ readOnly: null });
  });

  it('given one that only reads, when the last window of the other is closed, then it takes over', async () => {
    const { first, second, turn } = await rivals();
    await turn(5_000);
    await first.order('pauseVm', { vm: SQL01 });
    first.say({ type: 'bye' });
    await turn(1_500);
    expect(second.last('welcome')).toMatchObject({ readOnly: null });
    expect(await second.order('resumeVm', { vm: SQL01 })).toMatchObject({ ok: true });
  });

  it('given an owner that was frozen and replaced, when it wakes, then it stores nothing and only reads', async () => {
    const { disk, clocks, first, second, turn } = await rivals();
    await turn(6_000, [clocks[1]]);
    expect(await second.order('pauseVm', { vm: SQL01 })).toMatchObject({ ok: true });
    expect(disk.stored().entries).toHaveLength(1);
    await turn(1_500);
    expect(first.last('welcome')).toMatchObject({ readOnly: expect.stringMatching(/Another tab/) });
    expect(await first.order('pauseVm', { vm: WEB01 })).toMatchObject({ ok: false, error: 'read-only' });
    expect(disk.stored().entries).toHaveLength(1);
  });

  it('given an owner that was frozen, when it wakes after its successor was closed, then it continues from what that one stored', async () => {
    const { disk, clocks, first, second, turn } = await rivals();
    await turn(6_000, [clocks[1]]);
    await second.order('pauseVm', { vm: SQL01 });
    second.say({ type: 'bye' });
    await turn(10_000, [clocks[1]]);
    await turn(3_000);
    expect(first.last('welcome')).toMatchObject({ readOnly: null });
    expect(await first.order('resumeVm', { vm: SQL01 })).toMatchObject({ ok: true });
    expect(disk.stored().entries.map(({ entry }) => entry.name)).toEqual(['pauseVm', 'resumeVm']);
  });
});
