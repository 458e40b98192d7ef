/** The histories that the sweep checks: mostly on the clusters that people run today. */
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { historyIn, type History } from '../../simulation/engine/testing/random-history.ts';
import { randomScenario, type Size } from '../../simulation/engine/testing/random-scenario.ts';
import { smallSamples } from '../datacenters/product-datacenters.ts';

const isFrom2016 = ({ clusters }: Scenario): boolean =>
  OS_KEYS.indexOf(clusters[0].os ?? '2008') >= OS_KEYS.indexOf('2016');

const hasSharedVolume = ({ arrays }: Scenario): boolean =>
  arrays.some(({ luns }) => luns.some(({ kind }) => kind === 'csv'));

/** Draws datacenters until one fits. Changing the odds in `randomScenario` would change every other test's seeds. */
const firstThat = (seed: string, size: Size, fits: (scenario: Scenario) => boolean): Scenario => {
  for (let i = 0; ; i += 1) {
    const scenario = randomScenario(`${seed}/${i}`, size);
    if (fits(scenario)) return scenario;
  }
};

/** Of 20 datacenters, 8 run 2016 or later with a shared volume, 3 have a pool, 6 are samples, and 3 are of any kind. */
export const sweptDatacenter = (seed: string): Scenario => {
  const dice = diceOf(`${seed}/swept`);
  const lot = dice.below(20);
  if (lot < 8) return firstThat(seed, 'small', (it) => isFrom2016(it) && hasSharedVolume(it));
  if (lot < 11) return firstThat(seed, 'pool', isFrom2016);
  return lot < 17 ? { ...dice.pick(smallSamples()), seed } : randomScenario(seed);
};

export const sweptHistory = (seed: string): History =>
  historyIn(sweptDatacenter(seed), diceOf(`${seed}/history`));
