import { toClipboard } from './clipboard.ts';
import { download } from './download.ts';
import type { ExportContent } from './export-request.ts';
import { printWith } from './print.ts';

/** Delivers content without confirmation. Returns false if the browser refused access to the clipboard. */
export const deliver = async (content: ExportContent): Promise<boolean> => {
  if ('text' in content) return toClipboard(content.text);
  if ('file' in content) download(content.title, content.file, content.extension);
  else {
    await content.draw?.();
    printWith(content.print);
  }
  return true;
};
