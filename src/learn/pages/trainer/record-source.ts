/** Says whether the record of a class has real names. They are those of its drills, not of the open datacenter. */
import type { ExportSource } from '../../../console/ui/export/export-source.ts';
import { distinctReplacements } from '../../../lib/format/renamer.ts';
import { isPrivateDrill } from '../../../simulation/domain/import/real-names.ts';
import type { ClassGrid } from '../../model/class-grid.ts';
import { askTrainer } from '../../trainer/client.ts';
import { savedDrills } from './saved-drills.ts';

const datacenterOf = (drill: object) => Reflect.get(drill, 'datacenter') as { name?: string };

export const recordSourceOf = async ({ columns, learners }: ClassGrid): Promise<ExportSource> => {
  const titles = new Set(columns.map(({ title }) => title));
  // A learner may have handed in neutral names, but the check names the trainer's own datacenter.
  const played = new Set<unknown>(
    learners.flatMap(({ results }) => results.map(({ check }) => check.played?.datacenter)),
  );
  const datacenters = [
    ...(await savedDrills.list()).flatMap(({ name, file }) =>
      titles.has(name) || played.has(datacenterOf(file).name) ? file : [],
    ),
    // The result of a night carries its datacenter.
    ...learners.flatMap(({ results }) => results.map(({ result }) => result.drill)),
  ]
    .filter(isPrivateDrill)
    .map(datacenterOf);
  return {
    isReal: () => datacenters.length > 0,
    table: async () => {
      const distinct = new Map(datacenters.map((one) => [JSON.stringify(one), one]));
      const { names, others } = await askTrainer('nameTableOf', [[...distinct.values()]]);
      return {
        names: distinctReplacements(names),
        // A trainer's datacenter is named after its drill.
        others: others.filter(({ before }) => !titles.has(before)),
      };
    },
  };
};
