/** The forecasts for the drives and the space of a pool: against figures by hand, and against what then happens. */
import { expect, it } from 'vitest';
import type { PlannedAction } from '../../simulation/domain/forecasts/action-forecast.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { stateHash } from '../../simulation/engine/kernel/hash.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { inject } from '../../simulation/engine/testing/run.ts';
import { mibOf, poolScenario } from '../datacenters/pool-files.ts';
import { sampleSize } from '../sample-size.ts';
import { anyPoolChange, comparedForecast, take } from '../sweep/checks/forecasts.ts';

const forecast = (engine: Engine, planned: PlannedAction) => answer(engine, 'actionForecast', planned);

/** Each of the 16 drives of 2,000 GB holds 1,800 GB of a volume of 9,600 GB. */
const fourServers = (gb: number) => createEngine(poolScenario({ servers: 4, volumes: [{ gb }] }));

it.each([
  ['driveFailure', HOUR],
  ['drivePulled', HOUR + 15 * MINUTE],
] as const)('given %s with 1,800 GB, then the repair at 500 MB/s is over after %i ms', (action, ms) => {
  const { pool, machines } = forecast(fourServers(9_600), { action, host: 'host:1' });
  expect([pool, machines]).toMatchObject([{ outcome: 'repaired', spare: 1, lost: [] }, []]);
  expect(pool!.healthyAfter! / ms).toBeCloseTo(1, 4);
  expect(pool!.freeMB / mibOf(1_200)).toBeCloseTo(1, 4);
});

it('given no reserve, then a failed drive waits for space, and a new drive lets the repair run', () => {
  const engine = fourServers(10_400);
  expect(forecast(engine, { action: 'driveFailure', host: 'host:1' }).pool).toMatchObject({
    outcome: 'needsSpace',
    healthyAfter: null,
    freeMB: 0,
  });
  inject(engine, { kind: 'driveFailure', host: 'host:1' });
  const { pool } = forecast(engine, { action: 'addDrive', host: 'host:2' });
  expect(pool!.healthyAfter! / (65 * MINUTE)).toBeCloseTo(1, 4);
});

it('given a two-way mirror that is being repaired, then only a drive of the other server costs the volume', () => {
  const engine = createEngine(poolScenario({ servers: 2 }));
  inject(engine, { kind: 'driveFailure', host: 'host:1' });
  const lostBy = (host: HostId) => forecast(engine, { action: 'driveFailure', host }).pool!.lost;
  expect([lostBy('host:1'), lostBy('host:2')]).toEqual([[], ['lun:1']]);
});

it('given an array, or an id that does not exist, then the forecast is the refusal', () => {
  const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
  const plans: PlannedAction[] = [
    { action: 'driveFailure', host: 'host:1' },
    { action: 'driveFailure', host: 'host:9' },
    { action: 'poolFill', array: 'array:1' },
    { action: 'poolFill', array: 'array:9' },
  ];
  expect(plans.map((planned) => forecast(engine, planned).refusal?.because)).toEqual([
    'host-without-pool',
    'unknown-host',
    'array-is-no-pool',
    'unknown-array',
  ]);
});

const anyHost = ({ world }: Engine, dice: Dice) => dice.pick(Object.keys(world.hosts)) as HostId;

it('given random damage, when a predicted change is made, then the pool fares as predicted', () => {
  const met = new Set<string>();
  for (let n = 0; n < sampleSize(40, 1_000); n += 1) {
    const dice = diceOf(`pool forecast ${n}`);
    const volumes = [{ gb: dice.pick([400, 6_000]) }];
    const engine = createEngine(
      poolScenario({ servers: 2 + dice.below(3), volumes, pool: { cacheDrives: 2 } }),
    );
    const { world } = engine;
    for (let step = dice.below(3); step > 0; step -= 1) {
      if (dice.roll() < 0.7) take(engine, anyPoolChange(engine, dice));
      else engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: anyHost(engine, dice) } });
      engine.runUntil(world.now + dice.pick([0, MINUTE, 20 * MINUTE]));
    }
    const hash = stateHash(world);
    const { told, untrue } = comparedForecast(engine, anyPoolChange(engine, dice));
    expect([n, untrue, stateHash(world)]).toEqual([n, [], hash]);
    const { pool } = told;
    if (!pool) continue;
    met.add(pool.lost.length > 0 ? 'lost' : pool.outcome);
  }
  expect([...met]).toEqual(expect.arrayContaining(['healthy', 'needsSpace', 'repaired', 'waits']));
});
