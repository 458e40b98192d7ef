/** The setup of a datacenter at the instant at which a failure strikes, and the failures that can strike it. */
import type { Fault } from '../../../domain/faults.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { FailureKind } from '../../../domain/runbook/runbook.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../../../domain/units.ts';
import { createEngine } from '../../../engine/engine.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { runTimedAction } from '../../../engine/wiring/by-name.ts';
import { foundFaults } from '../../../domain/import/found-faults.ts';
import type { Strike } from '../../../domain/runbook/strike.ts';
import { withServices } from '../../../domain/runbook/rows.ts';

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

export type StagedFailure = { strike: Strike; fault: Fault };

const FAULTS: Record<FailureKind, (world: World) => [subject: string | null, Fault][]> = {
  host: (world) => {
    const used = new Set(runningIn(world).map(({ lastHost }) => lastHost));
    return Array.from(used, (host) => [world.hosts[host].name, { kind: 'nodePowerLoss', host }]);
  },
  array: (world) => {
    const shared = Object.values(world.guestClusters).flatMap(({ lun }) => lun ?? []);
    const luns = [...runningIn(world).flatMap((vm) => vm.luns), ...shared];
    const used = new Set(luns.map((lun) => world.luns[lun].array));
    return Array.from(used, (array) => [world.arrays[array].name, { kind: 'arrayDestroyed', array }]);
  },
  site: ({ sites }) =>
    Object.keys(sites).length === 0
      ? [[null, { kind: 'datacenterDestroyed' }]]
      : Object.values(sites).map(({ id, name }) => [name, { kind: 'siteDestroyed', site: id }]),
  ransomware: () => [[null, { kind: 'ransomwareAttack' }]],
};

const runningIn = ({ vms }: World) => Object.values(vms).filter(isServing);

/** Returns each host and array that has a running machine, each site, or the attack. */
export const failuresIn = (world: World, failure: FailureKind): StagedFailure[] =>
  FAULTS[failure](world).map(([subject, fault]) => ({ strike: { failure, subject }, fault }));
