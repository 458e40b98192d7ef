/** The report, with its worker, its link and its files. */
import { use } from 'react';
import { ReportDialog } from '../features/report/report-dialog.tsx';
import { startWhatIf } from '../runs/what-if/start.ts';
import { download } from '../ui/download.ts';
import type { FilesLater } from './datacenters/files-later.ts';

export function Report({ files, ...props }: { files: FilesLater; at?: number; onClose: () => void }) {
  const { link } = use(files());
  return <ReportDialog {...props} tools={{ start: startWhatIf, linkTo: link, download }} />;
}
