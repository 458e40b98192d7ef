import { useNotify } from '../layout/notices.tsx';
import { exportData } from './export-data.ts';
import type { ExportRequest } from './export-request.ts';

/** Wraps `exportData` for a button or menu entry, which has no place for an error. Errors appear as notifications. */
export const useExportData = (): ((request: ExportRequest) => void) => {
  const notify = useNotify();
  return (request) =>
    void exportData(request).catch((error: Error) =>
      notify({
        kind: 'error',
        title: 'Nothing was exported',
        text: error.message,
        next: 'Check the connection, then try again.',
      }),
    );
};
