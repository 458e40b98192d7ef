/** Runs the sweep's share of a swarm. */
import { newResult, SHRUNK, type ShareResult } from '../random-runs/swarm-share.ts';
import { CHECKS } from './checks.ts';
import { disasterHistory } from './disaster-histories.ts';
import { sweptHistory } from './histories.ts';
import { replicaHistory } from './replica-histories.ts';
import { shrinkHistory } from './shrunk.ts';
import { sweep } from './sweep.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { upgradeHistory } from './upgrade-histories.ts';

/**
 * True for seeds that contain the topic, and one in 20 others. Seeds of the fixed sample keep the history that they
 * have in its test.
 */
const isAbout = (seed: string, topic: string): boolean =>
  seed.includes(topic) || (!seed.startsWith('sample-') && diceOf(`${seed}/${topic}s`).below(20) === 0);

const historyFor = (seed: string) => {
  if (!/upgrade|replica/.test(seed) && isAbout(seed, 'disaster')) return disasterHistory(seed);
  if (!seed.includes('upgrade') && isAbout(seed, 'replica')) return replicaHistory(seed);
  return isAbout(seed, 'upgrade') ? upgradeHistory(seed) : sweptHistory(seed);
};

export const checksNamed = (names: readonly string[] = Object.keys(CHECKS)) =>
  Object.fromEntries(Object.entries(CHECKS).filter(([name]) => names.includes(name)));

export const sweepShare = (seeds: readonly string[], names?: readonly string[]): ShareResult => {
  const checks = checksNamed(names);
  const total = { ...newResult(), sweeps: seeds.length };
  for (const seed of seeds) {
    const history = historyFor(seed);
    const wrong = sweep(history, checks, total.tally);
    if (wrong.length === 0) continue;
    const shrunk = total.failures.length < SHRUNK ? shrinkHistory(history, wrong[0]) : null;
    total.failures.push({ seed, wrong, orders: history.journal.length, shrunk });
  }
  return total;
};
