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
import { laterLibrary } from '../../simulation/domain/machines/library.ts';
import { newestVersionOf } from '../../simulation/domain/versions/versions.ts';
import { newestVersion } from '../../simulation/engine/hardware/version.ts';
import { changesSetup } from '../../simulation/domain/actions/changes-setup.ts';
import { replicaActions } from '../../simulation/engine/testing/random-replicas.ts';
import { likelyAtSites } from '../../simulation/engine/testing/random-sites.ts';
import type { StorageArray } from '../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';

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
const unchangedSetup = (file: Scenario): string[] => leavesFile(createEngine(file).world, file);

/** Faults and their repairs leave nothing in the setup, at any instant. */
const setupAfterFaults = (file: Scenario, seed: string): string[] => {
  const [engine, dice] = [createEngine(file), diceOf(`${seed}/faults`)];
  for (let step = 0; step < 8 && file.vms.length > 0; step += 1) {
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

/** A setup undoes a failover to a replica, and leaves out unfinished machines and half-removed replications. */
const undoneIn = (world: World, { name, luns, testOf, fileWork, replica }: Vm): string[] => {
  if (replica?.removedAt) return [`/vms/${name}/replica/`];
  const isOmitted = testOf !== undefined || fileWork?.kind === 'deploy' || fileWork?.kind === 'setup';
  if (!isOmitted && replica?.mode !== 'Replica') return [];
  const disks = [...luns, ...(replica?.machine.luns ?? [])].map((id) => world.luns[id].name);
  return [name, ...disks].flatMap((it) => [`/${it}/`, ` ${it}/`]);
};

/** The size and speed of a pool follow from its drives, and a setup undoes the failover of an array. */
const derivedIn = (world: World, { name, site, luns, pool, replication }: StorageArray): string[] => {
  const ofLuns = (field: string) => luns.map((id) => `/luns/${world.luns[id].name}/${field}`);
  if (pool)
    return [
      ...['disks', 'writeMBs', 'readMBs', 'iops', 'capacityMB'].map((it) => `/arrays/${name}/${it}`),
      ...ofLuns('preferredController'),
    ];
  if (!replication?.takenOver) return [];
  const isAway = isAwayFromHome(replication, site && world.sites[site].failover);
  return [...ofLuns('preferredController'), ...(isAway ? ['/replication/', ...ofLuns('array')] : [])];
};

/** A datacenter that has got a newer version gains the default library items of that version. */
const gainedIn = (world: World, { clusters, hosts }: Scenario): string[] => {
  const [os, items] = [newestVersion(world), new Set(Object.values(world.library).map(({ name }) => name))];
  if (os === newestVersionOf([...clusters, ...hosts])) return [];
  return laterLibrary(os).flatMap(({ name }) => (items.has(name) ? [] : `/library/${name}/`));
};

/** Returns a test for the settings that a setup, by its rules, does not have as they are now. */
const exemptIn = (world: World, file: Scenario): ((path: string) => boolean) => {
  const paths = [
    ...Object.values(world.vms).flatMap((vm) => undoneIn(world, vm)),
    ...Object.values(world.arrays).flatMap((array) => derivedIn(world, array)),
    ...gainedIn(world, file),
    // A role whose last possible owner was evicted must start on some node.
    ...[...settingsByName(world)].flatMap(([path, owners]) =>
      path.endsWith('/possibleOwners') && owners === '[]' ? path : [],
    ),
  ];
  return (path) => paths.some((part) => path.includes(part));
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
  const isExempt = exemptIn(world, file);
  const lost = differences(healed(world), engine.world).filter(([path]) => !isExempt(path));
  engine.runUntil(0);
  return [...lost.map(([, text]) => text), ...checkInvariants(engine.world)].map((it) => `setup: ${it}`);
};

const ALL_ACTIONS = Object.keys(ACTION_GENERATORS) as (keyof typeof ACTION_GENERATORS)[];

/** Returns a world after some dozen random actions, most of which change its setup. */
const setUpAtRandom = (file: Scenario, seed: string): World => {
  const [engine, dice] = [createEngine(file), diceOf(`${seed}/setup`)];
  const { world } = engine;
  const some = (count: number, names: typeof ALL_ACTIONS) =>
    Array.from({ length: count }, () => dice.pick(names));
  const mix = [
    ...some(12, ALL_ACTIONS.filter(changesSetup)),
    ...some(4, ALL_ACTIONS),
    ...replicaActions(world),
    ...(['shutDownVm', 'turnOffVm', 'injectFault'] as const),
  ];
  engine.runUntil(0);
  // The generators need a virtual machine to choose from.
  for (let step = 0; step < 60 && Object.keys(world.vms).length > 0; step += 1) {
    const action = ACTION_GENERATORS[likelyAtSites(engine, dice) ?? dice.pick(mix)](engine, dice);
    if (action && engine.order(action.name, action.args as never).ok)
      engine.runUntil(world.now + dice.below(dice.pick([1_000, 120_000, 1_800_000])));
  }
  return world;
};

/** Checks all three properties: without a history, after faults alone, and after `world`'s history. */
export const setupProblems = (file: Scenario, seed: string, world = setUpAtRandom(file, seed)): string[] => [
  ...unchangedSetup(file),
  ...setupAfterFaults(file, seed),
  ...setupRoundTrip(world, file),
  ...setupRoundTrip(world, file, true),
];
