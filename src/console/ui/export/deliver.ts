import { toClipboard } from './clipboard.ts';
import { download } from './download.ts';
import type { ExportContent, NeutralExportContent } from './export-request.ts';
import { printWith } from './print.ts';

/** Delivers content without confirmation. Returns false if the browser refused access to the clipboard. */
export const deliver = async (content: ExportContent | NeutralExportContent): Promise<boolean> => {
  if ('text' in content) return toClipboard(content.text);
  if ('file' in content) download(content.title, content.file, content.extension);
  else {
    await content.draw?.();
    printWith(content.print, 'names' in content);
  }
  return true;
};
