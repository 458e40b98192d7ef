/** The properties of `setupOf`, for any datacenter and history. Each function returns the violations. */
import { same } from '../../lib/same.ts';
import { isAwayFromHome } from '../../simulation/domain/array-replication/replication.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { DAY } from '../../simulation/domain/units.ts';
import { createEngine, restoreEngine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { copy } from '../../simulation/engine/kernel/copy.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { setupOf } from '../../simulation/replay/setup/setup-of.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { settingsByName } from './settings-by-name.ts';

const differences = (expected: World, found: World): [path: string, text: string][] => {
  const [before, after] = [settingsByName(expected), settingsByName(found)];
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((path) =>
    before.get(path) === after.get(path)
      ? []
      : [[path, `${path} was ${before.get(path)}, and is ${after.get(path)}`]],
  );
};

const leavesFile = (world: World, file: Scenario): string[] => {
  const setup = setupOf(world, file);
  if (same(setup, file)) return [];
  const changed = differences(createEngine(file).world, createEngine(setup).world);
  return [`setup: not the file. ${changed.map(([, text]) => text).join('; ')}`];
};

/** A datacenter that was just built has its file as its setup. */
export const unchangedSetup = (file: Scenario): string[] => leavesFile(createEngine(file).world, file);

/** Faults and their repairs leave nothing in the setup, at any instant. */
export const setupAfterFaults = (file: Scenario, seed: string): string[] => {
  const [engine, dice] = [createEngine(file), diceOf(`${seed}/faults`)];
  for (let step = 0; step < 8; step += 1) {
    const action = ACTION_GENERATORS[dice.roll() < 0.75 ? 'injectFault' : 'healFault'](engine, dice);
    if (action) engine.order(action.name, action.args as never);
    engine.runUntil(engine.world.now + dice.below(dice.pick([1_000, 60_000, 600_000, DAY / 4])));
    const wrong = leavesFile(engine.world, file);
    if (wrong.length > 0) return wrong;
  }
  return [];
};

/** Healing can finish work that a fault held up, so only the value that a fault overwrites is taken from it. */
const healed = (world: World): World => {
  const engine = restoreEngine(copy(world));
  for (const { id, fault } of Object.values(world.faults))
    if (fault.kind === 'prUnsupported') engine.order('healFault', { fault: id });
  return engine.world;
};

/** Returns a test for the settings that a setup does not have as they are now, because it undoes or omits them. */
const exemptIn = (world: World): ((path: string) => boolean) => {
  const paths: string[] = [];
  const lunPaths = (ids: readonly string[]) =>
    ids.flatMap((id) => [
      `/luns/${world.luns[id].name}/`,
      `Disk ${world.luns[id].name}/`,
      `csv ${world.luns[id].name}/`,
    ]);
  for (const { name, luns, testOf, fileWork, replica } of Object.values(world.vms)) {
    const isOmitted = testOf !== undefined || fileWork?.kind === 'deploy' || fileWork?.kind === 'setup';
    if (replica?.removedAt) paths.push(`/vms/${name}/replica/`);
    else if (isOmitted || replica?.mode === 'Replica')
      paths.push(`/vms/${name}/`, ` ${name}/`, ...lunPaths([...luns, ...(replica?.machine.luns ?? [])]));
  }
  for (const { replication, site, luns, name, pool } of Object.values(world.arrays)) {
    // The size and speed of a pool follow from its servers.
    if (pool)
      paths.push(
        ...['disks', 'writeMBs', 'readMBs', 'iops', 'capacityMB'].map((it) => `/arrays/${name}/${it}`),
      );
    if (!replication?.takenOver) continue;
    const isAway = isAwayFromHome(replication, site && world.sites[site].failover);
    paths.push(...luns.map((id) => `/luns/${world.luns[id].name}/preferredController`));
    if (isAway) paths.push('/replication/', ...luns.map((id) => `/luns/${world.luns[id].name}/array`));
  }
  // The addresses of the pools follow from the place of a machine in its file.
  return (path) => path.endsWith('/mac') || paths.some((part) => path.includes(part));
};

/** The setup is a valid file, whose world is sound and has the same settings. */
export const setupRoundTrip = (world: World, file: Scenario, asPlaced = false): string[] => {
  let setup: Scenario;
  try {
    setup = setupOf(world, file, { asPlaced });
  } catch (error) {
    return [`setup: ${(error as Error).message}`];
  }
  const read = parseScenario(JSON.parse(JSON.stringify(toFile(setup))));
  if (!read.ok) return [`setup: ${read.problems[0].field}: ${read.problems[0].reason}`];
  const engine = createEngine(read.scenario);
  const isExempt = exemptIn(world);
  const lost = differences(healed(world), engine.world).filter(([path]) => !isExempt(path));
  engine.runUntil(0);
  return [...lost.map(([, text]) => text), ...checkInvariants(engine.world)].map((it) => `setup: ${it}`);
};
