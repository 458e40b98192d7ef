import { IDBFactory } from 'fake-indexeddb';
import { describe, expect, it } from 'vitest';
import { MAX_BRANCHES } from '../../domain/replay/timeline.ts';
import type { TimelineOutline } from '../../domain/replay/timeline.ts';
import { DAY } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import { stateHash } from '../../engine/kernel/hash.ts';
import { connectLink, type Link } from '../client/link.ts';
import { createPage } from '../client/testing/fake-page.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Frame, View } from '../../protocol/frames.ts';
import { createJournal } from '../persistence/idb-journal.ts';
import { settled } from '../testing/hand-clock.ts';
import { createLab } from '../testing/lab.ts';
import { parts } from '../testing/parts.ts';
import { twoNodes } from '../testing/two-nodes.ts';
import { unwrapResult } from './context.ts';

type Options = Parameters<typeof createLab>[0];

const windowOn = (link: Link) => {
  const frames: Frame[] = [];
  link.onFrame((frame) => frames.push(frame));
  return {
    ...link,
    frame: () => frames.at(-1)!,
    state: async (view: Partial<View> = {}) =>
      unwrapResult(await link.ask('state', {}, { branch: 'current', asOf: 'shown', ...view })),
    names: async () => unwrapResult(await link.ask('branches', {})).map(({ name }) => name),
    outline: async (): Promise<TimelineOutline> => unwrapResult(await link.ask('outline', {})),
  };
};

const start = async (options: Options = {}, scenario = twoNodes) => {
  const { host, clock, disk } = await createLab(options);
  const another = () =>
    windowOn(connectLink({ openFirst: async () => scenario }, createPage(clock, host).page));
  const window = another();
  await window.transport({ kind: 'pause' });
  await window.names();
  const wait = async (ms: number) => {
    clock.turn(ms);
    await settled();
  };
  const advance = async (ms: number) => {
    await window.transport({ kind: 'advance', ms });
    await wait(2_000);
  };
  return { ...window, another, disk, wait, advance };
};

const KILL = { fault: { kind: 'nodePowerLoss', host: 'host:1' } } as const;

/** Every 600 s, a host loses power at 10 s and gets it back at 300 s. */
const withHistory = async (options: Options = {}, rounds = 1) => {
  const lab = await start(options);
  for (let round = 0; round < rounds; round += 1) {
    await lab.advance(10_000);
    await lab.send('injectFault', { fault: { kind: 'nodePowerLoss', host: `host:${1 + (round % 2)}` } });
    await lab.advance(290_000);
    await lab.send('healEverything', {});
    await lab.advance(300_000);
  }
  return lab;
};

const freshHash = (commands: readonly JournalEntry[], until: number): string => {
  const engine = createEngine(twoNodes);
  for (const { at, name, args } of commands.filter((one) => one.at <= until)) {
    engine.runUntil(at);
    engine.order(name, args);
  }
  engine.runUntil(until);
  return stateHash(engine.world);
};

