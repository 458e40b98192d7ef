/** The frame of a build step: a form that runs its actions as one gesture, and shows their script. */
import { useId, useState, type ReactNode } from 'react';
import { useRunSimultaneously } from '../../../api-hooks/simultaneous-actions.ts';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { ScriptAction } from '../../../../api/client/script-action.ts';
import { BUILD_STEPS, type BuildStep } from '../../../view-models/advice/build-steps.ts';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import { Dialog } from '../../../ui/layout/dialog.tsx';
import './step-dialog.css';

export type BuildStepProps = { onClose: () => void };

export type BuildStepAction = Exclude<ScriptAction, { name: 'configureResource' }>;

type StepDialogProps = BuildStepProps & {
  step: BuildStep;
  description: string;
  button: string;
  /** The actions, or a message that says which input is missing. */
  orders: readonly BuildStepAction[] | string;
  children?: ReactNode;
};

export function BuildStepDialog({ step, description, button, orders, onClose, children }: StepDialogProps) {
  const id = useId();
  const runSimultaneously = useRunSimultaneously();
  const readOnly = useReadOnly();
  const [state, setState] = useState<'editing' | 'checked' | 'sending'>('editing');
  const isComplete = typeof orders !== 'string';
  const submit = async () => {
    if (state === 'sending' || readOnly !== undefined) return;
    if (!isComplete) return setState('checked');
    setState('sending');
    // Closes even after a refusal, whose notice would be hidden behind the dialog. The list then offers the rest of the
    // step.
    await runSimultaneously(orders);
    onClose();
  };
  return (
    <Dialog
      title={BUILD_STEPS[step]}
      topic="Building a cluster"
      description={description}
      open
      onClose={onClose}
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button submit form={id} look="primary" disabled={readOnly !== undefined}>
            {button}
          </Button>
        </>
      }
    >
      <form
        id={id}
        className="build-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void submit();
        }}
      >
        {children}
        {state === 'checked' && !isComplete && <FormProblem>{orders}</FormProblem>}
        <ViewScript orders={() => (isComplete ? orders : null)} />
      </form>
    </Dialog>
  );
}
