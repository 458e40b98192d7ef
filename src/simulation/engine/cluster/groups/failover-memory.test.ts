import { expect, it } from 'vitest';
import type { ClusterOs } from '../../../domain/versions/cluster-os.ts';
import { MINUTE } from '../../../domain/units.ts';
import { createEngine } from '../../engine.ts';
import { allEvents } from '../../kernel/history.ts';
import { datacenter, nodeName } from '../../testing/datacenters.ts';
import { diceOf } from '../../testing/dice.ts';

const SEEDS = Array.from({ length: 30 }, (_, i) => `memory-${i}`);

/**
 * NODE1 fails with three machines of 8 GB. Of three other hosts of 32 GB, one is drawn that has 6 GB free, and the others
 * have 18 GB each: room for all three, but not on one host.
 */
const failedStarts = (os: ClusterOs, seed: string): number => {
  const dice = diceOf(seed);
  const full = 1 + dice.below(3);
  const scenario = datacenter({
    nodes: 4,
    vmsPerNode: 2,
    os,
    seed,
    randomizeOwners: dice.roll() < 0.7,
    vm: (i) =>
      i < 3
        ? { on: nodeName(0), ramMB: 8_192, preferredOwners: dice.roll() < 0.3 ? [nodeName(full)] : [] }
        : i < 6
          ? { on: nodeName(i - 2), ramMB: i - 2 === full ? 24_576 : 12_288 }
          : { state: 'off' },
  });
  const engine = createEngine(scenario);
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } });
  engine.runUntil(8 * MINUTE);
  return allEvents(engine.world.history).filter(({ kind }) => kind === 'vmStartFailed').length;
};

it.each(['2012R2', '2016', '2025'] as const)(
  'given %s and enough memory, when a node is lost, then no machine is sent to a node that is too full (R-1681)',
  (os) => {
    expect(SEEDS.filter((seed) => failedStarts(os, seed) > 0)).toEqual([]);
  },
);

it('given 2008 R2, then most of the same failovers first try a node that is too full (R-86)', () => {
  expect(SEEDS.filter((seed) => failedStarts('2008R2', seed) > 0).length).toBeGreaterThan(SEEDS.length / 2);
});
