/** A form with the current settings and names of the datacenter, kept up to date. */
import { useState } from 'react';
import type { FormField } from '../../api-hooks/form-fields.ts';
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { useCurrentSettings } from '../../api-hooks/current-settings.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { FormProblems } from './read-form.ts';
import { initialValues, fieldKeyOf, withSettings, type FormValues } from './start-values.ts';
import { isChoiceLost, knownField, knownNames, withKnownNames } from './known-names.ts';
import { useBackupChoice } from './backup-choice.ts';
import { useMemoryLimits } from './memory-limits.ts';

export type FormStart = {
  form: ActionForm;
  /** The object that is selected at first, for each kind of object. */
  chosen: ReadonlyMap<string, string>;
};

const addressOf = ({ fields }: ActionForm, values: FormValues): Record<string, string> =>
  Object.fromEntries(
    fields
      .filter(({ part }) => part === 'params')
      .map((field) => [field.path[0], String(values[fieldKeyOf(field)] ?? '')]),
  );

/** Returns the selectable names. The selector compares them as JSON, so that the form re-renders only when they change. */
const useNames = (form: ActionForm, values: FormValues): readonly string[] => {
  const text = useDatacenter(({ tables }) => JSON.stringify(knownNames(tables, form, values)));
  return JSON.parse(text) as string[];
};

/**
 * Returns the name that was first proposed for the selected virtual machine, such as its only checkpoint. The proposal
 * stays even if more names appear while the form is open; see `ui/input/use-choice.ts` for the reason.
 */
const useProposedName = (form: ActionForm, values: FormValues): FormValues => {
  const field = knownField(form);
  const key = field ? fieldKeyOf(field) : '';
  const vm = values['params.vm'] ?? '';
  const [first, keep] = useState({ vm, value: values[key] ?? '' });
  if (first.vm !== vm) keep({ vm, value: values[key] ?? '' });
  return field && first.vm === vm ? { [key]: first.value } : {};
};

/**
 * Returns a problem for each field whose selected object was removed while the form was open. Nothing is sent until the
 * user selects another.
 */
export const useMissingObjectProblems = (fields: readonly FormField[], values: FormValues): FormProblems => {
  const lost = useDatacenter(({ tables }) =>
    fields
      .filter((field) => isChoiceLost(tables, field, values[fieldKeyOf(field)] ?? ''))
      .map(fieldKeyOf)
      .join(),
  );
  const problems = fields
    .filter((field) => lost.split(',').includes(fieldKeyOf(field)))
    .map((field) => [
      fieldKeyOf(field),
      { reason: `${field.label}: the selected item is no longer available.`, next: 'Choose another item.' },
    ]);
  return Object.fromEntries(problems) as FormProblems;
};

/** Returns the form with current settings and names filled in, its values, and the loaded settings. */
export const useForm = ({ form: bare, chosen }: FormStart, edits: FormValues) => {
  const [first] = useState(() => initialValues(bare, chosen));
  const address = { ...first, ...edits };
  const present = useCurrentSettings(bare.present, addressOf(bare, address));
  const settings = present.data;
  const set = settings ? withSettings(bare, settings.value) : bare;
  const names = useNames(set, { ...initialValues(set, chosen), ...edits });
  const named = useBackupChoice(withKnownNames(set, names), address);
  const { form, lock } = useMemoryLimits(named, address['params.vm']);
  const proposed = useProposedName(form, { ...initialValues(form, chosen), ...edits });
  const values = { ...initialValues(form, chosen), ...proposed, ...edits };
  return {
    form,
    values,
    settings,
    lock,
    error: present.error,
    isReady: bare.present === null || settings !== undefined,
  };
};
