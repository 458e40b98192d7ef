import { renamedTexts } from '../../../lib/format/renamer.ts';
import { CopyExportButton } from '../export/copy-export-button.tsx';
import { textExportRequest } from '../export/export-request.ts';
import { useErrorReport } from './report.ts';

/** Copies what a developer needs to know about an error. */
export function CopyReport({ error }: { error: unknown }) {
  const text = useErrorReport(error);
  const { neutral } = textExportRequest('errorReport', (rename) => {
    const report = JSON.parse(text) as { address: string };
    // The rest of the URL can contain the text of a filter, or a whole datacenter.
    const [address] = report.address.split(/[?=]/);
    return { text: JSON.stringify(renamedTexts({ ...report, address }, rename)) };
  });
  return (
    <CopyExportButton kind="errorReport" text={text} neutral={neutral}>
      Copy report
    </CopyExportButton>
  );
}
