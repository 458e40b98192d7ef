import { expect, it } from 'vitest';
import type { HostId, VmId } from '../../../domain/ids.ts';
import { timeLeftMs } from '../../../domain/machines/countdown.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { smallSamples } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { createEngine } from '../../engine.ts';
import { diceOf } from '../../testing/dice.ts';
import { ACTION_GENERATORS } from '../../testing/random-actions.ts';
import { countdownsIn } from './countdowns.ts';

const DISTURBANCES = [
  'pauseNode',
  'evacuateNode',
  'evictNode',
  'shutDownHost',
  'restartHost',
  'saveVm',
] as const;

/** Starts a migration, disturbs it, and plays on. Returns how it ends if it still had a countdown after the disturbance. */
const endOfCounted = (seed: string): string | null => {
  const dice = diceOf(seed);
  const engine = createEngine({ ...dice.pick(smallSamples()), seed, orders: [] });
  const { world } = engine;
  const [vm, to] = [dice.pick(Object.keys(world.vms)) as VmId, dice.pick(Object.keys(world.hosts)) as HostId];
  if (!engine.order(dice.pick(['quickMigrate', 'liveMigrate'] as const), { vm, to }).ok) return null;
  engine.runUntil(dice.below(12 * SECOND));
  const action = ACTION_GENERATORS[dice.below(2) === 0 ? 'injectFault' : dice.pick(DISTURBANCES)](
    engine,
    dice,
  );
  if (!action || !engine.order(action.name, action.args as never).ok) return null;
  engine.runUntil(world.now + SECOND);
  const { migration } = world.vms[vm];
  if (!migration || timeLeftMs(countdownsIn(world).migration[vm], world.now) === null) return null;
  engine.runUntil(world.now + 15 * MINUTE);
  return world.migrations[migration].phase.kind;
};

it('given a fault or an action during a migration, then it has a countdown only if it will succeed', () => {
  const seeds = Array.from({ length: sampleSize(400, 8_000) }, (_, run) => `disturbed-${run}`);
  const ends = Object.groupBy(seeds, (seed) => endOfCounted(seed) ?? 'none');
  expect(ends.failed).toBeUndefined();
  expect(ends.completed!.length).toBeGreaterThan(10);
}, 120_000);
