/**
 * Copies a saved datacenter with neutral names and without entered money. Its state is not copied, because the texts of events and jobs contain
 * names. Instead, the actions are replayed on the renamed datacenter, and the engine regenerates the state.
 */
import { designWithoutMoney, journalWithoutMoney } from '../../../domain/business-figures/entered-money.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { createEngine, reopenEngine } from '../../../engine/engine.ts';
import { checkInvariants } from '../../../engine/invariants.ts';
import { shownChecksum } from '../../../engine/kernel/shown-checksum.ts';
import { WORLD_VERSION, type World } from '../../../engine/kernel/world.ts';
import { storedForm, type StoredWorld } from '../../../engine/stored/form.ts';
import type { Replacement } from '../../../../lib/format/renamer.ts';
import type { Saved } from '../../../protocol/saved.ts';
import { openSaved } from '../../timeline/open-saved.ts';
import { save } from '../../timeline/saved.ts';
import { branchName, renamedDesign, type SavedHistory } from './renamed-design.ts';

export type WithoutNames = {
  scenario: Scenario;
  past: Saved;
  /** Whether each branch has all its actions, and each virtual machine the same state, host and downtime. */
  isSame: boolean;
  names: Replacement[];
};

const PARTS = { createEngine, reopenEngine, checkInvariants };

/**
 * Compares with the saved checksum of the visible state. That checksum covers names, so the original names are put back
 * first.
 */
const showsTheSame = (world: World, { state, shown }: Saved): boolean => {
  const { vms, hosts } = (state as StoredWorld).records;
  const before = new Map<string, string>([...vms, ...hosts].map(({ id, name }) => [id, name]));
  const namedBack = <T extends object>(table: T): T =>
    Object.fromEntries(Object.entries(table).map(([id, one]) => [id, { ...one, name: before.get(id) }])) as T;
  return shownChecksum({ ...world, vms: namedBack(world.vms), hosts: namedBack(world.hosts) }) === shown;
};

/** Without its amounts, a change of the cost figures or of the proposal may change nothing, and is then refused. */
const countOf = (actions: readonly { name: string }[]): number =>
  actions.filter(({ name }) => name !== 'configureMoney' && name !== 'setProposal').length;

/** `original` and each of its branches must include their state. If it ends in the past, `whole` is the entire history. */
export const withoutNames = (
  file: Scenario,
  original: Saved,
  whole: SavedHistory = original,
): WithoutNames => {
  const design = designWithoutMoney(file, whole);
  const { scenario, renamedAction, table } = renamedDesign(design, whole);
  const record = { scenario, run: 0, build: original.build, version: WORLD_VERSION, exact: true };
  let isSame = true;

  const repeated = (line: Saved): Saved => {
    const journal = design === file ? line.actions : journalWithoutMoney(line.actions, file.orders);
    const actions = journal.map(renamedAction);
    const opening = { parts: PARTS, record, isToCheck: () => false };
    const { engine, entries } = openSaved(opening, { ...line, actions, state: null });
    if (engine.world.now !== line.at) throw new Error('The actions of its history cannot be repeated.');
    const repeats = entries.map(({ entry }) => entry);
    isSame &&= countOf(repeats) === countOf(actions) && showsTheSame(engine.world, line);
    return save({ record, entries, engine }, storedForm);
  };

  const past = repeated(original);
  const branches = original.branches?.map((branch, index) => ({
    id: branch.id,
    name: branchName(branch, index),
    forkedAt: branch.forkedAt,
    past: branch.past && repeated(branch.past),
  }));
  return { scenario, past: { ...past, ...(branches && { branches }) }, isSame, names: table().names };
};
