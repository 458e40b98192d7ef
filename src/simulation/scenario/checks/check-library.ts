import { GUESTS } from '../../domain/machines/guests.ts';
import { counted } from '../../domain/text/listed.ts';
import { guestVcpus } from '../../domain/versions/limits.ts';
import { newestVersionOf } from '../../domain/versions/versions.ts';
import { checkUnique } from './check-names.ts';
import type { ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

export const checkLibrary = (
  { library = [], clusters, hosts }: DatacenterFile,
  report: ReportProblem,
): void => {
  const os = newestVersionOf([...clusters, ...hosts]);
  checkUnique(
    library.map(({ name }, i) => ({ name, path: ['library', i, 'name'] })),
    'library item',
    report,
  );
  library.forEach((item, i) => {
    if ('vcpus' in item && 'guest' in item && item.vcpus > guestVcpus(item.guest, os)) {
      const [{ label }, maxVcpus] = [GUESTS[item.guest], guestVcpus(item.guest, os)];
      report(
        ['library', i, 'vcpus'],
        `${label} supports at most ${counted(maxVcpus, 'virtual processor')}.`,
        `Enter at most ${maxVcpus}.`,
      );
    }
    if ('diskMB' in item && (item.fileMB ?? 0) > item.diskMB)
      report(
        ['library', i, 'fileMB'],
        `The file has ${item.fileMB} MB, but the disk holds only ${item.diskMB} MB.`,
        `Enter ${item.diskMB} or less, or increase "diskMB".`,
      );
  });
};
