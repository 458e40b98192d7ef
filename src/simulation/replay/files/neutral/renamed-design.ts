/** Gives a datacenter its neutral names. All exports start here, so that an object has the same name in each. */
import { namesInFilesOf, NO_NAMES } from '../../../domain/import/names-in-files.ts';
import { hasRealNames } from '../../../domain/import/real-names.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { timedActionsOf } from '../../../engine/random-faults.ts';
import type { Saved, SavedAction, SavedBranch } from '../../../protocol/saved.ts';
import { parseScenario } from '../../../scenario/parse.ts';
import { toFile } from '../../../scenario/to-file.ts';
import { definedNames } from './defined-names.ts';
import { replacerWith } from './fields.ts';

/** The actions of all branches. */
export type SavedHistory = Pick<Saved, 'actions' | 'branches'>;

export const NEUTRAL_TITLE = 'Datacenter';

const checked = (scenario: Scenario): Scenario => {
  const read = parseScenario(toFile(scenario));
  if (read.ok) return read.scenario;
  throw new Error(`${read.problems[0].field}: ${read.problems[0].reason}`);
};

export const branchName = ({ name }: SavedBranch, index: number): string =>
  name === 'Main' ? name : `Branch ${index + 1}`;

export const renamedDesign = (file: Scenario, { actions, branches = [] }: SavedHistory = { actions: [] }) => {
  const journal = [...actions, ...branches.flatMap(({ past }) => past?.actions ?? [])];
  const names = definedNames(file, journal);
  const replaced = replacerWith(names);
  const { name, namesInFiles: _, ...design } = file;
  // The times of random faults are drawn from the names of their targets, so they become timed actions.
  const timed = { ...design, orders: timedActionsOf(file), randomFaults: [] };
  const scenario = checked({
    ...replaced(timed),
    name: NEUTRAL_TITLE,
    ...(namesInFilesOf(file) && { namesInFiles: NO_NAMES }),
    ...(hasRealNames(file) && { realNames: false }),
  });
  const renamedAction = <A extends Pick<SavedAction, 'at'> & { args: object }>(action: A): A => ({
    ...action,
    args: replaced(action.args),
  });
  // Visits all actions up front, because some names are numbered when they are first seen.
  journal.forEach(renamedAction);
  names.note(name, NEUTRAL_TITLE);
  branches.forEach((branch, index) => names.note(branch.name, branchName(branch, index)));
  return {
    scenario,
    replaced,
    renamedAction,
    table: () => ({ names: names.list(), others: names.others() }),
  };
};
