import { describe, expect, it } from 'vitest';
import { createEngine, reopenEngine, type Engine } from '../../engine/engine.ts';
import { checkInvariants } from '../../engine/invariants.ts';
import { stateHash } from '../../engine/kernel/hash.ts';
import { shownChecksum } from '../../engine/kernel/shown-checksum.ts';
import kept from '../../engine/stored/shape.json' with { type: 'json' };
import { storedForm } from '../../engine/stored/form.ts';
import { randomRun } from '../../engine/testing/random-run.ts';
import { randomScenario } from '../../engine/testing/random-scenario.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { createShapeCheck } from './shape-check.ts';
import { openSaved } from './open-saved.ts';
import type { Saved } from '../../protocol/saved.ts';
import { mismatchIn, save } from './saved.ts';
import type { StoredEntry } from './timeline.ts';

const parts = { createEngine, reopenEngine, checkInvariants };
const checkShape = createShapeCheck(kept.shape);

/** A random datacenter after random orders, and what there is to save of it. */
const lived = (seed: string) => {
  const scenario = { ...randomScenario(seed), seed };
  const engine: Engine = createEngine(scenario);
  const entries: StoredEntry[] = [];
  const { journal, now } = randomRun(seed);
  for (const entry of journal) {
    engine.runUntil(entry.at);
    const reply = engine.order(entry.name, entry.args as never);
    if (reply.ok) entries.push({ run: 1, index: entries.length, entry, key: null, reply });
  }
  engine.runUntil(now);
  const record = { version: 12, build: 'a', run: 1, scenario, exact: true };
  return { scenario, engine, running: { record, entries, engine } };
};

const throughText = (saved: Saved): Saved => JSON.parse(JSON.stringify(saved)) as Saved;

describe('a datacenter that is saved and opened elsewhere', () => {
  it.each([
    ['with its state', storedForm],
    ['with its actions alone', null],
  ])('given random ones %s, when they are opened, then each has the same state hash', (_, form) => {
    for (let i = 0; i < sampleSize(2, 50); i += 1) {
      const { scenario, engine, running } = lived(`saved-${i}`);
      const saved = throughText(save(running, form));
      expect(mismatchIn(checkShape, saved)).toBeNull();
      const record = { scenario, run: 7, build: 'a' };
      const opened = openSaved({ parts, record, isToCheck: () => true }, saved);
      expect(opened).toMatchObject({ notice: null, exact: true, entries: { length: saved.actions.length } });
      expect(stateHash(opened.engine.world)).toBe(stateHash(engine.world));
      expect(shownChecksum(opened.engine.world)).toBe(saved.shown);
    }
  });

  it.each<[string, (saved: Saved) => unknown, string]>([
    ['no actions', (it) => ({ ...it, actions: undefined }), '.actions'],
    [
      'an action of another program',
      (it) => ({ ...it, actions: [{ at: 0, name: 'rm', args: {} }] }),
      '.actions[0].name',
    ],
    [
      'an action on nothing',
      (it) => ({ ...it, actions: [{ at: 0, name: 'pauseVm', args: {} }] }),
      '.actions[0].args.vm',
    ],
    [
      'an action before the beginning',
      (it) => ({ ...it, actions: [{ at: -1, name: 'pauseVm', args: { vm: 'vm:1' } }] }),
      '.actions[0].at',
    ],
    ['an instant that is text', (it) => ({ ...it, at: '08:00' }), '.at'],
  ])('given a file with %s, when it is looked at, then the place is named', (_, change, path) => {
    const saved = throughText(save(lived('saved-1').running, null));
    expect(mismatchIn(checkShape, change(saved))).toBe(path);
  });
});
