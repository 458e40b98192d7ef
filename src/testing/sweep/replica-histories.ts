/** Hyper-V Replica has histories of its own, so that the seeds of the others keep theirs. */
import { fileOf } from '../../domain/new-datacenter/file.ts';
import { usualPool } from '../../domain/new-datacenter/pool.ts';
import { changed, FIRST_VALUES, type FormValues } from '../../domain/new-datacenter/values.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { MINUTE } from '../../domain/units.ts';
import { diceOf, type Dice } from '../../engine/testing/dice.ts';
import { historyIn, type History, type Opening } from '../../engine/testing/random-history.ts';
import { randomScenario } from '../../engine/testing/random-scenario.ts';
import { parseScenario } from '../../scenario/parse.ts';

/** Changes of the form of New datacenter, in their order. */
export const DESIGNS: Partial<FormValues>[][] = [
  [{ os: '2012R2' }, { volumes: 'luns' }],
  [{ os: '2016' }, { volumes: 'smb' }],
  [{ os: '2025' }],
  [{ os: '2022' }, { pool: usualPool(3) }],
];

const designed = (seed: string, dice: Dice): Scenario => {
  const secondSite = dice.pick(['replicaHost', 'replicaCluster'] as const);
  const changes = [...dice.pick(DESIGNS), { secondSite }];
  const read = parseScenario(fileOf(changes.reduce<FormValues>((all, it) => changed(all, it), FIRST_VALUES)));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return { ...read.scenario, seed };
};

/** The way from the loss of the first site back home, for some of the virtual machines, up to a random step. */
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

/** Half are on the sample, and half on a design of New datacenter. A third begin with the loss of a site. */
export const replicaHistory = (seed: string): History => {
  const dice = diceOf(`${seed}/swept`);
  const scenario = dice.below(2) === 0 ? randomScenario(seed, 'replica') : designed(seed, dice);
  return historyIn(
    scenario,
    diceOf(`${seed}/history`),
    dice.below(3) === 0 ? afterSiteLoss(dice) : undefined,
  );
};
