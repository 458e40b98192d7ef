/** Plays a staged failure with the engine's recovery plan, and returns its course as actions. */
import { refusalText } from '../../../domain/refusals.ts';
import {
  isSameStrike,
  type Strike,
  isEveryday,
  type RunbookStrike,
} from '../../../domain/failures/strike.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { timedActionOf } from '../../../engine/answers/recovery/describe.ts';
import {
  playDisasterOn,
  type DisasterOptions,
  type PlayedDisaster,
} from '../../../engine/answers/recovery/play-disaster.ts';
import { nameIn } from '../../../engine/checks/names.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { namedAction } from '../named-action.ts';
import { scenarioFor, worldFor } from './stage.ts';
import type { DisasterOutcome } from '../../../domain/backup/outcome.ts';
import type { ServiceRow } from '../../../domain/failures/judge.ts';
import { neededBy } from '../../../engine/answers/recovery/rebuild-order.ts';
import { holdsData } from '../../../domain/backup/disaster.ts';
import { failuresIn, type StagedFailure } from './cases.ts';
import type { Schedule } from '../../../engine/answers/recovery/disaster-steps.ts';
import { everydayRecoveryOf } from './everyday.ts';
import { withServices } from '../../../domain/failures/rows.ts';

export const playStaged = (
  world: World,
  staged: StagedFailure,
  { onWaiting, ...options }: DisasterOptions & Pick<Schedule, 'onWaiting'> = {},
): PlayedDisaster => {
  const recover = isEveryday(staged.strike.failure)
    ? everydayRecoveryOf(world, staged, onWaiting)
    : undefined;
  const result = playDisasterOn(world, staged.fault, { ...options, recover });
  if ('outcome' in result) return result;
  throw new Error(refusalText(result).reason);
};

/**
 * Returns the services that stay down after a failure without a way back, and otherwise none. A failure has a way back
 * if any service returns with its work; reinstalled servers without data do not count.
 */
export const hopelessIn = (
  before: World,
  { services }: DisasterOutcome,
  rows: readonly ServiceRow[],
): string[] => {
  const needed = neededBy(before);
  const own = services.filter(({ name }) => rows.some((row) => row.name === name));
  const isSaved = own.some(
    ({ name, downtimeMs }) => downtimeMs && [...needed.get(name)!].some((vm) => holdsData(before.vms[vm])),
  );
  return isSaved ? [] : own.flatMap(({ name, downtimeMs }) => (downtimeMs === null ? name : []));
};

export const stagedIn = (world: World, strike: Strike): StagedFailure => {
  const failure = failuresIn(world, strike.failure).find((it) => isSameStrike(it.strike, strike));
  if (!failure) throw new Error(`${strike.subject} is no longer part of the datacenter.`);
  return failure;
};

/** Returns the world just before a failure, and every action from the failure to the end of the recovery. */
export const courseIn = (world: World, failure: StagedFailure, played = playStaged(world, failure)) => {
  const { outcome, orders, world: after } = played;
  const { failsAt, endsAt, steps, services } = outcome;
  const strikes =
    failure.fault && ({ at: failsAt, name: 'injectFault', args: { fault: failure.fault } } as const);
  return {
    world,
    failsAt,
    // Users may need some time to reconnect after the last machine is back.
    endsAt: Math.max(
      endsAt,
      orders.at(-1)?.at ?? 0,
      // A host is still being emptied after the last stop that anybody notices.
      failure.fault ? 0 : after.now,
      ...services.map(({ backAfterMs }) => failsAt + (backAfterMs ?? 0)),
    ),
    orders: strikes ? [strikes, ...orders] : orders,
    steps,
  };
};

export const courseOf = (setup: Scenario, strike: Strike) => {
  const world = worldFor(setup, strike.failure);
  return courseIn(world, stagedIn(world, strike));
};

/** Proposed services get shares of the staff as users, so that a file without the entered figures does not tell its size. */
const withSharesOfStaff = (setup: Scenario): Scenario => {
  if (setup.services || !setup.money) return setup;
  const { employees: _employees, headCounts: _headCounts, ...others } = setup.money;
  const { services } = withServices({ ...setup, money: others });
  return { ...setup, services, money: { ...setup.money, headCounts: false } };
};

/** Returns a failure in the terms of a datacenter file. `fault` and `steps` on `scenario` give its results. */
export const fileOf = (setup: Scenario, strike: RunbookStrike, course = courseOf(setup, strike)) => {
  const { world, failsAt, endsAt, orders, steps } = course;
  return {
    scenario: scenarioFor(withSharesOfStaff(setup), strike.failure),
    failsAt,
    endsAt,
    fault: namedAction(world, orders[0]),
    steps: steps.map((step) => timedActionOf(step, nameIn(world))),
  };
};
