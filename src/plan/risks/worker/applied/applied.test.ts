import { expect, it } from 'vitest';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { shownChecksum } from '../../../../simulation/engine/kernel/shown-checksum.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import type { SavedAction } from '../../../../simulation/protocol/saved.ts';
import { createPlayer } from '../../../../simulation/replay/play/player.ts';
import { applied, type AppliedDatacenter } from './answer.ts';

const played = ({ scenario, actions, at }: AppliedDatacenter) => {
  const engine = createEngine(scenario);
  const steps = actions.map((action) => ({
    at: action.at,
    take: () => expect(engine.order(action.name, action.args).ok).toBe(true),
  }));
  createPlayer(engine, steps).runUntil(at);
  return engine.world;
};

const OFF = { at: 1_000, do: 'turnOffVm', vm: 'VM01' } as const;
const scenario = { ...datacenter({ nodes: 3, vmsPerNode: 1 }), orders: [OFF] };
const actions: SavedAction[] = [
  { at: 1_000, name: 'turnOffVm', args: { vm: 'vm:1' }, order: 0 },
  { at: 2_000, name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host: 'host:2' } } },
];
const before = { scenario, actions, at: 10 * MINUTE };
const history = { ...before, shown: shownChecksum(played(before)) };

it('given a history, when a node is added, then the same actions lead to the same time in the larger datacenter', () => {
  const made = applied(history, {
    repairs: false,
    changes: [{ kind: 'oneMoreNode', name: 'CLUSTER1' }],
  }) as AppliedDatacenter;
  expect([made.actions, made.at, made.scenario.orders]).toEqual([actions, before.at, [OFF]]);
  expect(Object.values(played(made).hosts).map(({ power }) => power.kind)).toEqual(['on', 'off', 'on', 'on']);
});

it('given a repair as the remedy, then its actions follow those of the history', () => {
  const made = applied(history, { repairs: true, changes: [] }) as AppliedDatacenter;
  expect(Object.values(played(made).hosts).map(({ power }) => power.kind)).toEqual(['on', 'on', 'on']);
});

it('given a change that does not apply, then the answer is the reason', () => {
  expect(applied(history, { repairs: false, changes: [{ kind: 'witness', name: 'Other' }] })).toEqual({
    reason: 'This datacenter has no cluster named Other.',
  });
});