describe('the past', () => {
  it('given a history with snapshots, when a window jumps about, then each state is that of a fresh run and the present stays', async () => {
    const lab = await withHistory({}, 6);
    const present = await lab.state();
    expect(lab.disk.stored().tree!.branches[0].snapshots.length).toBeGreaterThan(2);
    const instants = Array.from({ length: 40 }, (_, i) => (i * 1_234_567) % present.at);
    for (const at of [...instants, ...present.commands.map((one) => one.at)]) {
      await lab.timeline('look', { asOf: at });
      expect(lab.frame()).toMatchObject({ at, full: true, past: { now: present.at, mayDiffer: false } });
      expect((await lab.state()).hash).toBe(freshHash(present.commands, at));
      expect((await lab.state({ asOf: at + 1 })).hash).toBe(freshHash(present.commands, at + 1));
    }
    await lab.timeline('look', { asOf: 'live' });
    expect([lab.frame().past, await lab.state()]).toEqual([null, present]);
  });

  it('given a window in the past, when it steps and plays, then the actions happen again until it is back in the present', async () => {
    const lab = await withHistory();
    const { commands } = await lab.state();
    await lab.timeline('look', { asOf: 5_000 });
    await lab.timeline('replay', { kind: 'step' });
    expect((await lab.state()).hash).toBe(freshHash(commands, 10_000));
    await lab.timeline('replay', { kind: 'speed', speed: 100 });
    await lab.timeline('replay', { kind: 'play' });
    await lab.wait(3_200);
    expect((await lab.state()).hash).toBe(freshHash(commands, 330_000));
    await lab.wait(3_000);
    expect(lab.frame()).toMatchObject({ at: 600_000, past: null, transport: { mode: 'paused', speed: 1 } });
  });

  it('given a running present, when its only window looks back, then it waits until another window shows it', async () => {
    const lab = await withHistory();
    await lab.transport({ kind: 'play' });
    await lab.timeline('look', { asOf: 20_000 });
    await lab.wait(1_600);
    expect((await lab.state({ asOf: 'live' })).at).toBe(600_000);
    const second = lab.another();
    await second.state();
    await lab.wait(1_600);
    expect([(await second.state()).at, second.frame().past, lab.frame().at]).toEqual([601_600, null, 20_000]);
    expect(lab.frame().past!.now).toBeGreaterThan(601_000);
  });

  it('given a history of another build, when it is visited, then stored states are shown and the rest is marked', async () => {
    const old = await withHistory({}, 2);
    const { at } = old.disk.stored().tree!.branches[0].snapshots[0];
    const [then, present] = [await old.state({ asOf: at }), await old.state()];
    const otherRules = { createEngine: () => parts.createEngine(twoNodes, { seed: 'other' }) };
    const updated = await start({ disk: old.disk, build: 'tomorrow', parts: otherRules });
    await updated.advance(60_000);
    const lab = await start({ disk: old.disk, build: 'tomorrow', parts: otherRules });
    expect((await lab.outline()).lanes[0].exactFrom).toBe(present.at);
    await lab.timeline('look', { asOf: at });
    expect([lab.frame().past?.mayDiffer, (await lab.state()).hash]).toEqual([true, then.hash]);
    await lab.timeline('look', { asOf: 0 });
    await lab.timeline('replay', { kind: 'advance', ms: present.at });
    expect([(await lab.state()).hash, lab.frame().past?.mayDiffer]).toEqual([present.hash, false]);
  });

  it('given one short outage in three months, when the outline is read, then it is there, and the marks lead to it', async () => {
    const lab = await withHistory();
    await lab.advance(90 * DAY);
    const { lanes, marks } = await lab.outline();
    const { outages } = unwrapResult(await lab.ask('outages', {}));
    const to = Math.max(...outages.map((one) => one.to!));
    expect(lanes[0]).toMatchObject({
      failures: [{ from: 10_000, to, down: outages.length }],
      outageMs: to - 10_000,
    });
    expect(marks).toMatchObject([{ at: 10_000, kind: 'fault' }]);
    await lab.timeline('look', { asOf: 'previous' });
    expect(unwrapResult(await lab.timeline('look', { asOf: 'previous' }))).toEqual({ asOf: to });
  });
});

