/** Practice it: prepares the drill for a runbook, and opens it. The dialog stays only to say why it cannot. */
import { use, useEffect, useEffectEvent, useRef } from 'react';
import { useOpening } from '../../console/api-hooks/opening.ts';
import type { DialogTools } from '../../console/routing/slots.ts';
import { Button } from '../../console/ui/controls/button.tsx';
import { FormProblem } from '../../console/ui/controls/form-row.tsx';
import { Dialog } from '../../console/ui/layout/dialog.tsx';
import type { RunbookStrike } from '../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { askTrainer } from '../trainer/client.ts';
import { beginDrill } from './trainer/begin-drill.ts';

type Props = Pick<DialogTools, 'files' | 'onClose'> & { setup: Scenario; strike: RunbookStrike };

export function DisasterDrill({ setup, strike, files, onClose }: Props) {
  const { exercises } = use(files());
  const isCanceled = useRef(false);
  const { start, problem, isLost, isPending } = useOpening(async (_: null, keep) => {
    const made = await askTrainer('disasterFile', [setup, strike]);
    if (!made.ok) return { ok: false, message: `${made.reason} ${made.next}` };
    return isCanceled.current ? { ok: false, message: '' } : beginDrill(exercises, made.file, keep);
  }, onClose);
  const begin = useEffectEvent(() => void start(null));
  useEffect(() => begin(), []);
  const cancel = () => {
    isCanceled.current = true;
    onClose();
  };
  return (
    <Dialog
      open
      title="Practice it"
      onClose={cancel}
      buttons={
        <>
          <Button onClick={cancel}>Cancel</Button>
          {isLost && <Button onClick={() => void start(null)}>Begin the drill anyway</Button>}
        </>
      }
    >
      {problem === null || isPending ? (
        <p role="status">Preparing the drill…</p>
      ) : (
        <FormProblem>{problem}</FormProblem>
      )}
    </Dialog>
  );
}
