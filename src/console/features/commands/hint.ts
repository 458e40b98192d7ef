/** Builds the hint below a field: its meaning, its range, examples, and the effect of leaving it empty. */
import type { FormField } from '../../api-hooks/form-fields.ts';
import { durationExamples, rangeHintOf } from './read-form.ts';

/** Whether the value is typed in. The user leaves such a field empty to mean "none". */
export const isTypedField = ({ shape: { is } }: FormField): boolean => is === 'number' || is === 'text';

const withPeriod = (text: string): string => (text === '' || /[.!?]$/.test(text) ? text : `${text}.`);
const lower = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

export const hintOf = (field: FormField): string => {
  const { shape, nullable, none } = field;
  // If the field has a text for its empty value, a typed field uses that text as its hint. A select gets no hint,
  // because it shows the text as its first option.
  const hint = field.empty === undefined ? field.hint : isTypedField(field) ? field.empty : '';
  const empty = nullable && isTypedField(field) ? `If empty: ${lower(none)}.` : '';
  const range = shape.is === 'number' ? rangeHintOf(shape) : '';
  const example =
    shape.is === 'number' && shape.unit === 'duration' ? `For example, ${durationExamples(shape)}.` : '';
  const others = [range, example, empty].filter(Boolean);
  // A hint on its own is shown as written. Combined with others, it gets a period, so that all read as sentences.
  return others.length === 0 ? hint : [withPeriod(hint), ...others].filter(Boolean).join(' ');
};
