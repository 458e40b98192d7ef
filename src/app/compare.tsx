/** Compare and the proofs of Why?, with their worker and the Map. */
import { CompareDialog, type CompareDialogProps } from '../features/compare/compare-dialog.tsx';
import { Proofs, type ProofsProps } from '../features/compare/proofs.tsx';
import { SmallMap } from '../features/map/small-map.tsx';
import { loadLater } from '../ui/later.tsx';
import { Part } from '../ui/part.tsx';
import { startWhatIf } from '../runs/what-if/start.ts';

// Without its server, the page cannot start a worker, and runs comparisons itself.
loadLater(() => import('../runs/what-if/serve.ts'));
loadLater(() => import('../runs/files/saved-file.ts'));

const map = (
  <Part name="The Map">
    <SmallMap />
  </Part>
);

export const Compare = (props: Omit<CompareDialogProps, 'start' | 'map'>) => (
  <CompareDialog {...props} start={startWhatIf} map={map} />
);

export const ProvedAdvice = (props: Omit<ProofsProps, 'start'>) => <Proofs {...props} start={startWhatIf} />;
