/** Compares the worst failure of a risk with and without the change that removes the risk. */
import type { ReactNode } from 'react';
import type { Remedy } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { caseTitle } from '../model/text.ts';
import { remedyText } from '../model/risk-text.ts';
import { openPlayer } from '../../../console/store/compare/comparison-player.ts';
import { useWhatIf } from '../../../console/store/compare/use-what-if.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { BothSides, Pending } from '../../../console/features/compare/both-sides.tsx';
import type { FailureDialogProps } from './failure-dialog.tsx';
import '../../../console/features/compare/compare.css';

type RemedyDialogProps = FailureDialogProps & {
  remedy: Remedy;
  trial: FixCandidate;
  /** `name` completes the label "With …". `apply` is null if the datacenter cannot be changed. */
  fix: { name: string; button: string; price: ReactNode; apply: (() => void) | null };
};

export function RemedyDialog(props: RemedyDialogProps) {
  const { job, failure, cell, remedy, trial, fix, start, map, onClose } = props;
  const names = { left: 'As it is', right: `With ${fix.name}` };
  const state = useWhatIf(start, failure.subject, async (whatIf, onProgress) => {
    const comparison = await whatIf.ask('remedy', { job, failure, cell, trial }, onProgress);
    const { from, until } = comparison;
    return { comparison, player: await openPlayer(whatIf, { at: until, from, until }) };
  });
  const result = 'value' in state ? state.value : null;
  return (
    <Dialog title={`Compare: ${caseTitle(failure)}`} open onClose={onClose}>
      <BothSides
        result={result}
        otherwise={<Pending state={state} />}
        title="Compare"
        detail={`${caseTitle(failure)}. ${remedyText(remedy)}`}
        names={names}
        opening={names.right}
        map={map}
        close={{ label: 'Back to Risks', run: onClose }}
      >
        {fix.apply && (
          <Button look="primary" onClick={fix.apply}>
            {fix.button}
          </Button>
        )}
        <div className="versus-price">{fix.price}</div>
      </BothSides>
    </Dialog>
  );
}
