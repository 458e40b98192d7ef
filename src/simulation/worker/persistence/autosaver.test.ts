import { describe, expect, it } from 'vitest';
import { createAutosaver } from './autosaver.ts';
import { createHandClock, settled } from '../testing/hand-clock.ts';
import { createMemoryDisk } from '../testing/memory-journal.ts';

/** A datacenter so large that a copy of it takes this long. */
const opened = (copyMs: number) => {
  const clock = createHandClock();
  const disk = createMemoryDisk();
  const journal = disk.journal();
  void journal.claim(true);
  const autosaver = createAutosaver({
    clock,
    recorder: journal,
    checkpoint: () => {
      clock.spend(copyMs);
      return { run: 1, entries: 0, state: { version: 12, now: 0 } };
    },
    mark: () => null,
  });
  const pass = async (ms: number) => {
    for (let gone = 0; gone < ms; gone += 100) {
      clock.turn(100);
      await settled();
    }
  };
  const taken = () => disk.log.filter((what) => what === 'checkpoint').length;
  return { autosaver, pass, taken };
};

describe('a checkpoint after an action', () => {
  it('given a small datacenter, when actions have settled, then it is taken', async () => {
    const { autosaver, pass, taken } = opened(1);
    autosaver.soon();
    autosaver.soon();
    await pass(2_500);
    expect(taken()).toBe(1);
    autosaver.soon();
    await pass(2_500);
    expect(taken()).toBe(2);
  });

  it('given a large datacenter, when the simulation has just taken one, then the next waits', async () => {
    const { autosaver, pass, taken } = opened(1_000);
    autosaver.soon();
    autosaver.worked(1_000);
    await pass(10_000);
    expect(taken()).toBe(1);
    await pass(11_000);
    expect(taken()).toBe(2);
  });

  it('given one whose copy costs a second, when actions keep coming, then copying takes a twentieth of the time at most', async () => {
    const { autosaver, pass, taken } = opened(1_000);
    for (let i = 0; i < 30; i += 1) {
      autosaver.soon();
      await pass(2_500);
    }
    // 75 seconds: one at the start, and one for each twenty that one has cost.
    expect(taken()).toBeGreaterThanOrEqual(3);
    expect(taken()).toBeLessThanOrEqual(5);
  });
});
