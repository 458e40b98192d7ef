/** Adds, changes or removes one of the user's own steps. */
import { useId, useState, type SubmitEvent } from 'react';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem, FormRow } from '../../../console/ui/controls/form-row.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import {
  FAILURE_KINDS,
  RUNBOOK_LIMITS,
  STEP_TIMINGS,
  type FailureKind,
  type OwnStep,
} from '../../../simulation/domain/runbook/runbook.ts';
import { columnTitle } from '../model/text.ts';

const TIMINGS: Record<OwnStep['timing'], string> = {
  alongside: 'Alongside the recovery',
  blocking: 'First: the recovery waits for it',
  last: 'After the recovery',
};

type Props = {
  step: OwnStep | undefined;
  /** The failure of a new step. */
  failure: FailureKind;
  /** Null removes the step. Resolves to whether that was accepted. */
  onSave: (step: OwnStep | null) => Promise<boolean>;
  onClose: () => void;
};

const problemsOf = (text: string, minutes: string, failures: readonly FailureKind[]) => ({
  text: text.trim() === '' ? 'Enter what must be done.' : undefined,
  minutes:
    /^\s*\d+\s*$/.test(minutes) && Number(minutes) <= RUNBOOK_LIMITS.minutes
      ? undefined
      : `Enter whole minutes, from 0 to ${RUNBOOK_LIMITS.minutes}.`,
  failures: failures.length === 0 ? 'Choose at least one failure.' : undefined,
});

export function OwnStepDialog({ step, failure, onSave, onClose }: Props) {
  const form = useId();
  const [text, setText] = useState(step?.text ?? '');
  const [minutes, setMinutes] = useState(String(step?.minutes ?? 15));
  const [timing, setTiming] = useState(step?.timing ?? 'alongside');
  const [failures, setFailures] = useState(step?.failures ?? [failure]);
  const [isTried, setTried] = useState(false);
  const [isSaving, setSaving] = useState(false);
  const problems = problemsOf(text, minutes, failures);
  const shown = isTried ? problems : null;
  const save = async (next: OwnStep | null) => {
    setSaving(true);
    if (await onSave(next)) onClose();
    else setSaving(false);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setTried(true);
    if (!Object.values(problems).some(Boolean))
      void save({ ...step, text: text.trim(), minutes: Number(minutes), timing, failures });
  };
  const toggle = (kind: FailureKind) =>
    setFailures(FAILURE_KINDS.filter((it) => failures.includes(it) !== (it === kind)));
  return (
    <Dialog
      title={step ? 'Change your step' : 'Add a step'}
      topic="Continuity"
      open
      onClose={onClose}
      buttons={
        <>
          {step && (
            <Button disabled={isSaving} onClick={() => void save(null)}>
              Remove step
            </Button>
          )}
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" submit form={form} disabled={isSaving}>
            {step ? 'Change step' : 'Add step'}
          </Button>
        </>
      }
    >
      <form id={form} className="runbook-step-form" onSubmit={submit}>
        <FormRow label="Step" problem={shown?.text}>
          {(control) => (
            <input
              {...control}
              autoFocus
              maxLength={RUNBOOK_LIMITS.text}
              value={text}
              onChange={({ target }) => setText(target.value)}
            />
          )}
        </FormRow>
        <FormRow label="Minutes" problem={shown?.minutes}>
          {(control) => (
            <input
              {...control}
              inputMode="numeric"
              value={minutes}
              onChange={({ target }) => setMinutes(target.value)}
            />
          )}
        </FormRow>
        <FormRow label="When">
          {(control) => (
            <select
              {...control}
              value={timing}
              onChange={({ target }) => setTiming(STEP_TIMINGS[target.selectedIndex])}
            >
              {STEP_TIMINGS.map((it) => (
                <option key={it} value={it}>
                  {TIMINGS[it]}
                </option>
              ))}
            </select>
          )}
        </FormRow>
        <fieldset>
          <legend>After these failures</legend>
          {FAILURE_KINDS.map((kind) => (
            <label key={kind}>
              <input type="checkbox" checked={failures.includes(kind)} onChange={() => toggle(kind)} />{' '}
              {columnTitle(kind)}
            </label>
          ))}
          {shown?.failures && <FormProblem>{shown.failures}</FormProblem>}
        </fieldset>
      </form>
    </Dialog>
  );
}
