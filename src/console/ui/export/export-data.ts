/**
 * The single entry point for exporting any file, link, printout or copied text made from a datacenter.
 * `scripts/exits.ts` rejects code that bypasses it.
 */
import { deliver } from './deliver.ts';
import type { ExportRequest } from './export-request.ts';

export type ExportOutcome = 'sent' | 'canceled' | 'no-clipboard';

const loadConfirmation = () => import('./confirm-export.tsx');

/**
 * Runs an export. If it contains the user's own data, a dialog first describes the content and offers neutral names.
 * Rejects, and exports nothing, if that dialog cannot be loaded.
 */
export const exportData = async (request: ExportRequest): Promise<ExportOutcome> => {
  if (request.isReal) return (await loadConfirmation()).confirmExport(request);
  return (await deliver(await request.real())) ? 'sent' : 'no-clipboard';
};
