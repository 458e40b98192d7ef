/** The sweep's share of a swarm. */
import { newResult, SHRUNK, type ShareResult } from '../swarm-share.ts';
import { sweptHistory } from './histories.ts';
import { shrinkHistory } from './shrunk.ts';
import { sweep } from './sweep.ts';

export const sweepShare = (seeds: readonly string[]): ShareResult => {
  const total = { ...newResult(), sweeps: seeds.length };
  for (const seed of seeds) {
    const history = sweptHistory(seed);
    const wrong = sweep(history);
    if (wrong.length === 0) continue;
    const shrunk = total.failures.length < SHRUNK ? shrinkHistory(history, wrong[0]) : null;
    total.failures.push({ seed, wrong, orders: history.journal.length, shrunk });
  }
  return total;
};