describe('branches', () => {
  const branched = async (options: Options = {}) => {
    const lab = await withHistory(options);
    const main = (await lab.state()).hash;
    await lab.timeline('look', { asOf: 5_000 });
    await lab.timeline('fork', { name: 'Calm', asOf: 'shown' });
    await lab.send('pauseVm', { vm: 'vm:1' });
    await lab.advance(60_000);
    const calm = freshHash([{ at: 5_000, name: 'pauseVm', args: { vm: 'vm:1' } }], 65_000);
    return { lab, expected: { names: ['Main', 'Calm'], current: calm, parked: main, switched: main } };
  };

  const bothIn = async (lab: Awaited<ReturnType<typeof start>>) => {
    const [current, parked] = [(await lab.state()).hash, (await lab.state({ branch: 'main' })).hash];
    await lab.timeline('switch', { id: 'main' });
    return { names: await lab.names(), current, parked, switched: (await lab.state()).hash };
  };

  it.each(['today', 'tomorrow'])(
    'given two branches in IndexedDB, when the build of %s opens them, then both are as they were',
    async (build) => {
      const factory = new IDBFactory();
      const journal = (id: string) =>
        createJournal({ factory: () => factory, name: 'lab', id, now: () => 0 });
      const { expected } = await branched({ journal: journal('first') });
      expect(await bothIn(await start({ journal: journal('second'), build }))).toEqual(expected);
    },
  );

  it('given damaged snapshots, when the datacenter is opened, then the actions lead to the same branches', async () => {
    const { lab, expected } = await branched();
    lab.disk.edit(({ tree }) =>
      tree!.branches.forEach(({ snapshots }) => snapshots.forEach((one) => (one.text = '{'))),
    );
    expect(await bothIn(await start({ disk: lab.disk }))).toEqual(expected);
  });

  it('given two saved branches, when they are opened elsewhere, then both are as they were', async () => {
    const { lab, expected } = await branched();
    const { past } = unwrapResult(await lab.ask('saved', { withState: true }));
    const there = await start();
    await there.open(twoNodes, null, JSON.parse(JSON.stringify(past)));
    expect(await bothIn(there)).toEqual(expected);
  });

  it('given a branch, when the one that it came from is deleted, then it still has its whole past', async () => {
    const lab = await withHistory({}, 2);
    const { commands } = await lab.state();
    await lab.timeline('fork', { name: 'Late', asOf: 900_000 });
    await lab.timeline('delete', { id: 'main' });
    await lab.timeline('rename', { id: 'branch-2', name: 'Only' });
    expect(lab.frame().branches).toEqual([{ id: 'branch-2', name: 'Only', forkedAt: 900_000 }]);
    expect((await lab.state({ asOf: 650_000 })).hash).toBe(freshHash(commands, 650_000));
  });

  it('given a timed action of the file, when a branch begins before or after it, then it happens exactly once', async () => {
    const lab = await start(
      {},
      { ...twoNodes, orders: [{ at: 9_000, do: 'pauseVm', vm: twoNodes.vms[0].name }] },
    );
    await lab.advance(20_000);
    const main = await lab.state();
    for (const asOf of [9_000, 1_000]) {
      await lab.timeline('fork', { name: `At ${asOf}`, asOf });
      await lab.advance(20_000 - asOf);
      expect(await lab.state()).toEqual(main);
    }
    expect(await lab.timeline('undo', {})).toMatchObject({ error: 'branch-refused' });
  });

  const pauseAndUndo = async (lab: Awaited<ReturnType<typeof start>>) => {
    await lab.advance(1_000);
    await lab.send('pauseVm', { vm: 'vm:1' });
    const state = await lab.state();
    return { state, ...unwrapResult(await lab.timeline('undo', {})) };
  };

  it('given an undone action, when another is taken and undone, then each has a branch that brings it back', async () => {
    const lab = await start();
    const both = [await pauseAndUndo(lab), await pauseAndUndo(lab)];
    expect(await lab.names()).toEqual(['Main', 'Before Undo', 'Before Undo 2']);
    for (const { state, keptAs } of both) {
      await lab.timeline('switch', keptAs);
      expect(await lab.state()).toEqual(state);
    }
  });

  it('given the most branches, when an action is undone, then the oldest Undo makes room, and the text says so', async () => {
    const lab = await start();
    const oldest = await pauseAndUndo(lab);
    for (let count = 2; count < MAX_BRANCHES; count += 1)
      expect((await pauseAndUndo(lab)).text).not.toContain('deleted');
    expect((await pauseAndUndo(lab)).text).toMatch(
      /\. To stay within 20 branches, Before Undo was deleted\.$/,
    );
    const ids = lab.frame().branches!.map(({ id }) => id);
    expect([ids.length, ids.includes(oldest.keptAs.id)]).toEqual([MAX_BRANCHES, false]);
  });

  it('given two actions at one instant, when both are undone, then each hash returns, and one branch keeps what was undone', async () => {
    const lab = await start();
    await lab.advance(7_000);
    const first = await lab.state();
    await lab.send('pauseVm', { vm: 'vm:1' });
    const second = await lab.state();
    await lab.send('injectFault', KILL);
    await lab.advance(60_000);
    const last = await lab.state();
    await lab.timeline('undo', {});
    expect(await lab.state()).toEqual(second);
    const { action, keptAs } = unwrapResult(await lab.timeline('undo', {}));
    expect(action).toBe(`Pause: ${twoNodes.vms[0].name}`);
    const reloaded = await start({ disk: lab.disk });
    expect([await reloaded.state(), await reloaded.names()]).toEqual([first, ['Main', 'Before Undo']]);
    await reloaded.timeline('switch', keptAs);
    expect(await reloaded.state()).toEqual(last);
  });
});
