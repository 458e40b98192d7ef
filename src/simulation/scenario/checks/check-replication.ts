/** Checks that each replication joins two arrays in linked sites, and covers whole virtual machines. */
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { FieldPath } from '../problems.ts';

type Source = DatacenterFile['arrays'][number];

const checkSites = (
  { siteLinks = [] }: DatacenterFile,
  from: Source,
  to: Source,
  path: FieldPath,
  report: ReportProblem,
) => {
  const [a, b] = [from.site, to.site];
  if (!a || !b || a === b)
    return report(
      path,
      `${from.name} and ${to.name} are not in two different sites.`,
      'Give the arrays different values of "site".',
    );
  if (!siteLinks.some(({ between }) => between.includes(a) && between.includes(b)))
    report(path, `No link joins the sites ${a} and ${b}.`, 'Add one to "siteLinks".');
};

const checkLuns = (
  file: DatacenterFile,
  index: FileIndex,
  source: Source,
  path: FieldPath,
  report: ReportProblem,
): void => {
  const luns = source.replication?.luns;
  if (luns === undefined) return;
  const own = new Map(source.luns.map((lun) => [lun.name, lun]));
  luns.forEach((lun, i) => {
    if (checkKnown(lun, own, `LUN of ${source.name}`, [...path, i], report) && index.witnesses.has(lun))
      report([...path, i], `${lun} is a witness disk, which is never replicated.`, 'Remove this entry.');
  });
  const covered = new Set(luns);
  for (const vm of file.vms) {
    const missing = vm.luns.find((lun) => own.has(lun) && !covered.has(lun));
    if (missing !== undefined && vm.luns.some((lun) => covered.has(lun)))
      report(
        path,
        `${vm.name} could not start from the copy, which lacks ${missing}.`,
        `Add ${missing} to this list.`,
      );
  }
};

export const checkReplication = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const paired = new Set<string>();
  file.arrays.forEach((source, i) => {
    if (source.replication === undefined) return;
    const { to } = source.replication;
    const path = ['arrays', i, 'replication'];
    checkLuns(file, index, source, [...path, 'luns'], report);
    if (!checkKnown(to, index.arrays, 'array', [...path, 'to'], report)) return;
    const taken = [source.name, to].find((name) => paired.has(name));
    paired.add(source.name).add(to);
    if (taken === undefined) checkSites(file, source, index.arrays.get(to)!, [...path, 'to'], report);
    else
      report(
        [...path, 'to'],
        `${taken} already takes part in another replication.`,
        'Use a separate pair of arrays for each replication.',
      );
  });
};
