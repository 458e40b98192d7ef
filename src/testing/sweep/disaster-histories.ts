/** Separate histories for disasters, so that the other histories' seeds are unaffected. */
import { runToCompletion } from '../../lib/slices.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { planRecovery } from '../../simulation/engine/answers/recovery/plan.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { anyDisaster } from '../../simulation/engine/testing/random-disasters.ts';
import { historyIn, type History, type Opening } from '../../simulation/engine/testing/random-history.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';

/** Strikes, and follows the plan up to a random time. */
const afterDisaster = (dice: Dice): Opening =>
  function* (engine) {
    const { world } = engine;
    yield { name: 'injectFault', args: { fault: anyDisaster(world, dice) } };
    const { steps, backAt } = runToCompletion(planRecovery(world));
    const until = dice.below(backAt + MINUTE);
    for (const { at, name, args } of steps.filter((it) => it.at <= until)) {
      engine.runUntil(at);
      yield { name, args };
    }
    engine.runUntil(until);
  };

export const disasterHistory = (seed: string): History =>
  historyIn(
    randomScenario(seed, 'disaster'),
    diceOf(`${seed}/history`),
    afterDisaster(diceOf(`${seed}/swept`)),
  );
