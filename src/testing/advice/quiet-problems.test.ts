/** Troubles in which nothing dies (F-70 to F-74), on random histories: plans end them, and slower is never quicker. */
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { runToCompletion } from '../../lib/slices.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { diagnose } from '../../simulation/engine/answers/diagnosis/diagnose.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { serviceProblems } from '../../simulation/engine/business/services/outages.ts';
import type { Engine } from '../../simulation/engine/engine.ts';
import { contentionIn } from '../../simulation/engine/load/contention.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { runRecoveryPlans } from '../../simulation/engine/testing/run-recovery-plans.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../../console/view-models/testing/datacenter.ts';
import { writtenBy } from '../../powershell/programs/event-writers.ts';
import { sampleSize } from '../sample-size.ts';

const SEEDS = Array.from({ length: sampleSize(12, 200) }, (_, n) => `${process.env.SEED ?? 'quiet'} ${n}`);

const wait = (engine: Engine, ms: SimMs): void => engine.runUntil(engine.world.now + ms);
const inject = (engine: Engine, fault: Fault) => accepted(engine, 'injectFault', { fault });

describe.each(SEEDS)('given %s', (seed) => {
  it('when a part is slow, refuses, or keeps a checkpoint, then the diagnosis names it and the plan ends it', () => {
    const dice = diceOf(seed);
    const { engine } = openDatacenter('three-nodes');
    const { id: vm, lastHost: host } = dice.pick(Object.values(engine.world.vms));
    const percent = 1 + dice.below(95);
    const [fault, kind] = dice.pick<[Fault, string]>([
      [{ kind: 'hostSlow', host, percent }, 'slowHost'],
      [{ kind: 'arraySlow', array: 'array:1', percent }, 'slowArray'],
      [
        { kind: 'liveMigrationRefused', host, cause: dice.pick(['kerberos', 'port'] as const) },
        'refusesLive',
      ],
      [{ kind: 'checkpointLeft', vm }, 'checkpointLeft'],
    ]);
    inject(engine, fault);
    wait(engine, dice.below(12 * HOUR));
    expect(diagnose(engine.world).warnings.map((it) => it.kind)).toEqual([kind]);
    runRecoveryPlans(engine);
    expect(diagnose(engine.world)).toMatchObject({ machines: [], warnings: [] });
  });

  it('when a part is slower, then no action and no response is quicker', () => {
    const dice = diceOf(seed);
    const isHost = dice.roll() < 0.5;
    const action = dice.pick(['resetVm', 'quickMigrate', 'liveMigrate', 'backUpVm'] as const);
    const place = dice.below(100);
    const times = [null, 50 + dice.below(45), 20 + dice.below(30)].map((percent) => {
      const { engine } = openDatacenter('three-nodes', { seed });
      const { world } = engine;
      const { id: vm, lastHost: host } = Object.values(world.vms)[place % Object.keys(world.vms).length];
      if (percent !== null)
        inject(
          engine,
          isHost ? { kind: 'hostSlow', host, percent } : { kind: 'arraySlow', array: 'array:1', percent },
        );
      const { factor } = contentionIn(world).at(world.now)(vm);
      const to = Object.values(world.hosts).find(({ id }) => id !== host)!.id;
      accepted(engine, action, { vm, to });
      do wait(engine, SECOND);
      while (!isServing(world.vms[vm]) || Object.values(world.jobs).some(({ state }) => state === 'running'));
      return { factor, ms: world.now };
    });
    expect(times[0].factor < times[1].factor && times[1].factor < times[2].factor).toBe(true);
    expect(times.map(({ ms }) => ms)).toEqual(times.map(({ ms }) => ms).sort((a, b) => a - b));
  });
});

it('given encrypted data and a checkpoint that a backup left before, then only the plan touches it, to restore it', () => {
  const { engine } = openDatacenter('three-nodes');
  const { id: vm } = Object.values(engine.world.vms)[0];
  inject(engine, { kind: 'checkpointLeft', vm });
  wait(engine, 3 * MINUTE);
  inject(engine, { kind: 'dataEncrypted', vm });
  expect(diagnose(engine.world).warnings.filter(({ action }) => action !== null)).toEqual([]);
  runRecoveryPlans(engine);
  expect(diagnose(engine.world)).toMatchObject({ machines: [], warnings: [] });
});

it('given a host on a slow array, when its machines leave, then its past disk times stay as they were', () => {
  const { engine } = openDatacenter('three-nodes');
  inject(engine, { kind: 'arraySlow', array: 'array:1', percent: 50 });
  wait(engine, 10 * MINUTE);
  const timesOf = () =>
    answer(engine, 'loadHistory', { of: 'host:1', period: 'hour', withDiskTime: true })!.diskMs!;
  const before = timesOf();
  accepted(engine, 'evacuateNode', { host: 'host:1' });
  wait(engine, 20 * MINUTE);
  expect(engine.world.hosts['host:1'].vms).toEqual([]);
  expect(timesOf().slice(0, -20)).toEqual(before.slice(20));
  expect(timesOf().at(-1)).toBeLessThan(before.at(-1)!);
});

it('given a slow array, when it is fixed, then users notice that within 5 s', () => {
  const { engine } = openDatacenter('reference');
  inject(engine, { kind: 'arraySlow', array: 'array:1', percent: 10 });
  wait(engine, 10 * MINUTE + 17 * SECOND);
  const troubled = () => runToCompletion(serviceProblems(engine.world)).troubled;
  expect(troubled()).not.toEqual([]);
  accepted(engine, 'healEverything', {});
  wait(engine, 5 * SECOND);
  expect(troubled()).toEqual([]);
});

it('given a refused live migration, then the node that the machine was to leave logs event 21502', () => {
  const { engine, state } = openDatacenter('three-nodes');
  const { id: vm, lastHost: from } = Object.values(engine.world.vms)[0];
  const hosts = Object.values(engine.world.hosts);
  inject(engine, { kind: 'liveMigrationRefused', host: from, cause: 'kerberos' });
  accepted(engine, 'liveMigrate', { vm, to: hosts.find(({ id }) => id !== from)!.id });
  wait(engine, MINUTE);
  const { events } = state();
  const logging = hosts.filter((host) => writtenBy(host, events).some(({ event }) => event.id === 21502));
  expect(logging.map(({ id }) => id)).toEqual([from]);
});
