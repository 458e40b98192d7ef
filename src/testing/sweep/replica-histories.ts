/** Separate histories for Hyper-V Replica, so that the other histories' seeds are unaffected. */
import { MINUTE } from '../../simulation/domain/units.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { historyIn, type History, type Opening } from '../../simulation/engine/testing/random-history.ts';
import { designed } from '../../simulation/engine/testing/random-replicas.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';

/** Loses the first site, then takes some virtual machines through failover and failback, up to a random step. */
const afterSiteLoss = (dice: Dice): Opening =>
  function* (engine) {
    const { world } = engine;
    const wait = () => engine.runUntil(world.now + dice.below(10 * MINUTE));
    const vms = Object.values(world.vms).flatMap(({ id }) => (dice.roll() < 0.6 ? id : []));
    const steps = dice.below(6);
    wait();
    yield { name: 'injectFault', args: { fault: { kind: 'siteLoss', site: 'site:1' } } };
    wait();
    if (steps < 1) return;
    for (const vm of vms) yield { name: 'failOverVm', args: { vm, point: 0, start: true } };
    wait();
    if (steps < 2) return;
    yield { name: 'healFault', args: { fault: Object.values(world.faults)[0].id } };
    for (const name of (['turnOffReplica', 'markAsReplica', 'reverseVmReplication'] as const).slice(
      0,
      steps - 2,
    )) {
      engine.runUntil(world.now + 10 * MINUTE);
      for (const vm of vms)
        yield { name, args: name === 'reverseVmReplication' ? { vm, start: true } : { vm } };
    }
  };

/**
 * More than half of these histories use a design of New datacenter, the others the sample. A third begin with the loss
 * of a site.
 */
export const replicaHistory = (seed: string): History => {
  const dice = diceOf(`${seed}/swept`);
  const scenario = dice.below(2) === 0 ? randomScenario(seed, 'replica') : designed(seed, dice);
  return historyIn(
    scenario,
    diceOf(`${seed}/history`),
    dice.below(3) === 0 ? afterSiteLoss(dice) : undefined,
  );
};
