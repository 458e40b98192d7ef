/** Plays one failure with the engine's recovery plan, and reads the result by names. */
import { refusalText } from '../../../simulation/domain/refusals.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import {
  playDisasterOn,
  type PlayedDisaster,
} from '../../../simulation/engine/answers/recovery/play-disaster.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { isSameStrike, type Play, type ServiceResult, type ServiceRow, type Strike } from '../model/table.ts';
import { fatesIn } from './copies.ts';
import { failuresIn, worldFor, type StagedFailure } from './stage.ts';
import { readRecovery } from './steps.ts';

const played = (world: World, { fault }: StagedFailure): PlayedDisaster => {
  const result = playDisasterOn(world, fault);
  if ('outcome' in result) return result;
  throw new Error(refusalText(result).reason);
};

export const playFailure = (world: World, failure: StagedFailure, rows: readonly ServiceRow[]): Play => {
  const result = played(world, failure);
  const { machines, services, copies } = result.outcome;
  const impacts = new Map(services.map((it) => [it.name, it]));
  const { steps, waits } = readRecovery(world, result, failure, rows);
  return {
    strike: failure.strike,
    services: rows.map(({ name }): ServiceResult => {
      const { downtimeMs, worstLostWorkMs: lostWorkMs } = impacts.get(name)!;
      const { waitsFor = downtimeMs === null ? 'staysDown' : 'nothing', lastMachine = null } =
        waits.get(name) ?? {};
      return { downtimeMs, lostWorkMs, waitsFor: lostWorkMs === null ? 'noCopy' : waitsFor, lastMachine };
    }),
    steps,
    withoutCopy: machines.flatMap(({ vm, lostWorkMs }) => (lostWorkMs === null ? world.vms[vm].name : [])),
    fates: fatesIn(world, copies),
  };
};

/** Returns the world just before a failure of the table, and every action from the failure to the end of the recovery. */
export const courseOf = (setup: Scenario, strike: Strike) => {
  const world = worldFor(setup, strike.failure);
  const failure = failuresIn(world, strike.failure).find((it) => isSameStrike(it.strike, strike));
  if (!failure) throw new Error(`${strike.subject} is no longer part of the datacenter.`);
  const { failsAt, endsAt, steps, services } = played(world, failure).outcome;
  return {
    world,
    failsAt,
    // Users may need some time to reconnect after the last machine is back.
    endsAt: Math.max(
      endsAt,
      steps.at(-1)?.at ?? 0,
      ...services.map(({ downtimeMs }) => failsAt + (downtimeMs ?? 0)),
    ),
    strikes: { at: failsAt, name: 'injectFault', args: { fault: failure.fault } } as const,
    steps,
  };
};
