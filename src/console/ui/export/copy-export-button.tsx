import type { ComponentProps } from 'react';
import { CopyButton } from './copy-button.tsx';
import type { ExportKind } from './exports.ts';
import { exportData } from './export-data.ts';
import { textExportRequest, type ExportRequest } from './export-request.ts';

type CopyExportButtonProps = Omit<ComponentProps<typeof CopyButton>, 'copy' | 'onCopied'> &
  // Overrides for a text in which names cannot be replaced one by one, such as a link.
  Partial<Pick<ExportRequest, 'isReal' | 'neutral'>> & { kind: ExportKind };

/** A neutral name such as HOST02 can be the real name of another object, so such a script must not run. */
const asComments = (script: string): string =>
  `The names are not real, so this script is only to be read.\n${script}`.replaceAll(/^/gm, '# ');

/** A button that copies a text through `exportData`. */
export function CopyExportButton({ kind, isReal, neutral, ...props }: CopyExportButtonProps) {
  const copy = (text: string) => {
    const defaults = textExportRequest(kind, (rename, isNeutral) => ({
      text: isNeutral && kind === 'script' ? asComments(rename(text)) : rename(text),
    }));
    return exportData({
      ...defaults,
      isReal: isReal ?? defaults.isReal,
      neutral: neutral ?? defaults.neutral,
    });
  };
  return <CopyButton {...props} copy={copy} />;
}
