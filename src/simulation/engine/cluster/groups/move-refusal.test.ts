/** A group that no node can take. */
import { expect, it } from 'vitest';
import { refusalText } from '../../../domain/refusals.ts';
import { MINUTE } from '../../../domain/units.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { accepted, inject } from '../../testing/run.ts';

const reasonOfMove = (engine: Engine): string => {
  const reply = engine.order('moveGroup', { group: engine.world.vms['vm:1']!.group!, to: null });
  return reply.ok ? 'accepted' : refusalText(reply).reason;
};

it('given four nodes that cannot take a group for different reasons, when it is moved, then the refusal has each reason', () => {
  const possibleOwners = ['NODE1', 'NODE2', 'NODE3', 'NODE4'];
  const engine = createEngine(
    datacenter({ nodes: 5, vmsPerNode: 1, vm: (i) => (i === 0 ? { possibleOwners } : {}) }),
  );
  accepted(engine, 'pauseNode', { host: 'host:2' });
  inject(engine, { kind: 'nodePowerLoss', host: 'host:3' });
  inject(engine, { kind: 'hostStorageLoss', host: 'host:4' });
  engine.runUntil(5 * MINUTE);
  expect(reasonOfMove(engine)).toBe(
    'No other node can take VM01: NODE2 is paused; NODE3 is down; NODE4 cannot reach LUN01; NODE5 is not a possible owner.',
  );
});

it('given a cluster of one node, when a group is moved, then the refusal says so', () => {
  const engine = createEngine(datacenter({ nodes: 1, vmsPerNode: 1, quorumModel: 'NM' }));
  expect(reasonOfMove(engine)).toBe('No other node can take VM01: its cluster has only one node.');
});
