import { expect, it } from 'vitest';
import type { TimedAction } from '../domain/scenario.ts';
import { datacenter } from '../engine/testing/datacenters.ts';
import { compareRuns, type ComparedRuns } from './compare.ts';
import { finished, historyOf } from './testing/histories.ts';

it('given a change that shifts the ids of added hosts, then each action still finds its host and its cluster', () => {
  const orders: TimedAction[] = [
    ...['A', 'B', 'C'].map((name) => ({ at: 0, do: 'addHost', name }) as const),
    { at: 1_000, do: 'createCluster', name: 'NEW', nodes: ['A', 'B'], ignoreFailedTests: false },
    { at: 2_000, do: 'removeHost', host: 'C' },
    { at: 100_000, do: 'configureHeartbeat', cluster: 'NEW', threshold: 10 },
    { at: 110_000, do: 'injectFault', fault: 'nodePowerLoss', host: 'A' },
  ];
  const history = historyOf(datacenter({ nodes: 2, vmsPerNode: 1 }), orders);
  const { comparison } = finished(
    compareRuns(history, { kind: 'oneMoreNode', name: 'CLUSTER1' }, history.at),
  ) as ComparedRuns;
  // With shifted ids, a node of CLUSTER1 would be named instead, and the first of these actions would be refused.
  expect(comparison.right).toMatchObject({ refused: [], downtimeMs: 0 });
});
