/** Adds, changes or removes one of the user's own steps. */
import { useId, useState, type SubmitEvent } from 'react';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem, FormRow } from '../../../console/ui/controls/form-row.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { QuestionDialog, type Question } from '../../../console/ui/layout/question-dialog.tsx';
import { merged } from '../../../lib/merge.ts';
import { placeOfStep, withOwnStep } from '../../../simulation/domain/failures/edits.ts';
import {
  RUNBOOK_FAILURES,
  RUNBOOK_LIMITS,
  STEP_TIMINGS,
  type RunbookFailure,
  type OwnRunbook,
  type OwnStep,
} from '../../../simulation/domain/failures/runbook.ts';
import { counted } from '../../../simulation/domain/text/listed.ts';
import { useFieldDraft, type EditRunbook } from './use-runbook-edits.ts';
import { RUNBOOK_TITLES } from '../../../simulation/domain/failures/strike.ts';

const TIMINGS: Record<OwnStep['timing'], string> = {
  alongside: 'Alongside the recovery',
  blocking: 'First: the recovery waits for it',
  last: 'After the recovery',
};

/** The name under which the draft of this dialog is stored. */
export const STEP_FIELD = 'Step';

type Props = {
  /** The step to change, as it was when the dialog opened. */
  step?: OwnStep;
  own: OwnRunbook;
  edit: EditRunbook;
  /** The failure of a new step. */
  failure: RunbookFailure;
  onClose: () => void;
};

type Form = Pick<OwnStep, 'text' | 'timing' | 'failures'> & { minutes: string; step?: OwnStep | undefined };

const problemsOf = (text: string, minutes: string, failures: readonly RunbookFailure[]) => ({
  text: text.trim() === '' ? 'Enter what must be done.' : undefined,
  minutes:
    /^\s*\d+\s*$/.test(minutes) && Number(minutes) <= RUNBOOK_LIMITS.minutes
      ? undefined
      : `Enter whole minutes, from 0 to ${RUNBOOK_LIMITS.minutes}.`,
  failures: failures.length === 0 ? 'Choose at least one failure.' : undefined,
});

/** Returns the question for a step in which another window has changed the same field as this dialog. */
const conflictOf = (own: OwnRunbook, before: OwnStep | undefined, next: OwnStep) => {
  const theirs = before && own.steps[placeOfStep(own, before)];
  if (!theirs || merged(before, next, theirs).conflicts.length === 0) return null;
  const text = `Another window changed this step to ${counted(theirs.minutes, 'minute')}, “${TIMINGS[theirs.timing]}”.`;
  return { title: 'Replace the change of another window?', text };
};

export function OwnStepDialog({ step: first, own, edit, failure, onClose }: Props) {
  const form = useId();
  const [untouched] = useState<Form>({
    text: '',
    timing: 'alongside',
    failures: [failure],
    ...first,
    minutes: String(first?.minutes ?? 15),
    step: first,
  });
  const [values, setValues] = useState(untouched);
  const { step, text, minutes, timing, failures } = values;
  const draft = useFieldDraft(edit, STEP_FIELD, (left) => setValues(left.form as Form));
  const type = (change: Partial<Form>) => {
    const next = { ...values, ...change };
    setValues(next);
    draft.keep({ text: next.text, form: next });
  };
  const close = () => {
    draft.discard();
    onClose();
  };
  const [question, ask] = useState<Question | null>(null);
  const [isTried, setTried] = useState(false);
  const [isSaving, setSaving] = useState(false);
  const problems = problemsOf(text, minutes, failures);
  const shown = isTried ? problems : null;
  const save = async (next: OwnStep | null) => {
    setSaving(true);
    if (await draft.save((now) => withOwnStep(now, step, next))) onClose();
    else setSaving(false);
  };
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setTried(true);
    if (Object.values(problems).some(Boolean)) return;
    const next = { ...step, text: text.trim(), minutes: Number(minutes), timing, failures };
    const conflict = conflictOf(own, step, next);
    if (conflict)
      ask({ ...conflict, answers: [{ label: 'Replace it with mine', run: () => void save(next) }] });
    else void save(next);
  };
  const toggle = (kind: RunbookFailure) =>
    type({ failures: RUNBOOK_FAILURES.filter((it) => failures.includes(it) !== (it === kind)) });
  return (
    <Dialog
      title={step ? 'Change your step' : 'Add a step'}
      topic="Runbook"
      open
      hasDraft={values !== untouched}
      onClose={close}
      buttons={
        <>
          {step && (
            <Button disabled={isSaving} onClick={() => void save(null)}>
              Remove step
            </Button>
          )}
          <Button onClick={close}>Cancel</Button>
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
              onChange={({ target }) => type({ text: target.value })}
            />
          )}
        </FormRow>
        <FormRow label="Minutes" problem={shown?.minutes}>
          {(control) => (
            <input
              {...control}
              inputMode="numeric"
              value={minutes}
              onChange={({ target }) => type({ minutes: target.value })}
            />
          )}
        </FormRow>
        <FormRow label="When">
          {(control) => (
            <select
              {...control}
              value={timing}
              onChange={({ target }) => type({ timing: STEP_TIMINGS[target.selectedIndex] })}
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
          {RUNBOOK_FAILURES.map((kind) => (
            <label key={kind}>
              <input type="checkbox" checked={failures.includes(kind)} onChange={() => toggle(kind)} />{' '}
              {RUNBOOK_TITLES[kind]}
            </label>
          ))}
          {shown?.failures && <FormProblem>{shown.failures}</FormProblem>}
        </fieldset>
      </form>
      {question && <QuestionDialog {...question} topic="Runbook" onClose={() => ask(null)} />}
    </Dialog>
  );
}
