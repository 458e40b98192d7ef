import { ResultsDialog } from '../../../features/learn/trainer/results-dialog.tsx';
import { chooseFile } from '../../datacenters/choose-file.ts';
import { resultsDesk } from './results-desk.ts';

const choose = (take: (files: File[]) => void) => chooseFile((...files) => take(files), true);

/** The table of results. `dropped` are added to it at once. */
export function Results({ dropped = [], onClose }: { dropped?: readonly File[]; onClose: () => void }) {
  return <ResultsDialog desk={resultsDesk} dropped={dropped} chooseFiles={choose} onClose={onClose} />;
}
