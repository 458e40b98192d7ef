/** The tools of the panel after a disaster: the steps of the recovery, and the runbook to read. */
import { useState } from 'react';
import { useRunAction } from '../../../../console/api-hooks/run-action.tsx';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../../console/ui/layout/dialog.tsx';
import { MenuButton } from '../../../../console/ui/menus/menu.tsx';
import type { ShownDisaster } from '../../../../simulation/domain/exercise/exercise.ts';
import { recoveryMenuOf, useRecoverySteps, type RecoveryTools } from '../texts/recovery-steps.ts';
import { Counted } from './rules.tsx';

export function Recovery({ disaster, onOpen }: { disaster: ShownDisaster } & Pick<RecoveryTools, 'onOpen'>) {
  const [steps, run] = [useRecoverySteps(), useRunAction()];
  const [isReading, setReading] = useState(false);
  const close = () => setReading(false);
  return (
    <>
      {steps && <MenuButton label="Recovery" actions={recoveryMenuOf(steps, { run, onOpen })} />}
      {disaster.steps.length > 0 && <Button onClick={() => setReading(true)}>Runbook</Button>}
      <Dialog
        open={isReading}
        title="Runbook"
        topic="Drill"
        onClose={close}
        buttons={<Button onClick={close}>Close</Button>}
      >
        <Counted title="Steps, with times from the failure" rows={disaster.steps.map((text) => ({ text }))} />
        <Counted title="Whom to call" rows={disaster.contacts.map((text) => ({ text }))} />
      </Dialog>
    </>
  );
}
