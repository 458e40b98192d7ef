/** What is told of a migration or an evacuation before it is ordered is what happens, in datacenters drawn at random. */
import { expect, it } from 'vitest';
import type { HostId, VmId } from '../../../domain/ids.ts';
import { createEngine, fork, type Engine } from '../../engine.ts';
import { answer } from '../queries.ts';
import { randomScenario } from '../../testing/random-scenario.ts';
import { eventsOf } from '../../testing/run.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';

const SEEDS = Array.from({ length: sampleSize(24, 80) }, (_, i) => `forecast ${i}`);
const HOUR = 3_600_000;

/** At rest, and without the jitter of single steps, which nobody can tell. */
const atRest = (seed: string): Engine => {
  const scenario = randomScenario(seed);
  const engine = createEngine({ ...scenario, timing: { ...scenario.timing, jitter: false } });
  engine.runUntil(HOUR);
  return engine;
};

/** How long it was on its way; null where it did not arrive, and nothing where memory was short: that is told apart. */
const migrated = (from: Engine, vm: VmId, to: HostId): number | null | undefined => {
  const engine = fork(from);
  if (!engine.order('quickMigrate', { vm, to }).ok) return null;
  engine.runUntil(from.world.now + HOUR);
  if (eventsOf(engine, 'vmStartFailed').some(({ ids }) => ids.vm === vm)) return undefined;
  const done = eventsOf(engine, 'migrationCompleted').find(({ ids }) => ids.vm === vm);
  return done === undefined ? null : done.at - from.world.now;
};

it('given a quick migration, then it takes as long as predicted, or fails where its processors were predicted not to fit', () => {
  const wrong: string[] = [];
  let arrived = 0;
  for (const seed of SEEDS) {
    const engine = atRest(seed);
    for (const { id: vm, name } of Object.values(engine.world.vms))
      for (const { host, predicted, processorsFit } of answer(engine, 'migrationTargets', { vm }) ?? []) {
        if (predicted === null) continue;
        const predictedMs = predicted.saveMs + predicted.ownerMs + predicted.restoreMs;
        const took = migrated(engine, vm, host);
        if (took === undefined) continue;
        if (took !== null) arrived += 1;
        if (took === null ? processorsFit : !processorsFit || Math.abs(took - predictedMs) > 2)
          wrong.push(`${seed}: ${name} to ${host}: told ${predictedMs}, took ${took}`);
      }
  }
  expect(wrong).toEqual([]);
  expect(arrived).toBeGreaterThan(sampleSize(150, 500));
});

it('given a node that is evacuated, then each machine goes where and when predicted, or stays as predicted', () => {
  const wrong: string[] = [];
  let left = 0;
  for (const seed of SEEDS) {
    const engine = atRest(seed);
    for (const { id: host, name, node } of Object.values(engine.world.hosts)) {
      if (node === null) continue;
      const predictedDepartures = answer(engine, 'departures', { host, machines: 'move' })!.items;
      // Live ones share the network and their memory goes on changing: those times are estimates.
      if (predictedDepartures.some(({ how }) => how !== 'quick')) continue;
      const after = fork(engine);
      if (!after.order('evacuateNode', { host }).ok) continue;
      after.runUntil(engine.world.now + HOUR);
      const done = eventsOf(after, 'migrationCompleted').filter(({ at }) => at > engine.world.now);
      for (const { vm, to, afterMs } of predictedDepartures) {
        const one = done.find(({ ids }) => ids.vm === vm);
        const took = one === undefined ? null : one.at - engine.world.now;
        if (took !== null) left += 1;
        if ((one?.ids.host ?? null) !== to || Math.abs((took ?? 0) - (afterMs ?? 0)) > 2)
          wrong.push(
            `${seed}: ${name}, ${vm}: told ${to} after ${afterMs}, is ${one?.ids.host} after ${took}`,
          );
      }
    }
  }
  expect(wrong).toEqual([]);
  expect(left).toBeGreaterThan(sampleSize(30, 100));
});
