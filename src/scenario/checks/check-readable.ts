/** Names in a datacenter file that have no technical rule must still show something. */
import { isReadable, READABLE_RULE } from '../../domain/names.ts';
import type { Scenario, ScenarioOrder } from '../../domain/scenario.ts';
import { fieldOf, type Path, type ScenarioProblem } from '../problems.ts';

type Named = { path: Path; name: string };

const classesOf = (path: Path, names: readonly string[] = []): Named[] =>
  names.map((name, i) => ({ path: [...path, 'antiAffinity', i], name }));

const givenBy = (order: ScenarioOrder, i: number): Named[] => {
  if (order.do === 'createCheckpoint') return [{ path: ['orders', i, 'checkpoint'], name: order.checkpoint }];
  return order.do === 'configureGroup' ? classesOf(['orders', i], order.antiAffinity) : [];
};

export const unreadableNames = ({ name: title, vms, orders }: Scenario): ScenarioProblem[] =>
  [
    { path: ['name'], name: title },
    ...vms.flatMap(({ antiAffinity }, i) => classesOf(['vms', i], antiAffinity)),
    ...orders.flatMap(givenBy),
  ]
    .filter(({ name }) => !isReadable(name))
    .map(({ path }) => ({
      field: fieldOf(path),
      reason: 'This name has no readable character.',
      next: `Enter ${READABLE_RULE}.`,
    }));
