/** The figures that feedback takes from a run, such as `{longest}` or `{downtime of SQL01}`. */
import type { SimMs } from '../../domain/units.ts';
import { named } from '../../engine/checks/names.ts';
import { formatDuration } from '../../format/format.ts';
import { ofAll } from '../conditions/readings.ts';
import { sumsOf } from '../conditions/tally.ts';
import { DOWNTIME_OF, IN_BRACES, type Figure } from './figure-names.ts';
import type { Run } from './run.ts';

export const totalOf = ({ world, tally }: Run, field: 'downtime' | 'longest' | 'lostMemory'): number =>
  Number(ofAll(world, tally)[field]());

/** The virtual machine whose longest downtime took this long. */
export const machineWith = ({ world, tally }: Run, longest: SimMs): string | undefined =>
  Object.values(world.vms).find((vm) => sumsOf(world, tally, [vm]).longest === longest)?.name;

const MEASURES: Record<Figure, (run: Run, solution: Run) => string> = {
  longest: (run) => formatDuration(totalOf(run, 'longest')),
  'longest of': (run) => machineWith(run, totalOf(run, 'longest')) ?? 'a virtual machine',
  best: (_, solution) => formatDuration(totalOf(solution, 'longest')),
  downtime: (run) => formatDuration(totalOf(run, 'downtime')),
  lost: (run) => String(totalOf(run, 'lostMemory')),
};

const downtimeOf = ({ world, tally }: Run, name: string): string => {
  const service = named(world, 'guestClusters', name) ?? named(world, 'vms', name);
  return formatDuration(sumsOf(world, tally, service ? [service] : []).downtime);
};

export const filled = (text: string, run: Run, solution: Run): string =>
  text.replaceAll(IN_BRACES, (_, figure: string) =>
    figure.startsWith(DOWNTIME_OF)
      ? downtimeOf(run, figure.slice(DOWNTIME_OF.length))
      : MEASURES[figure as Figure](run, solution),
  );
