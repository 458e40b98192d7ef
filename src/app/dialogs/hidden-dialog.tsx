/** Replaces a dialog that would reveal the faults of an unfinished drill. */
import { HIDDEN } from '../../simulation/domain/terms/hidden.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import type { ConsoleDialog } from '../../console/routing/console-dialog.ts';

const NO_FAULTS = 'During a drill, its faults are hidden, and you cannot add or heal any.';
const REPAIRS = 'To have something repaired, order a repair in the panel of the drill.';

const REASONS: Partial<Record<ConsoleDialog['kind'], string>> = {
  kill: NO_FAULTS,
  break: NO_FAULTS,
  faults: `${NO_FAULTS} ${REPAIRS}`,
  compare: HIDDEN.history,
  share: HIDDEN.history,
  save: HIDDEN.history,
  setup: HIDDEN.history,
  present: 'The stage explains causes, so it is hidden until the drill is finished.',
};

/** Returns why a drill hides this dialog, or undefined if it does not. */
export const whyHidden = (opened: ConsoleDialog): string | undefined => {
  if (opened.kind === 'report')
    return opened.section === 'validation' || opened.section === 'cost' ? undefined : HIDDEN.history;
  return REASONS[opened.kind];
};

export function HiddenDialog({ title, why, onClose }: { title: string; why: string; onClose: () => void }) {
  return (
    <Dialog
      title={title}
      open
      onClose={onClose}
      description={why}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      <p className="ui-muted">This is available again after you choose Finish.</p>
    </Dialog>
  );
}
