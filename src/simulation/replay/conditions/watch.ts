/** Monitors conditions that must hold `always` or `once` during an interval of a run. */
import type { Condition } from '../../domain/replay/condition.ts';
import { traceTime } from '../../domain/outages/event-text.ts';
import type { ScenarioExpectation } from '../../domain/scenario.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Tally } from './tally.ts';
import { unmet } from './unmet.ts';

type Watched = Condition & Pick<ScenarioExpectation, 'when'>;

export const watch = (world: World, tally: Tally, conditions: readonly Watched[]) => {
  const open = new Set(conditions.filter(({ when }) => when !== undefined));
  const decided = new Map<Watched, string[]>();
  return {
    /** Checks the undecided conditions. Call it after every instant. */
    look: (): void => {
      for (const condition of open) {
        const lines = unmet(world, tally, condition);
        const holds = lines.length === 0;
        if (condition.when === 'always' ? holds : !holds) continue;
        open.delete(condition);
        decided.set(
          condition,
          lines.map((line) => `${line} always (broken at ${traceTime(world.now)})`),
        );
      }
    },
    /** Stops monitoring a condition, and returns one line for each value that was not as expected. */
    verdict: (condition: Watched): string[] => {
      open.delete(condition);
      const ending = condition.when === 'once' ? ' at least once' : '';
      return decided.get(condition) ?? unmet(world, tally, condition).map((line) => line + ending);
    },
  };
};
