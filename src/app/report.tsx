/** The report, with its worker and its links. */
import { use } from 'react';
import { ReportDialog } from '../features/report/report-dialog.tsx';
import { startWhatIf } from '../runs/what-if/start.ts';
import type { FilesLater } from './datacenters/files-later.ts';

export function Report({ files, ...props }: { files: FilesLater; at?: number; onClose: () => void }) {
  const { link, withoutNames } = use(files());
  return (
    <ReportDialog {...props} tools={{ start: startWhatIf, linkTo: link, neutralLinkTo: withoutNames }} />
  );
}
