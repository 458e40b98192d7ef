/** The sweep: replays a history, and returns the false statements that the console makes along the way. */
import type { SimMs } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { InvariantError } from '../../simulation/engine/kernel/invariant.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import type { History } from '../../simulation/engine/testing/random-history.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import { CHECKS, type Check } from './checks.ts';
import { newTally } from '../../simulation/engine/testing/tally.ts';
import { counting, type Counts } from './counts.ts';

/** Returns the untrue statements of the first instant that has any, each as "TIME ms: CHECK: sentence". */
export const sweep = (
  history: History,
  checks: Record<string, Check> = CHECKS,
  counts: Counts = newTally(),
): string[] => {
  // A sample's timed actions do not run here, so hide them from checks that replay the history.
  const scenario = { ...history.scenario, orders: [], randomFaults: [] };
  const engine = createEngine(scenario);
  const { world } = engine;
  const journal: JournalEntry[] = [];
  const rows = Object.entries(checks).map(([name, check]) => ({
    name,
    ...check,
    dice: diceOf(`${scenario.seed}/sweep/${name}`),
  }));
  const wrong: string[] = [];
  const isTrue = (...due: Check['when'][]): boolean => {
    for (const { name, when, untrue, dice } of rows)
      if (due.includes(when))
        for (const text of counting(name, counts, () => untrue(engine, dice, { scenario, journal, engine })))
          wrong.push(`${world.now} ms: ${name}: ${text}`);
    return wrong.length === 0;
  };
  const reach = (at: SimMs): boolean => {
    for (let next = engine.nextAt(); next !== null && next <= at; next = engine.nextAt()) {
      const { nextFact } = world;
      engine.runUntil(next);
      if (world.nextFact !== nextFact && !isTrue('event')) return false;
    }
    engine.runUntil(at);
    return true;
  };
  const give = (entry: JournalEntry): boolean => {
    journal.push(entry);
    engine.order(entry.name, entry.args);
    return isTrue('event', 'action');
  };
  try {
    if (history.journal.every((entry) => reach(entry.at) && give(entry)) && reach(history.engine.world.now))
      isTrue('event', 'action', 'end');
  } catch (error) {
    const text = error instanceof InvariantError ? error.message : (error as Error).stack;
    wrong.push(`${world.now} ms: error: ${text}`);
  }
  return wrong;
};
