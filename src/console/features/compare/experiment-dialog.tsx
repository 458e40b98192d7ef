/**
 * The "Show me" dialog plays one failure twice: with a best practice followed and broken. It runs in Compare's worker,
 * apart from the open datacenter.
 */
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import type { SavedHistory, Experiment } from '../../../simulation/domain/replay/comparison.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { openPlayer } from '../../store/compare/comparison-player.ts';
import { DatacenterProvider, usePrefersReducedMotion, useStoreToSubscribe } from '../../store/hooks.tsx';
import { useWhatIf } from '../../store/compare/use-what-if.ts';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { BothSides, Pending } from './both-sides.tsx';
import type { CompareDialogProps } from './compare-dialog.tsx';
import './compare.css';

type ExperimentDialogProps = Omit<CompareDialogProps, 'request'> & { practice: string; trial: Experiment };

const historyOf = (datacenter: object): SavedHistory => ({ datacenter, actions: [], at: 0, shown: '' });

export function ExperimentDialog({ practice, trial, start, map, onClose }: ExperimentDialogProps) {
  const { failure, names, files, until, os } = trial;
  const isStill = usePrefersReducedMotion();
  const state = useWhatIf(start, practice, async (whatIf, onProgress) => {
    const sides = { left: historyOf(files.left), right: historyOf(files.right) };
    const comparison = await whatIf.ask('compare', { ...sides, until }, onProgress);
    if ('reason' in comparison) throw new Error(comparison.reason);
    const player = await openPlayer(whatIf, { at: 0, until });
    player.set({ isPlaying: !isStill, speed: until > 2 * MINUTE ? 20 : 5 });
    return { comparison, player };
  });
  const result = 'value' in state ? state.value : null;
  const store = useStoreToSubscribe();
  return (
    <Dialog title={`Show me: ${practice}`} open onClose={onClose}>
      {/* The provider makes the times those of the example, not of the open datacenter. */}
      <DatacenterProvider store={result?.player.stores.left ?? store}>
        <BothSides
          result={result}
          otherwise={<Pending state={state} />}
          title={`Show me: ${practice}`}
          detail={`This is the result with the practice broken. ${failure}`}
          names={{ left: `Kept: ${names.left}`, right: `Broken: ${names.right}` }}
          opening="With the practice broken"
          map={map}
          close={{ label: 'Back to Validation', run: onClose }}
        >
          <b>{practice}</b>
          <p className="ui-muted">This example runs {OS_NAMES[os]}; your datacenter does not change.</p>
        </BothSides>
      </DatacenterProvider>
    </Dialog>
  );
}
