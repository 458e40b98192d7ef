/**
 * Makes a copy of a saved datacenter with neutral names. Nothing of its state is copied, because events and jobs have names
 * inside their sentences: the actions are repeated on the renamed datacenter, and the engine writes all of that again.
 */
import type { Scenario } from '../../../domain/scenario.ts';
import { createEngine, reopenEngine } from '../../../engine/engine.ts';
import { checkInvariants } from '../../../engine/invariants.ts';
import { shownSum } from '../../../engine/kernel/shown-sum.ts';
import { WORLD_VERSION, type World } from '../../../engine/kernel/world.ts';
import { ordersOf } from '../../../engine/random-faults.ts';
import { storedForm, type StoredWorld } from '../../../engine/stored/form.ts';
import type { Saved, SavedBranch } from '../../../protocol/saved.ts';
import { parseScenario } from '../../../scenario/parse.ts';
import { toFile } from '../../../scenario/to-file.ts';
import { openSaved } from '../../timeline/open-saved.ts';
import { save } from '../../timeline/saved.ts';
import { definedNames } from './defined-names.ts';
import { replacerWith } from './fields.ts';
import type { Replacement } from './names.ts';

export type WithoutNames = {
  scenario: Scenario;
  past: Saved;
  /** Whether each branch has all its actions, and each virtual machine the same state, host and downtime. */
  isSame: boolean;
  names: Replacement[];
};

const TITLE = 'Datacenter';
const PARTS = { createEngine, reopenEngine, checkInvariants };

const checked = (scenario: Scenario): Scenario => {
  const read = parseScenario(toFile(scenario));
  if (read.ok) return read.scenario;
  throw new Error(`${read.problems[0].field}: ${read.problems[0].reason}`);
};

/** The checksum of what users saw contains names, so it is compared with the names of the original put back. */
const showsTheSame = (world: World, { state, shown }: Saved): boolean => {
  const { vms, hosts } = (state as StoredWorld).records;
  const before = new Map<string, string>([...vms, ...hosts].map(({ id, name }) => [id, name]));
  const namedBack = <T extends object>(table: T): T =>
    Object.fromEntries(Object.entries(table).map(([id, one]) => [id, { ...one, name: before.get(id) }])) as T;
  return shownSum({ ...world, vms: namedBack(world.vms), hosts: namedBack(world.hosts) }) === shown;
};

const branchName = ({ name }: SavedBranch, place: number): string =>
  name === 'Main' ? name : `Branch ${place + 1}`;

/** `original` has its state, and so has each of its branches. */
export const withoutNames = (file: Scenario, original: Saved): WithoutNames => {
  const lines = [original, ...(original.branches ?? []).flatMap(({ past }) => past ?? [])];
  const names = definedNames(
    file,
    lines.flatMap(({ actions }) => actions),
  );
  const replaced = replacerWith(names);
  const { name: _, ...design } = file;
  // The times of random faults are drawn from the names of their targets, so they become timed actions.
  const timed = { ...design, orders: ordersOf(file), randomFaults: [] };
  const scenario = checked({ ...replaced(timed), name: TITLE });
  const record = { scenario, run: 0, build: original.build, version: WORLD_VERSION, exact: true };
  let isSame = true;

  const repeated = (line: Saved): Saved => {
    const actions = line.actions.map(
      (action) => ({ ...action, args: replaced(action.args) }) as typeof action,
    );
    const opening = { parts: PARTS, record, isToCheck: () => false };
    const { engine, entries } = openSaved(opening, { ...line, actions, state: null });
    if (engine.world.now !== line.at) throw new Error('The actions of its history cannot be repeated.');
    isSame &&= entries.length === actions.length && showsTheSame(engine.world, line);
    return save({ record, entries, engine }, storedForm);
  };

  const past = repeated(original);
  const branches = original.branches?.map((branch, place) => ({
    id: branch.id,
    name: branchName(branch, place),
    forkedAt: branch.forkedAt,
    past: branch.past && repeated(branch.past),
  }));
  return { scenario, past: { ...past, ...(branches && { branches }) }, isSame, names: names.list() };
};
