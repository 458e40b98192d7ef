/** What Continuity calculates in a worker. */
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { timedActionOf } from '../../../simulation/engine/answers/recovery/describe.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import { namedAction } from '../../../simulation/replay/play/named-action.ts';
import type { Strike } from '../model/table.ts';
import { courseOf } from './play.ts';
import { scenarioFor } from './stage.ts';
import { continuityOf } from './table.ts';

/** Returns a failure of the table in the terms of a datacenter file. `fault` and `steps` on `scenario` give its cells. */
const fileOf = (setup: Scenario, strike: Strike) => {
  const { world, failsAt, endsAt, strikes, steps } = courseOf(setup, strike);
  return {
    scenario: scenarioFor(setup, strike.failure),
    failsAt,
    endsAt,
    fault: namedAction(world, strikes),
    steps: steps.map((step) => timedActionOf(step, nameIn(world))),
  };
};

export const continuityTasks = { continuityOf, fileOf };

export type ContinuityTasks = typeof continuityTasks;
