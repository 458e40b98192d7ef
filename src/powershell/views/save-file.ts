import { loadAdvice } from '../../lib/browser/load-advice.ts';
import { exportData } from '../../console/ui/export/export-data.ts';
import { currentExportSource } from '../../console/ui/export/export-source.ts';
import { textExportRequest } from '../../console/ui/export/export-request.ts';
import { outputRenamer } from './rename-output.ts';

import type { SessionFile } from '../worker/messages.ts';

export const fileNameOf = (path: string): string => path.split('\\').at(-1)!;

export const NOT_SAVED = `The file was not saved. ${loadAdvice()}\n`;

/** Downloads a file that a command wrote. */
export const saveFile = ({ path, text }: SessionFile) => {
  const [, title, extension = 'txt'] = /^(.*?)(?:\.(csv|txt))?$/is.exec(fileNameOf(path))!;
  return exportData(
    textExportRequest(
      'shellFile',
      (rename) => ({
        title: rename(title),
        file: new Blob([rename(text)], { type: 'text/plain' }),
        extension,
      }),
      currentExportSource,
      outputRenamer,
    ),
  );
};
