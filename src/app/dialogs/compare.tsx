/** Connects Compare, the Show me of a best practice, and the proofs of Why? to their worker and the Map. */
import { CompareDialog, type CompareDialogProps } from '../../console/features/compare/compare-dialog.tsx';
import { Proofs, type ProofsProps } from '../../console/features/compare/proofs.tsx';
import { ExperimentDialog } from '../../console/features/compare/experiment-dialog.tsx';
import { SmallMap } from '../../console/features/map/small-map.tsx';
import { Part } from '../../console/ui/loading/part.tsx';
import { startWhatIf } from '../../simulation/what-if/client.ts';
import { experimentOf } from '../practices/experiments.ts';

const map = (
  <Part name="The Map">
    <SmallMap />
  </Part>
);

export function Compare({ request, onClose }: Omit<CompareDialogProps, 'start' | 'map'>) {
  const { practice } = request;
  const shared = { start: startWhatIf, map, onClose };
  return practice === undefined ? (
    <CompareDialog request={request} {...shared} />
  ) : (
    <ExperimentDialog practice={practice} trial={experimentOf(practice)} {...shared} />
  );
}

export const ProvedAdvice = (props: Omit<ProofsProps, 'start'>) => <Proofs {...props} start={startWhatIf} />;
