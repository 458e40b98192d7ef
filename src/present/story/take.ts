/** A take is one path through a story: its beats, or its beats up to a question and then the answer. */
import { newTally, type Tally } from '../../simulation/replay/conditions/tally.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import type { StoryAmounts } from '../../simulation/domain/replay/story.ts';
import { createEngine, fork, type Engine } from '../../simulation/engine/engine.ts';

/** `given`: the actions so far, timed from the start of the datacenter. `start` returns the take before any of them. */
export type Take = {
  scenario: Scenario;
  money: StoryAmounts | null;
  engine: Engine;
  tally: Tally;
  given: TimedAction[];
  start: () => Take;
};

export const newTake = (scenario: Scenario, money: StoryAmounts | null): Take => {
  const engine = createEngine(scenario);
  let untouched: Take | undefined;
  const start = () => (untouched ??= newTake(scenario, money));
  return { scenario, money, engine, tally: newTally(engine.world), given: [], start };
};

export const branchOf = (take: Take): Take => ({
  ...take,
  engine: fork(take.engine),
  tally: structuredClone(take.tally),
  given: [...take.given],
});

/** A scenario that repeats the take so far. */
export const scenarioOfTake = ({ scenario, given, engine }: Take): Scenario => ({
  ...scenario,
  orders: [...given],
  expect: [],
  untilMs: engine.world.now,
});
