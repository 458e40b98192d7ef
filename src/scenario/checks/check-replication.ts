/** Checks that each replication joins two arrays in linked sites, and covers whole virtual machines. */
import { known } from './check-names.ts';
import type { Index, Tell } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { Path } from '../problems.ts';

type Source = DatacenterFile['arrays'][number];

const checkSites = ({ siteLinks = [] }: DatacenterFile, from: Source, to: Source, path: Path, tell: Tell) => {
  const [a, b] = [from.site, to.site];
  if (!a || !b || a === b)
    return tell(
      path,
      `${from.name} and ${to.name} are not in two different sites.`,
      'Give the arrays different values of "site".',
    );
  if (!siteLinks.some(({ between }) => between.includes(a) && between.includes(b)))
    tell(path, `No link joins the sites ${a} and ${b}.`, 'Add one to "siteLinks".');
};

const checkLuns = (file: DatacenterFile, index: Index, source: Source, path: Path, tell: Tell): void => {
  const luns = source.replication?.luns;
  if (luns === undefined) return;
  const own = new Map(source.luns.map((lun) => [lun.name, lun]));
  luns.forEach((lun, i) => {
    if (known(lun, own, `LUN of ${source.name}`, [...path, i], tell) && index.witnesses.has(lun))
      tell([...path, i], `${lun} is a witness disk, which is never replicated.`, 'Remove this entry.');
  });
  const covered = new Set(luns);
  for (const vm of file.vms) {
    const missing = vm.luns.find((lun) => own.has(lun) && !covered.has(lun));
    if (missing !== undefined && vm.luns.some((lun) => covered.has(lun)))
      tell(
        path,
        `${vm.name} could not start from the copy, which lacks ${missing}.`,
        `Add ${missing} to this list.`,
      );
  }
};

export const checkReplication = (file: DatacenterFile, index: Index, tell: Tell): void => {
  const paired = new Set<string>();
  file.arrays.forEach((source, i) => {
    if (source.replication === undefined) return;
    const { to } = source.replication;
    const path = ['arrays', i, 'replication'];
    checkLuns(file, index, source, [...path, 'luns'], tell);
    if (!known(to, index.arrays, 'array', [...path, 'to'], tell)) return;
    const taken = [source.name, to].find((name) => paired.has(name));
    paired.add(source.name).add(to);
    if (taken === undefined) checkSites(file, source, index.arrays.get(to)!, [...path, 'to'], tell);
    else
      tell(
        [...path, 'to'],
        `${taken} already takes part in another replication.`,
        'Use a separate pair of arrays for each replication.',
      );
  });
};
