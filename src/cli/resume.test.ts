import { describe, expect, it } from 'vitest';
import { storedForm } from '../simulation/engine/stored/form.ts';
import { savedFile } from '../simulation/replay/files/to-saved-file.ts';
import { parseScenarioText } from '../simulation/scenario/parse.ts';
import type { StoredEntry } from '../simulation/replay/timeline/timeline.ts';
import { save } from '../simulation/replay/timeline/saved.ts';
import { createEngine } from '../simulation/engine/engine.ts';
import { runLab, smallCase } from './testing/outside.ts';

const text = JSON.stringify(smallCase());
const read = parseScenarioText(text);
if (!read.ok) throw new Error('it is a datacenter file');
const { scenario } = read;

/** The small case as it was saved at an instant, with or without its state. The timed order of the file comes at 10 s. */
const savedAt = (at: number, withState: boolean): string => {
  const engine = createEngine(scenario);
  const entries: StoredEntry[] = [];
  if (at >= 10_000) {
    engine.runUntil(10_000);
    const args = { vm: 'vm:1', to: 'host:2' } as const;
    const reply = engine.order('quickMigrate', args);
    entries.push({
      run: 1,
      index: 0,
      entry: { at: 10_000, name: 'quickMigrate', args },
      key: 'file:1:0',
      reply,
    });
  }
  engine.runUntil(at);
  const record = { version: 12, build: 'a', run: 1, scenario, exact: true };
  return JSON.stringify(
    savedFile(scenario, save({ record, entries, engine }, withState ? storedForm : null)),
  );
};

describe('resume', () => {
  const whole = runLab(['run', 'case.json'], { 'case.json': text });

  it.each([
    [5_000, true],
    [15_000, true],
    [15_000, false],
  ])(
    'given a datacenter that was saved at %d ms (state: %s), when it continues, then it does what the whole run does from there',
    (at, withState) => {
      const { code, out, err } = runLab(['resume', 'saved'], { saved: savedAt(at, withState) });
      expect(code).toBe(0);
      expect(out).toEqual(whole.out.filter((line) => Number(line.slice(3, 5)) * 1_000 > at));
      expect(err[0].slice(0, 27)).toBe(whole.err[0].slice(0, 27));
    },
  );

  it.each([
    [/"shown":"\w+"/, '"shown":"0"', true, /^The saved state does not match its checksum/],
    [/"shown":"\w+"/, '"shown":"0"', false, /produces a different result/],
    ['"at":10000,"name"', '"at":12000,"name"', true, /^The saved actions do not lead to the saved state/],
  ])(
    'given a file in which %s became %s (state: %s), then it says what differs',
    (from, to, withState, says) => {
      const { err } = runLab(['resume', 'saved'], { saved: savedAt(15_000, withState).replace(from, to) });
      expect(err[0]).toMatch(says);
    },
  );

  it.each([
    ['resume', text, /is not a saved datacenter. To run a datacenter file, use run instead of resume\.$/],
    ['run', savedAt(5_000, true), /is a saved datacenter. To continue it, use resume\.$/],
    [
      'resume',
      savedAt(5_000, true).replace('"at":5000', '"at":"5"'),
      /^file: at: The saved datacenter is damaged/,
    ],
  ])('given %s with another file, then it says what to do', (command, content, says) => {
    const { code, out, err } = runLab([command, 'file'], { file: content });
    expect([code, out]).toEqual([2, []]);
    expect(err[0]).toMatch(says);
  });
});
