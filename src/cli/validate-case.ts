/** `validate FILE`: creates the validation report of each cluster at the end of a run. */
import { validationReportText } from '../simulation/domain/validation/report-text.ts';
import type { World } from '../simulation/engine/kernel/world.ts';
import { validate } from '../simulation/engine/manage/validation/report.ts';
import type { TraceLine } from '../simulation/replay/conditions/run-case.ts';

/** Returns the reports, and a line for each cluster that failed validation. */
export const reportsOn = (world: World): { lines: TraceLine[]; wrong: string[] } => {
  const reports = Object.values(world.clusters).map(({ id, name }) => ({
    name,
    report: validate(world, id)!,
  }));
  return {
    lines: reports.map(({ name, report }, i) => ({
      text: `${i > 0 ? '\n' : ''}${validationReportText(report, name)}`,
      data: { name, ...report },
    })),
    wrong: reports
      .filter(({ report }) => report.result === 'Failed')
      .map(({ name }) => `${name} failed validation`),
  };
};
