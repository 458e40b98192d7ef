/** The frame of the dialogs for a new host and a new cluster: a form that Enter submits, with its script. */
import { useEffect, useId, useRef, type ComponentProps, type ReactNode } from 'react';
import { ViewScript } from '../../../api-hooks/view-script.tsx';
import type { ScriptAction } from '../../../../api/client/script-action.ts';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/layout/dialog.tsx';
import { FormProblem } from '../../../ui/controls/form-row.tsx';
import './setup.css';

type SetupDialogProps = Pick<ComponentProps<typeof Dialog>, 'title' | 'description' | 'word' | 'onClose'> & {
  /** The text of the main button. */
  label: string;
  /** Null while the form is incomplete. */
  action: ScriptAction | null;
  onSubmit: () => void;
  onChange: () => void;
  /** A refusal that belongs to no field. */
  problem: string | undefined;
  isRefused: boolean;
  children: ReactNode;
};

export function SetupDialog({
  label,
  action,
  onSubmit,
  onChange,
  problem,
  isRefused,
  children,
  ...dialog
}: SetupDialogProps) {
  const id = useId();
  const readOnly = useReadOnly();
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    if (!isRefused) return;
    form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    form.current?.querySelector('[role=alert]')?.scrollIntoView?.({ block: 'nearest' });
  }, [isRefused]);
  return (
    <Dialog
      {...dialog}
      open
      wide
      buttons={
        <>
          <Button onClick={dialog.onClose}>Cancel</Button>
          <Button submit form={id} look="primary" disabled={readOnly !== undefined}>
            {label}
          </Button>
        </>
      }
    >
      <form
        ref={form}
        id={id}
        className="hosts-setup"
        aria-label={dialog.title}
        noValidate
        onChange={onChange}
        onSubmit={(event) => {
          event.preventDefault();
          onSubmit();
        }}
      >
        {readOnly !== undefined && <p role="status">This window is read-only: {readOnly}</p>}
        {problem !== undefined && <FormProblem>{problem}</FormProblem>}
        {children}
        <ViewScript orders={() => action && [action]} />
      </form>
    </Dialog>
  );
}
