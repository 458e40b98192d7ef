/**
 * A rule that is switched off must be missed: for each line the engine is taken with one of its functions replaced, and
 * the scenario that shows the rule must not come out as it is kept.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type * as cases from '../../simulation/replay/conditions/run-case.ts';
import type * as reader from '../../simulation/scenario/parse.ts';
import { withSwitches } from './replaced-exports.ts';
import { RULES } from './documented-rules.ts';
import { SWITCHED_OFF } from './switches.ts';
import { CHECKED_OFF, type Lab } from './switches/checks.ts';
import { eachNth } from '../sample-size.ts';

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);

const { exports: lab, replacing } = await withSwitches<Lab & typeof cases & typeof reader>(
  [...SWITCHED_OFF, ...CHECKED_OFF],
  [
    'simulation/replay/conditions/run-case.ts',
    'simulation/engine/engine.ts',
    'simulation/engine/invariants.ts',
    'simulation/engine/load/contention.ts',
    'simulation/engine/answers/queries.ts',
    'simulation/engine/answers/recovery/play-disaster.ts',
    'simulation/engine/testing/datacenters.ts',
    'simulation/scenario/parse.ts',
    'simulation/engine/manage/validation/report.ts',
  ],
);

const run = (scenario: string): string => {
  const parsed = lab.parseScenarioText(readFileSync(new URL(`${scenario}/case.json`, SCENARIOS), 'utf8'));
  if (!parsed.ok) throw new Error(`${scenario}: ${parsed.problems.map(({ reason }) => reason).join(' ')}`);
  const { lines, wrong } = lab.runCase(parsed.scenario);
  return [...lines.map(({ text }) => `${text}\n`), ...wrong].join('');
};

const kept = (scenario: string) => readFileSync(new URL(`${scenario}/trace.txt`, SCENARIOS), 'utf8');

const seen = (check: () => unknown): unknown => {
  try {
    return check();
  } catch (broken) {
    return String(broken);
  }
};

/** A rule that is broken badly enough ends the run: that is missed, too. */
const outcome = (scenario: string): unknown => seen(() => run(scenario));

/** These test the scenarios, not the rules: `scripts/golden.test.ts` compares every trace. */
const TRIED = eachNth(6, SWITCHED_OFF);

describe('a rule that is switched off', () => {
  it('given the documented rules, every one is switched off by a line of the tables', () => {
    const all = [...SWITCHED_OFF, ...CHECKED_OFF];
    const missing = RULES.filter(
      ({ number, named }) => !all.some(({ rule, shownBy }) => rule === number && named.includes(shownBy)),
    ).map(({ number }) => number);
    expect(missing).toEqual([]);
  });

  it.each(CHECKED_OFF.map((one) => [`${one.rule} ${one.without}`, one] as const))('%s', (_, off) => {
    const { check, sees } = off;
    expect(check(lab)).toEqual(sees);
    expect(replacing(off, () => seen(() => check(lab)))).not.toEqual(sees);
  });

  it('given no switch, every scenario of the table comes out as it is kept', () => {
    const scenarios = [...new Set(TRIED.map(({ shownBy }) => shownBy))];
    expect(scenarios.filter((scenario) => run(scenario) !== kept(scenario))).toEqual([]);
  });

  it.each(TRIED.map((off) => [`${off.rule} ${off.without}`, off] as const))('%s', (_, off) => {
    const { shownBy } = off;
    const got = replacing(off, () => outcome(shownBy));
    expect(got === kept(shownBy) ? `${shownBy} does not notice` : 'missed').toBe('missed');
  });
});
