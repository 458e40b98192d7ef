/** Checks drive letters, which must be free on every node, and mount points, which join disks of the same group. */
import { MAX_DRIVE_LETTERS } from '../../domain/storage/drive-letters.ts';
import { checkKnown } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type Lun = DatacenterFile['arrays'][number]['luns'][number];
type LunEntry = { lun: Lun; path: (string | number)[]; scope: string | null };

/** Maps each LUN in use to the cluster that uses it or, outside of clusters, to the host. */
const scopes = (file: DatacenterFile, index: FileIndex): Map<string, string> => {
  const found = new Map<string, string>(index.witnesses);
  for (const { luns, on } of file.vms)
    for (const name of luns) found.set(name, index.clusterOf.get(on) ?? on);
  for (const { name, presentedTo } of index.luns.values())
    if (presentedTo && !found.has(name)) found.set(name, presentedTo);
  for (const name of found.keys()) {
    const under = index.luns.get(name)?.mountedUnder;
    // A disk that only holds mount points belongs to the same owner. Disks that are added here are visited by this loop, too.
    if (under && !found.has(under)) found.set(under, found.get(name)!);
  }
  return found;
};

const checkLetters = (entries: readonly LunEntry[], index: FileIndex, report: ReportProblem): void => {
  const taken = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const { lun, path, scope } of entries) {
    if (lun.letter === null) continue;
    const at = [...path, 'letter'];
    const key = `${scope ?? ''}|${lun.letter}`;
    const other = taken.get(key);
    if (other !== undefined)
      report(
        at,
        `The drive letter ${lun.letter} is already used by ${other}.`,
        'Choose another letter, or null to use a mount point or the GUID path.',
      );
    taken.set(key, lun.name);
    if (scope === null || index.witnesses.has(lun.name)) continue;
    counts.set(scope, (counts.get(scope) ?? 0) + 1);
    if (counts.get(scope) === MAX_DRIVE_LETTERS + 1)
      report(
        at,
        `${scope} has no drive letters left: all ${MAX_DRIVE_LETTERS} are in use, and one more is reserved for the witness disk.`,
        'Enter null to use the GUID path, or add "mountedUnder" to use a mount point.',
      );
  }
};

const checkMountPoint = (
  { lun, path, scope }: LunEntry,
  index: FileIndex,
  rootScope: string | null,
  report: ReportProblem,
) => {
  const at = [...path, 'mountedUnder'];
  const under = lun.mountedUnder;
  if (under === null || !checkKnown(under, index.luns, 'LUN', at, report)) return;
  if (lun.letter !== null)
    report(
      at,
      `${lun.name} already has the drive letter ${lun.letter}.`,
      'Remove either the drive letter or the mount point.',
    );
  if (index.luns.get(index.rootOf(lun.name))?.mountedUnder)
    return report(
      at,
      `${lun.name} is mounted under itself.`,
      'Remove "mountedUnder" from one of these disks, and give that disk a drive letter.',
    );
  const shared = [lun.name, under].find((it) => index.luns.get(it)?.kind !== 'plain');
  if (shared !== undefined)
    return report(
      at,
      `${shared} is a shared volume, which all nodes mount, so it cannot be used with mount points.`,
      'Choose a plain LUN, or remove "mountedUnder".',
    );
  const witness = [lun.name, under].find((it) => index.witnesses.has(it));
  if (witness !== undefined)
    report(
      at,
      `${witness} is the witness disk, which cannot be used with mount points (event 1208).`,
      'Give the witness disk a drive letter, and choose another root disk.',
    );
  else if (scope !== null && scope !== rootScope)
    report(
      at,
      `${lun.name} belongs to ${scope}, but ${under} belongs to ${rootScope}. A mounted disk and the disk with its mount point must be in the same group (event 1183).`,
      'Mount the disk under another disk of the same group, or use its GUID path.',
    );
};

export const checkVolumes = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const scopeOf = scopes(file, index);
  const entries = file.arrays.flatMap(({ luns }, a) =>
    luns.map((lun, l): LunEntry => {
      const path = ['arrays', a, 'luns', l];
      return { lun, path, scope: scopeOf.get(lun.name) ?? null };
    }),
  );
  checkLetters(entries, index, report);
  for (const entry of entries) {
    const { mountedUnder } = entry.lun;
    if (mountedUnder !== null) checkMountPoint(entry, index, scopeOf.get(mountedUnder) ?? null, report);
  }
};
