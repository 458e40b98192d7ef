/** Separate histories for rolling upgrades, so that the other histories' seeds are unaffected. */
import { MINUTE } from '../../simulation/domain/units.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { historyIn, type History, type Opening } from '../../simulation/engine/testing/random-history.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import { UPGRADE_GENERATORS, upgradeStep } from '../../simulation/engine/testing/random-upgrades.ts';

/** Mostly begins with the job, and then takes a few steps by hand. */
const upgrading = (dice: Dice): Opening =>
  function* (engine) {
    const wait = (minutes: number) => engine.runUntil(engine.world.now + dice.below(minutes * MINUTE));
    if (dice.roll() < 0.75) {
      yield UPGRADE_GENERATORS.upgradeCluster(engine, dice);
      wait(45);
    }
    for (let steps = dice.below(6); steps > 0; steps -= 1) {
      yield upgradeStep(engine, dice);
      wait(8);
    }
  };

export const upgradeHistory = (seed: string): History =>
  historyIn(randomScenario(seed, 'upgrade'), diceOf(`${seed}/history`), upgrading(diceOf(`${seed}/swept`)));
