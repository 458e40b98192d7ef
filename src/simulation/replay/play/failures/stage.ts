/** The setup of a datacenter at the instant at which a failure strikes. */
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../../../domain/units.ts';
import { createEngine } from '../../../engine/engine.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { runTimedAction } from '../../../engine/wiring/by-name.ts';
import { foundFaults } from '../../../domain/import/found-faults.ts';
import type { FailureKind } from '../../../domain/failures/strike.ts';
import { withServices } from '../../../domain/failures/rows.ts';

/** By then, a cluster has noticed the faults that an import found. */
export const FAILS_AT: SimMs = 2 * MINUTE;

const TUESDAY = 2;
/** Attackers mostly encrypt outside working hours. */
const TIME_OF = { day: 8.5 * HOUR, night: HOUR };

const startFor = (startsAt: string, failure: FailureKind): string => {
  const date = new Date(`${startsAt.slice(0, 10)}T00:00:00Z`);
  const tuesday = date.getTime() + ((TUESDAY + 7 - date.getUTCDay()) % 7) * DAY;
  const at = tuesday + TIME_OF[failure === 'ransomware' ? 'night' : 'day'] - FAILS_AT;
  return new Date(at).toISOString().slice(0, 19);
};

/** Of the timed actions, only the faults that an import found are kept. */
export const scenarioFor = (setup: Scenario, failure: FailureKind): Scenario => ({
  ...withServices(setup),
  startsAt: startFor(setup.startsAt, failure),
  orders: foundFaults(setup),
  randomFaults: [],
  expect: [],
});

export const worldFor = (setup: Scenario, failure: FailureKind): World => {
  const scenario = scenarioFor(setup, failure);
  const engine = createEngine(scenario);
  for (const action of scenario.orders) runTimedAction(engine, action);
  engine.runUntil(FAILS_AT);
  return engine.world;
};

/** All failures but the attack strike at the same instant, so they share a world. */
export const worldsOf = (setup: Scenario): ((failure: FailureKind) => World) => {
  let day: World | undefined;
  return (failure) =>
    failure === 'ransomware' ? worldFor(setup, failure) : (day ??= worldFor(setup, failure));
};
