/** The checks that must catch a bug in a rule before release: random runs, the cases in `scenarios/`, and forked runs. */
import { readdirSync, readFileSync } from 'node:fs';
import { createEngine, reopenEngine } from '../../simulation/engine/engine.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import type { Wiring } from '../../simulation/engine/kernel/kernel.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { randomRun } from '../../simulation/engine/testing/random-run.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { shrinkRun } from './shrink.ts';
import { smallest } from './smallest.ts';

export type Catch = {
  by: string;
  wrong: string;
  /** Shrinks the case, which takes a hundred runs, and returns the number of actions left. */
  fewestCommands: () => number;
};

const CASES = new URL('../../../scenarios/', import.meta.url).pathname;

/** Returns the state hash after a journal, run straight through or reopened from a snapshot at its middle. */
const endOf = (
  seed: string,
  journal: readonly JournalEntry[],
  until: SimMs,
  snapshot: boolean,
  wires?: Wiring,
) => {
  let engine = createEngine(randomScenario(seed), { seed, wires });
  const middle = Math.floor(journal.length / 2);
  for (const [index, entry] of journal.entries()) {
    engine.runUntil(entry.at);
    if (snapshot && index === middle) engine = reopenEngine(storedForm(engine.world), null, wires);
    engine.order(entry.name, entry.args as never);
  }
  engine.runUntil(until);
  return stateHash(engine.world);
};

/** Checks that a run ends in the same state when repeated from a snapshot at its middle. */
const inRepeatedRuns = (wires?: Wiring): Catch | null => {
  for (let i = 0; i < 6; i += 1) {
    const seed = `hunted-${i}`;
    const { journal, now, wrong } = randomRun(seed, { wires });
    const differs = (part: readonly JournalEntry[]) =>
      endOf(seed, part, now, false, wires) !== endOf(seed, part, now, true, wires);
    if (wrong.length > 0 || !differs(journal)) continue;
    return { by: seed, wrong: 'I-33 another state', fewestCommands: () => smallest(journal, differs).length };
  }
  return null;
};

const inRandomRuns = (from: number, to: number, seen: RegExp, wires?: Wiring): Catch | null => {
  for (let i = from; i < to; i += 1) {
    const seed = `planted-${i}`;
    const { wrong } = randomRun(seed, { wires, heal: true });
    // Other violations are left to the swarm.
    const broken = wrong.find((text) => seen.test(text));
    if (broken === undefined) continue;
    return { by: seed, wrong: broken, fewestCommands: () => shrinkRun(seed, broken, { wires }).commands };
  }
  return null;
};

const inCases = (names: readonly string[], wires?: Wiring): Catch | null => {
  for (const name of names) {
    const read = parseScenarioText(readFileSync(`${CASES}${name}/case.json`, 'utf8'));
    if (!read.ok) continue;
    const { lines, wrong } = runCase(read.scenario, wires);
    const kept = readFileSync(`${CASES}${name}/trace.txt`, 'utf8');
    if (wrong.length > 0 || lines.map(({ text }) => `${text}\n`).join('') !== kept)
      return {
        by: `scenarios/${name}`,
        wrong: ['another trace', ...wrong].join('\n'),
        fewestCommands: () => read.scenario.orders.length,
      };
  }
  return null;
};

/** The number of random runs before the cases are tried, and the maximum in all. */
const [SOME, ALL] = [20, 600];

/**
 * Returns the first check that catches the bug in these rules, or null. `seen` matches the expected violation, and
 * `likely` names cases to try first.
 */
export const hunt = (seen: RegExp, wires?: Wiring, likely: readonly string[] = []): Catch | null =>
  inCases(likely, wires) ??
  (seen.test('I-33') ? inRepeatedRuns(wires) : null) ??
  inRandomRuns(0, SOME, seen, wires) ??
  inCases(readdirSync(CASES).toSorted(), wires) ??
  inRandomRuns(SOME, ALL, seen, wires);

/** Matches what `hunt` reports for a bug: `seen`, or a changed scenario trace, which any bug may cause. */
export const noticed = (seen: RegExp): RegExp => new RegExp(`another trace|${seen.source}`);
