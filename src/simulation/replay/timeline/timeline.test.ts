import { describe, expect, it } from 'vitest';
import { createEngine, reopenEngine, type Engine } from '../../engine/engine.ts';
import { checkInvariants } from '../../engine/invariants.ts';
import { stateHash } from '../../engine/kernel/hash.ts';
import { storedForm } from '../../engine/stored/form.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import { bestReached, fromCheckpoints, fromTheStart } from './engine-at.ts';
import { DAMAGED, openTimeline } from './open-timeline.ts';
import type { Checkpoint, Position, StoredEntry, Timeline, TimelineParts } from './timeline.ts';

const parts: TimelineParts = { createEngine, reopenEngine, checkInvariants };
const scenario = datacenter({ nodes: 4, vmsPerNode: 4 });
const START = { record: { version: 12, build: 'a', run: 1, scenario, exact: true } };

const VMS = Object.keys(createEngine(scenario).world.vms) as `vm:${number}`[];

/** Ten machines are paused, one every two seconds; a checkpoint is taken after each third of them. */
const lived = () => {
  const engine = createEngine(scenario);
  const entries: StoredEntry[] = [];
  const checkpoints: Checkpoint[] = [];
  const past: { position: Position; hash: string }[] = [];
  const note = () => {
    const position = { at: engine.world.now, entries: entries.length };
    past.push({ position, hash: stateHash(engine.world) });
  };
  note();
  for (const [index, vm] of VMS.slice(0, 10).entries()) {
    engine.runUntil(2_000 * (index + 1));
    // At this very instant, before and after the order.
    note();
    const entry: JournalEntry = { at: engine.world.now, name: 'pauseVm', args: { vm } };
    const reply = engine.order('pauseVm', { vm });
    entries.push({ run: 1, index, entry, key: null, reply });
    note();
    if (index % 3 === 2) checkpoints.unshift({ run: 1, entries: index + 1, state: storedForm(engine.world) });
  }
  engine.runUntil(30_000);
  note();
  return { timeline: { ...START, checkpoints, entries } satisfies Timeline, past };
};

/** What was stored is used up by whoever opens it. */
const copyOf = (timeline: Timeline): Timeline => structuredClone(timeline);
const hashOf = (engine: Engine) => stateHash(engine.world);

const reach = (stored: Timeline, to: Position) => {
  const timeline = copyOf(stored);
  const starts = [...fromCheckpoints(parts, timeline, to), fromTheStart(parts, timeline)];
  const { engine, ...reached } = bestReached(starts, timeline.entries, to)!;
  return { ...reached, at: engine.world.now, hash: hashOf(engine) };
};

describe('the engine at a position', () => {
  it('given any position of the past, when it is asked for, then the datacenter is as it was there', () => {
    const { timeline, past } = lived();
    for (const { position, hash } of past)
      expect(reach(timeline, position)).toEqual({ ...position, hash, isThere: true, skipped: 0 });
  });

  it('given no checkpoints, when one is asked for, then it is reached from the beginning', () => {
    const { timeline, past } = lived();
    const { position, hash } = past.at(-1)!;
    expect(reach({ ...timeline, checkpoints: [] }, position)).toMatchObject({ hash, isThere: true });
  });

  it('given a lost action, when a later position is asked for, then the engine stays at the action before', () => {
    const { timeline, past } = lived();
    const left = { ...timeline, checkpoints: [], entries: timeline.entries.toSpliced(4, 1) };
    expect(reach(left, past.at(-1)!.position)).toMatchObject({ isThere: false, entries: 4, at: 8_000 });
  });

  it('given an action that is now refused, when a later position is asked for, then the engine stays before it', () => {
    const { timeline, past } = lived();
    const entry: JournalEntry = { at: 10_000, name: 'pauseVm', args: { vm: VMS[0] } };
    const entries = timeline.entries.with(4, { ...timeline.entries[4], entry });
    const reached = reach({ ...timeline, checkpoints: [], entries }, past.at(-1)!.position);
    expect(reached).toMatchObject({ isThere: false, entries: 4, at: 10_000 });
  });
});

const NOW: Position = { at: 30_000, entries: 10 };
const damagedState = (checkpoint: Checkpoint): Checkpoint => ({
  ...checkpoint,
  state: { ...checkpoint.state, records: { vms: [] } } as Checkpoint['state'],
});

describe('opening what is stored', () => {
  type Case = [what: string, change: (timeline: Timeline) => Timeline, build: string, result: object];
  const whole = { entries: 10 };

  it.each<Case>([
    ['nothing', (it) => it, 'a', { ...whole, exact: true, notice: null }],
    ['another build', (it) => it, 'b', { ...whole, exact: false, notice: null }],
    [
      'the newest checkpoint damaged',
      (it) => ({ ...it, checkpoints: it.checkpoints.map((one, i) => (i === 0 ? damagedState(one) : one)) }),
      'a',
      { ...whole, notice: 'A part of the stored datacenter was damaged. Nothing was lost.' },
    ],
    [
      'an old entry missing',
      (it) => ({ ...it, entries: it.entries.filter(({ index }) => index !== 1) }),
      'a',
      {
        entries: 9,
        exact: false,
        notice: `${DAMAGED} The present state is complete, but 1 action is missing from its history.`,
      },
    ],
    [
      'the last entry missing',
      (it) => ({ ...it, entries: it.entries.slice(0, 9) }),
      'a',
      {
        entries: 9,
        notice:
          'A part of the stored datacenter was damaged. The datacenter continues from 08:00:18; 1 action after that was lost.',
      },
    ],
    [
      'all checkpoints unreadable to another build',
      (it) => ({ ...it, checkpoints: it.checkpoints.map(damagedState) }),
      'b',
      { ...whole, notice: expect.stringMatching(/run again from the beginning/) },
    ],
    [
      'nothing left but the file',
      (it) => ({ ...it, entries: [], checkpoints: it.checkpoints.map(damagedState) }),
      'b',
      { entries: 0, notice: expect.stringMatching(/restarted from the beginning/) },
    ],
  ])(
    'given %s, when it is opened, then it is as near to how it was left as it can be, and says what is lost',
    (_, change, build, result) => {
      const { timeline, past } = lived();
      const opened = openTimeline(parts, change(copyOf(timeline)), NOW, build);
      expect({ ...opened, entries: opened.entries.length }).toMatchObject(result);
      expect(hashOf(opened.engine) === past.at(-1)!.hash).toBe(opened.engine.world.now === NOW.at);
    },
  );
});
