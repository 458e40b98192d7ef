/** The state of a form: its values, their problems, and the request that is sent. */
import { useState } from 'react';
import { useAnyOperation } from '../../api-hooks/any-operation.ts';
import type { FormField } from '../../api-hooks/form-fields.ts';
import { callOptions, type ActionForm, type RequestParts } from '../../api-hooks/action-forms.ts';
import type { CurrentSettings } from '../../api-hooks/current-settings.ts';
import type { ApiProblem } from '../../../api/client/problem.ts';
import { useTables } from '../../store/use-tables.ts';
import type { Notice } from '../../ui/layout/notices.tsx';
import { formActionText } from './action-text.ts';
import {
  differences,
  fieldNamed,
  WHOLE_FORM_KEY,
  onlyChanges,
  readForm,
  type FieldProblem,
  type FormProblems,
  type FormReadResult,
} from './read-form.ts';
import { isApplicable, fieldKeyOf, type FormValue, type FormValues } from './start-values.ts';
import { useChoices } from './choices.ts';
import { knownField } from './known-names.ts';
import { successNotice } from './success-notice.ts';
import { useForm, useMissingObjectProblems, type FormStart } from './use-form.ts';
import { objectNamesAmong } from './use-options.ts';

const atItsField = (form: ActionForm, { title, detail: reason, next, field }: ApiProblem): FormProblems => {
  const found = field === null ? undefined : fieldNamed(form, field);
  return { [found ? fieldKeyOf(found) : WHOLE_FORM_KEY]: { title, reason, next } };
};

const UNCHANGED: FormProblems = {
  [WHOLE_FORM_KEY]: { reason: 'No settings were changed.', next: 'Change a setting, or cancel.' },
};

/** Builds the problem that lists the settings that another administrator changed while the form was open. */
const changedMeanwhile = (
  { fields }: ActionForm,
  before: CurrentSettings,
  now: CurrentSettings,
): FieldProblem => {
  const names = differences(before.value, now.value);
  const labels = fields
    .filter(({ part, path }) => part === 'body' && names.includes(path[0]))
    .map(({ label }) => label);
  const what = labels.length === 0 ? '' : `: ${labels.join(', ')}`;
  return {
    title: 'Settings changed',
    reason: `Another administrator has changed these settings since you opened them${what}. Your changes were not applied.`,
    next: 'Check the form, which now shows the current settings together with your changes, then apply your changes again.',
  };
};

type FormOptions = FormStart & { prefilled?: FormValues; onDone: (notice: Notice, another: boolean) => void };

export const useFormState = (options: FormOptions) => {
  const { form: bare, onDone } = options;
  const tables = useTables();
  const runAction = useAnyOperation();
  /** Only the values that the user has changed. All others track the current settings. */
  const [edits, setEdits] = useState<FormValues>(options.prefilled ?? {});
  const [problems, setProblems] = useState<FormProblems>({});
  /** The settings that the form was based on when a request was refused because they had changed. */
  const [outdated, setOutdated] = useState<CurrentSettings | null>(null);
  /** Number of refused requests. */
  const [refusals, setRefusals] = useState(0);
  const { form, values, settings, lock, error, isReady } = useForm(options, edits);
  const fields = form.fields.filter(
    (field) => (isReady || field.part === 'params') && isApplicable(field, form.fields, values),
  );

  const missing = useMissingObjectProblems(fields, values);
  // Missing objects are ignored while the request is pending, because an action that removes its object does so before
  // the response arrives.
  const lost = runAction.isPending ? {} : missing;

  const change = (field: FormField, value: FormValue) => {
    const key = fieldKeyOf(field);
    // Whether the user chose another object in a settings form. That discards the edits, which were meant for the
    // previous object.
    const isOther = bare.present !== null && field.part === 'params';
    // A checkpoint, disk or backup was chosen among those of the previous machine or store.
    const known = knownField(bare);
    const { [known ? fieldKeyOf(known) : 'body.backup']: _, ...others } = edits;
    const kept = key === 'params.vm' || key === 'body.store' ? others : edits;
    setEdits(isOther ? { [key]: value } : { ...kept, [key]: value });
    setProblems(
      isOther
        ? {}
        : Object.fromEntries(Object.entries(problems).filter(([at]) => at !== key && at !== WHOLE_FORM_KEY)),
    );
    setOutdated(null);
  };
  const refuse = (because: FormProblems) => {
    setProblems(because);
    setRefusals(refusals + 1);
  };
  const read = (): FormReadResult => {
    if (Object.keys(lost).length > 0) return { ok: false, problems: lost };
    const whole = readForm({ ...form, fields }, values);
    if (!whole.ok || !settings) return whole;
    const parts = onlyChanges(bare, settings.value, whole.parts);
    return parts ? { ok: true, parts } : { ok: false, problems: UNCHANGED };
  };
  const send = (parts: RequestParts, another: boolean) =>
    runAction.mutate(
      { name: form.operation, ...callOptions(parts), ...(settings?.tag && { ifMatch: settings.tag }) },
      {
        onSuccess: (answer) =>
          onDone(
            successNotice(form, objectNamesAmong(tables, Object.values(values).flat()).join(', '), answer),
            another,
          ),
        onError: (problem) => {
          if (problem.status === 412 && settings) setOutdated(settings);
          refuse(problem.status === 412 ? {} : atItsField(form, problem));
        },
      },
    );
  const submit = (another: boolean) => {
    if (runAction.isPending) return;
    const all = read();
    // The problems of individual fields. Until the settings are loaded, only these are reported, since only the choice
    // of the object can be wrong.
    const { [WHOLE_FORM_KEY]: _, ...asked } = all.ok ? {} : all.problems;
    if (!isReady) return Object.keys(asked).length > 0 ? refuse(asked) : undefined;
    if (!all.ok) return refuse(all.problems);
    setProblems({});
    setOutdated(null);
    send(all.parts, another);
  };

  const { refusedIn, obstacle } = useChoices(form, fields, values);
  const shownProblems = { ...problems, ...lost };
  if (outdated && settings) shownProblems[WHOLE_FORM_KEY] = changedMeanwhile(form, outdated, settings);
  if (error) shownProblems[WHOLE_FORM_KEY] = { title: error.title, reason: error.detail, next: error.next };
  return {
    fields,
    values,
    problems: shownProblems as FormProblems,
    refusals,
    label: Object.keys(lost).length > 0 ? form.title : formActionText(tables, form, values),
    refusedIn,
    obstacle: obstacle ?? lock,
    change,
    submit,
    read,
  };
};
