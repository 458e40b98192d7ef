/** Checks the forecast of a failover to replicas by running it on a full copy of the datacenter, both without jitter. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isServing, waitsForStorage } from '../../../simulation/domain/machines/vm-status.ts';
import { FAILOVER_KINDS, type ReplicaFailoverChoice } from '../../../simulation/domain/replica/replica.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { differs, withoutChance } from './forecasts.ts';

/** Starts a failover, and returns whether it was accepted. */
export const startFailover = (engine: Engine, vm: VmId, { kind, point }: ReplicaFailoverChoice): boolean => {
  if (kind === 'planned')
    return engine.order('plannedFailover', { vm, shutDown: true, reverse: true, start: true }).ok;
  if (kind === 'unplanned') return engine.order('failOverVm', { vm, point, start: true }).ok;
  const { ok } = engine.order('startTestFailover', { vm, point });
  if (ok) engine.order('startVm', { vm: engine.world.vms[vm].replica!.test!.vm });
  return ok;
};

export const untrueReplicaForecast = (given: Engine, dice: Dice): string[] => {
  const replicated = Object.values(given.world.vms).filter(({ replica }) => replica);
  if (replicated.length === 0) return [];
  const engine = withoutChance(given);
  const { world } = engine;
  const vms = [...new Set([1, 2, 3].map(() => dice.pick(replicated).id))];
  const choice = {
    vms,
    kind: dice.pick(FAILOVER_KINDS),
    point: dice.pick([0, 0, 1]),
    turnOff: 'paused',
  } as const;
  // Few histories end with an unreachable primary, so sometimes cause that.
  const { site } = world.hosts[world.vms[vms[0]].lastHost];
  const lot = choice.kind === 'unplanned' && site ? dice.roll() : 1;
  if (site && lot < 0.7) {
    const { array } = world.luns[world.vms[vms[0]].luns[0]];
    engine.order('injectFault', {
      fault: lot < 0.2 ? { kind: 'arrayDown', array } : { kind: 'siteLoss', site },
    });
    engine.runUntil(world.now + dice.below(10 * MINUTE));
  }
  const forecast = answer(engine, 'replicaForecast', choice);
  if ('ok' in forecast) return [`forecast of a replica: it was refused with ${forecast.because}`];
  const what = (vm: VmId) => `forecast of a replica: of the ${choice.kind} failover of ${vm},`;
  const wrong = forecast.machines.flatMap(({ vm, refusal, turnsOff }) => {
    // An available primary is never turned off.
    if (turnsOff && waitsForStorage(world.vms[vm].phase)) engine.order('turnOffVm', { vm });
    return differs(`${what(vm)} acceptance`, refusal === null, startFailover(engine, vm, choice));
  });
  const ready = forecast.machines.filter(({ readyInMs }) => readyInMs !== null);
  for (const { vm, readyInMs, pointAt, workLostMs } of ready.toSorted(
    (a, b) => a.readyInMs! - b.readyInMs!,
  )) {
    const at = forecast.at + readyInMs!;
    if (choice.kind !== 'test' && at > world.now) {
      engine.runUntil(at - 1);
      wrong.push(...differs(`${what(vm)} availability just before`, false, isServing(world.vms[vm])));
    }
    engine.runUntil(at);
    const { test, lastFailover } = world.vms[vm].replica!;
    const happened =
      choice.kind === 'test'
        ? [test && world.vms[test.vm].phase.kind === 'running', test?.pointAt, 0]
        : [isServing(world.vms[vm]), lastFailover?.pointAt, lastFailover?.workLostMs];
    wrong.push(...differs(`${what(vm)} the outcome`, [true, pointAt, workLostMs], happened));
  }
  return wrong;
};
