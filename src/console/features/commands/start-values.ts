/** The initial values of a form: defaults, current settings, and the object that it was opened on. */
import type { FieldShape, FormField } from '../../api-hooks/form-fields.ts';
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { durationText } from './duration.ts';
import { formatMinute } from '../../../lib/format/format.ts';

export type FormValue = string | readonly string[];
export type FormValues = Readonly<Record<string, FormValue>>;
/** The current settings, by the names of the fields in a request. */
export type CurrentSettings = Readonly<Record<string, unknown>>;

/** The value of the option that means "none". */
export const NONE = '(none)';

export const fieldKeyOf = ({ part, path }: Pick<FormField, 'part' | 'path'>): string =>
  [part, ...path].join('.');

const textOf = (shape: FieldShape, value: unknown): string => {
  if (value === undefined || value === null) return '';
  if (shape.is === 'number' && shape.unit === 'duration') return durationText(Number(value));
  if (shape.is === 'number' && shape.unit === 'time') return formatMinute(Number(value));
  return shape.is === 'json' ? JSON.stringify(value, null, 2) : String(value as string | number | boolean);
};

/** Returns the initial text of one part of a multi-part value. */
export const defaultText = ({ shape, defaultValue }: Pick<FormField, 'shape' | 'defaultValue'>): string =>
  textOf(shape, defaultValue);

const isChosen = ({ is }: FieldShape): boolean => is === 'id' || is === 'choice';

/** Converts a value to the representation that its control needs. */
const valueIn = ({ shape, nullable, required }: FormField, value: unknown): FormValue => {
  if (shape.is === 'list') return Array.isArray(value) ? value.map((one) => textOf(shape.of, one)) : [];
  if (shape.is === 'parts')
    return value === null || typeof value !== 'object'
      ? []
      : shape.parts.map((part) => textOf(part.shape, (value as CurrentSettings)[part.path[0]]));
  if (value === null && nullable && isChosen(shape)) return NONE;
  if (value === undefined && shape.is === 'flag' && required) return 'false';
  return textOf(shape, value);
};

/** The kind of object that must be selected in this field; null for other fields. */
export const objectKindOf = ({ shape, required, when }: FormField): string | null =>
  shape.is === 'id' && required && when === null ? shape.of : null;

/**
 * Returns the initial entries of a list that needs several objects: the chosen object, then blanks up to the minimum
 * length.
 */
const firstEntries = ({ shape }: FormField, chosen: ReadonlyMap<string, string>): string[] | undefined => {
  if (shape.is !== 'list' || shape.of.is !== 'id' || shape.min < 2) return undefined;
  return [chosen.get(shape.of.of) ?? '', ...Array.from({ length: shape.min - 1 }, () => '')];
};

/**
 * Returns a form's initial values. `chosen` holds the object to preselect for each kind, such as the one that the form
 * was opened on.
 */
export const initialValues = (
  { fields }: Pick<ActionForm, 'fields'>,
  chosen: ReadonlyMap<string, string> = new Map(),
): FormValues =>
  Object.fromEntries(
    fields.map((field) => {
      const of = field.defaultValue === undefined ? objectKindOf(field) : null;
      // If the form asks for two objects of the same kind, only the first is preselected.
      const isFirst = field === fields.find((other) => of !== null && objectKindOf(other) === of);
      const id = isFirst ? chosen.get(of ?? '') : undefined;
      return [fieldKeyOf(field), id ?? firstEntries(field, chosen) ?? valueIn(field, field.defaultValue)];
    }),
  );

/** Converts an earlier request back to form values. `request` holds both its path parameters and its body fields. */
export const formValuesOf = ({ fields }: ActionForm, request: CurrentSettings): FormValues =>
  Object.fromEntries(
    fields.flatMap((field) => {
      const value = field.path.reduce<unknown>(
        (part, name) => (part as CurrentSettings | null)?.[name],
        request,
      );
      return value === undefined ? [] : [[fieldKeyOf(field), valueIn(field, value)]];
    }),
  );

/**
 * Returns the form with the current settings as the defaults of its fields, which become required. A field without a
 * current value stays as it is, or is dropped if it is marked `ifPresent` (only some versions have the setting).
 */
export const withSettings = (form: ActionForm, settings: CurrentSettings): ActionForm => ({
  ...form,
  fields: form.fields.flatMap((field) => {
    const value = field.part === 'body' ? settings[field.path[0]] : undefined;
    if (value === undefined) return field.ifPresent ? [] : field;
    return { ...field, required: true, defaultValue: value };
  }),
});

/** Whether the field applies: it may depend on the choice in another field. */
export const isApplicable = (
  { when, part }: FormField,
  fields: readonly FormField[],
  values: FormValues,
): boolean => {
  const other = when && fields.find(({ path, part: its }) => its === part && path.at(-1) === when.field);
  return !other || when.among.map(String).includes(String(values[fieldKeyOf(other)]));
};
