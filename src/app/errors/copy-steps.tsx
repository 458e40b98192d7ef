import { CopyExportButton } from '../../console/ui/export/copy-export-button.tsx';

export const requestNeutralSteps = async (text: string) =>
  (await import('../../simulation/replay/files/client.ts')).askNeutralNames('neutralSteps', [text]);

/** `text` is a saved datacenter without its state, or null while that is being written. */
export function CopySteps({ text, isReal }: { text: string | null; isReal?: boolean }) {
  return (
    <CopyExportButton
      kind="steps"
      text={text ?? ''}
      disabled={text === null}
      isReal={isReal}
      neutral={() => requestNeutralSteps(text!)}
    >
      Copy steps to reproduce
    </CopyExportButton>
  );
}
