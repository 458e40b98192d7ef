import { describe, expect, it } from 'vitest';
import { createEngine, allEntities } from '../../simulation/engine/engine.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { accepted, kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import type { Frame } from '../../simulation/protocol/frames.ts';
import { applyFrame, applyFrames, createDatacenterStore } from './datacenter-store.ts';
import { throttleFrames } from './frame-throttle.ts';
import { vmRows } from './selectors/vms/vm-rows.ts';
import { frame } from './testing/frame.ts';

const PLAYING = { transport: { mode: 'playing', speed: 1, reached: 1 } } as const;

/** A page for which each picture is `work` ms of work; frames come every 100 ms. */
const page = (work: number, vms = 10) => {
  let now = 0;
  const due: { at: number; act: () => void }[] = [];
  const shown: number[][] = [];
  const show = (frames: readonly Frame[]) => {
    shown.push(frames.map(({ seq }) => seq));
    now += work;
  };
  const { take, hurry } = throttleFrames(
    { show, vms: () => vms },
    { now: () => now, after: (ms, act) => void due.push({ at: now + ms, act }) },
  );
  const until = (at: number) => {
    for (;;) {
      due.sort((a, b) => a.at - b.at);
      if (due.length === 0 || due[0]!.at > at) break;
      const next = due.shift()!;
      now = Math.max(now, next.at);
      next.act();
    }
    now = Math.max(now, at);
  };
  return {
    shown,
    until,
    hurry,
    send: (seq: number, fields: Partial<Frame> = {}) => {
      until(seq * 100);
      take(frame(seq, { ...PLAYING, ...fields }));
    },
    receive: (count: number, timers = true) => {
      for (let seq = 1; seq <= count; seq += 1) {
        if (timers) until(seq * 100);
        take(frame(seq, PLAYING));
      }
    },
  };
};

describe('frames at the pace of the page', () => {
  it('given a page that draws quickly, then each is shown when it comes', () => {
    const { receive, shown } = page(10);
    receive(4);
    expect(shown).toEqual([[1], [2], [3], [4]]);
  });

  it('given a page that is busy with each, then it rests as long as it worked, and nothing is lost', () => {
    const { receive, shown, until } = page(150);
    receive(10);
    until(5_000);
    expect(shown.flat()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(shown.length).toBeLessThanOrEqual(5);
  });

  it('given a page whose timers stand still, then no more than a few are held', () => {
    const { receive, shown } = page(150);
    receive(100, false);
    expect(Math.max(...shown.map(({ length }) => length))).toBe(20);
  });

  it.each([
    [1_999, 10],
    [2_000, 3],
  ])(
    'given %i virtual machines, when frames come for a second, then %i pictures show all of them',
    (vms, pictures) => {
      const { receive, shown, until } = page(10, vms);
      receive(10);
      until(5_000);
      expect(shown.flat()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
      expect(shown).toHaveLength(pictures);
    },
  );

  it('given a large datacenter, when an action is answered, then the frames before and after its reply are shown at once', () => {
    const { send, hurry, shown } = page(10, 8_000);
    send(1);
    send(2);
    hurry();
    expect(shown).toEqual([[1], [2]]);
    send(3);
    send(4);
    expect(shown).toEqual([[1], [2], [3]]);
  });

  it.each([
    ['a jump', { epoch: 7 }],
    ['a pause', { transport: { mode: 'paused', speed: 1, reached: 0 } }],
  ] as const)('given a large datacenter, when a frame brings %s, then it is shown at once', (_, fields) => {
    const { send, shown } = page(10, 8_000);
    send(1);
    send(2);
    send(3, fields);
    expect(shown).toEqual([[1], [2, 3]]);
  });

  it('given several frames at once, then the mirror says what it says after one by one', () => {
    const engine = createEngine(datacenter({ nodes: 3, vmsPerNode: 2 }));
    const [one, together] = [createDatacenterStore(), createDatacenterStore()];
    engine.takeChanges();
    const first = frame(0, { full: true, changed: structuredClone(allEntities(engine.world)) });
    for (const store of [one, together]) applyFrame(store, structuredClone(first), 0);
    accepted(engine, 'pauseVm', { vm: vmNamed(engine, 'VM04') });
    let held: Frame[] = [];
    for (let seq = 1; seq <= 60; seq += 1) {
      if (seq === 10) kill(engine, 'NODE2');
      engine.runUntil(seq * 1_000);
      const next = structuredClone(frame(seq, { at: seq * 1_000, ...engine.takeChanges() }));
      applyFrame(one, structuredClone(next), 0);
      held.push(next);
      if (seq % 4 !== 0) continue;
      expect(applyFrames(together, held, 0)).toBe('applied');
      held = [];
      expect(vmRows(together)).toEqual(vmRows(one));
      expect(together.getState().tables).toEqual(one.getState().tables);
      expect(together.getState().events).toEqual(one.getState().events);
    }
  });
});
