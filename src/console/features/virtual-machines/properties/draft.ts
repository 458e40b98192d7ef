/** The user's input in the Properties dialog, and its conversion to a request. */
import { fieldProblemText } from '../../../api-hooks/field-text.ts';
import type { ApiProblem } from '../../../../api/client/problem.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { same } from '../../../../lib/same.ts';
import type { VmEditOptions, VmProperties } from '../../../../simulation/domain/machines/vm-settings.ts';

/** The edited fields. A number is NaN while its text is not a valid number. */
export type PropertiesDraft = Partial<VmProperties>;

/** The props of each page of the dialog. */
export type PropertiesPageProps = {
  vm: Vm;
  /** The current properties, overlaid with the draft. */
  values: VmProperties;
  options: VmEditOptions;
  change: (draft: PropertiesDraft) => void;
  /** Returns why a field was refused. Nested fields use dots: `adapters.0.mac`. */
  problemAt: (field: string) => string | undefined;
};

/** Returns the fields that differ. Only these are sent, so that concurrent changes to other fields are kept. */
export const changesOf = (present: VmProperties, draft: PropertiesDraft): PropertiesDraft =>
  Object.fromEntries(
    Object.entries(draft).filter(([field, value]) => !same(value, present[field as keyof VmProperties])),
  );

export type PropertyProblem = { field: string; text: string };

/** Returns the first change that would overwrite a value that the user has not seen. */
export const conflictOf = (
  changes: PropertiesDraft,
  seen: PropertiesDraft,
  present: VmProperties,
): PropertyProblem | null => {
  const fields = Object.keys(changes) as (keyof VmProperties)[];
  const field = fields.find((one) => !same(seen[one], present[one]));
  const text =
    'Another administrator has changed this setting since you began to edit it. Your changes were not applied. To overwrite the setting, apply them again.';
  return field === undefined ? null : { field, text };
};

/** Records the current value of each field that is edited for the first time. */
export const withSeen = (
  seen: PropertiesDraft,
  part: PropertiesDraft,
  present: VmProperties,
): PropertiesDraft => ({
  ...Object.fromEntries(Object.entries(present).filter(([field]) => field in part)),
  ...seen,
});

const numbersIn = ({ dynamicMemory, ...draft }: PropertiesDraft): [string, unknown][] => [
  ...Object.entries(draft),
  ...Object.entries(dynamicMemory ?? {}).map(([name, value]): [string, unknown] => [
    `dynamicMemory.${name}`,
    value,
  ]),
];

/** Returns the first field whose text is not a number, which a request cannot carry. */
export const typingMistake = (draft: PropertiesDraft): PropertyProblem | null => {
  const field = numbersIn(draft).find(([, value]) => Number.isNaN(value))?.[0];
  return field === undefined ? null : { field, text: 'Enter a whole number.' };
};

export const problemOf = (problem: ApiProblem): PropertyProblem => ({
  field: (problem.field ?? '').replaceAll(/\[(\d+)\]/g, '.$1'),
  text: fieldProblemText(problem),
});
