import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { newTally } from '../../simulation/engine/testing/tally.ts';
import type { CaseFile } from '../random-runs/case-file.ts';
import { CHECKS, type Check } from './checks.ts';
import { judged, neverJudged, skipped } from './counts.ts';
import { sweptHistory } from './histories.ts';
import { historyOf } from './shrunk.ts';
import { sweep } from './sweep.ts';

it('given a check that skips all and one that misses a kind, then both are named as never judged', () => {
  const checks: Record<string, Check> = {
    plain: { when: 'end', untrue: () => [] },
    blind: { when: 'end', untrue: () => skipped('too hard') },
    partial: { when: 'end', untrue: () => judged('one', []), kinds: ['one', 'other'] },
  };
  const counts = newTally();
  sweep(sweptHistory('sample-0'), checks, counts);
  expect(Object.fromEntries(counts.judged)).toEqual({ plain: 1, 'partial: one': 1 });
  expect(Object.fromEntries(counts.skipped)).toEqual({ 'blind: too hard': 1 });
  expect(neverJudged(checks, counts)).toEqual(['blind', 'partial: other']);
});

it.each([
  ['storage-times-out-before-the-isolation', 'turnedOff'],
  ['quorum-is-lost-during-an-isolation', 'waitEnds'],
])('given %s, then the rare promise %s is judged, and holds', (name, kind) => {
  const file = JSON.parse(readFileSync(new URL(`found/${name}.json`, import.meta.url), 'utf8')) as CaseFile;
  const counts = newTally();
  expect(sweep(historyOf(file)!, { promises: CHECKS.promises }, counts)).toEqual([]);
  expect([...counts.judged.keys()]).toContain(`promises: ${kind}`);
});
