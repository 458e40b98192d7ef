/** Asks the engine which values the fields of a form may offer. Each field is narrowed by the choices above it. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { FormField } from '../../api-hooks/form-fields.ts';
import { isAction } from '../../../simulation/domain/actions.ts';
import { choicesOfferText } from '../../../simulation/domain/forecasts/offers.ts';
import { useVerdicts } from '../../ui/menus/checked.ts';
import { fieldKeyOf, type FormValues } from './start-values.ts';

/** Returns the kind of object that a field names, one or a list. */
export const kindIn = ({ shape }: FormField): string | null => {
  const one = shape.is === 'list' ? shape.of : shape;
  return one.is === 'id' ? one.of : null;
};

export const isChosenField = ({ shape }: FormField): boolean =>
  ['id', 'choice'].includes((shape.is === 'list' ? shape.of : shape).is);

/** Returns the value of a field, or the first entry of a list. */
const firstValue = (field: FormField, values: FormValues): string =>
  [values[fieldKeyOf(field)] ?? []].flat().at(0) ?? '';

/** With `isLater`, the question is about the entries of a list after its first. With `only`, it is about one value. */
type Asked = { values: FormValues; isLater?: boolean; only?: string | undefined };

/** Returns the question about a field, or undefined if the engine has nothing to say about it. */
export const choicesQuery = (
  { operation, fault, fields }: ActionForm,
  field: FormField,
  { values, isLater = false, only }: Asked,
): string | undefined => {
  if (!isAction(operation) || !isChosenField(field)) return undefined;
  const above = fields.slice(0, fields.indexOf(field) + Number(isLater)).filter(isChosenField);
  const given = Object.fromEntries(above.map((one) => [one.path[0], firstValue(one, values)]));
  return choicesOfferText({ of: fault ? `fault:${fault}` : operation, field: field.path[0], given, only });
};

/** The values that a control must not offer. `at` is the position of an entry in a list. */
export type RefusedValues = (at: number) => readonly string[];

/**
 * Returns the refused values of each of the shown `fields`, and the reason why the form cannot be sent: that of the first
 * field whose value is refused, or that has nothing to offer. Until the engine has answered, nothing is refused.
 */
export const useChoices = (form: ActionForm, fields: readonly FormField[], values: FormValues) => {
  const shown = { ...form, fields };
  const asked = fields.map((field) => ({
    field,
    first: choicesQuery(shown, field, { values }),
    later: choicesQuery(shown, field, { values, isLater: field.shape.is === 'list' }),
    current: choicesQuery(shown, field, { values, only: firstValue(field, values) || undefined }),
  }));
  const questions = asked.flatMap(({ first, later, current }) => [first ?? [], later ?? [], current ?? []]);
  const verdicts = useVerdicts([...new Set(questions.flat())]);
  const refusedIn =
    (field: FormField): RefusedValues =>
    (at) => {
      const { first, later } = asked.find((one) => one.field === field)!;
      return verdicts.get((at === 0 ? first : later) ?? '')?.refused ?? [];
    };
  const obstacle = asked
    .filter(({ field }) => firstValue(field, values).length > 0 || (field.required && !field.nullable))
    .map(({ current }) => verdicts.get(current ?? '')?.reason)
    .find(Boolean);
  return { refusedIn, obstacle };
};
