import { ResultsDialog } from '../../views/trainer/results-dialog.tsx';
import { chooseFile } from '../../../console/datacenters/choose-file.ts';
import type { LazyFiles } from '../../../console/datacenters/lazy-files.ts';
import { openResult, resultsDesk } from './results-desk.ts';

const choose = (take: (files: File[]) => void) => chooseFile((...files) => take(files), true);

type ResultsProps = { files: LazyFiles; dropped?: readonly File[]; onClose: () => void };

/** The grid of results. The `dropped` files are added immediately. */
export function Results({ files, dropped = [], onClose }: ResultsProps) {
  return (
    <ResultsDialog
      desk={resultsDesk}
      dropped={dropped}
      chooseFiles={choose}
      open={async (result, keep) => openResult((await files()).exercises, result, keep)}
      onClose={onClose}
    />
  );
}
