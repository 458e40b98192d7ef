/** Checks that free-form names in a datacenter file have a readable character. */
import { isReadable, READABLE_RULE } from '../../domain/names.ts';
import type { Scenario, TimedAction } from '../../domain/scenario.ts';
import { fieldOf, type FieldPath, type ScenarioProblem } from '../problems.ts';

type Named = { path: FieldPath; name: string };

const classesOf = (path: FieldPath, names: readonly string[] = []): Named[] =>
  names.map((name, i) => ({ path: [...path, 'antiAffinity', i], name }));

const namesCreatedBy = (action: TimedAction, i: number): Named[] => {
  if (action.do === 'createCheckpoint')
    return [{ path: ['orders', i, 'checkpoint'], name: action.checkpoint }];
  return action.do === 'configureGroup' ? classesOf(['orders', i], action.antiAffinity) : [];
};

export const unreadableNames = ({ name: title, vms, orders }: Scenario): ScenarioProblem[] =>
  [
    { path: ['name'], name: title },
    ...vms.flatMap(({ antiAffinity }, i) => classesOf(['vms', i], antiAffinity)),
    ...orders.flatMap(namesCreatedBy),
  ]
    .filter(({ name }) => !isReadable(name))
    .map(({ path }) => ({
      field: fieldOf(path),
      reason: 'This name has no readable character.',
      next: `Enter ${READABLE_RULE}.`,
    }));
