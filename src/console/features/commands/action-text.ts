import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { fieldKeyOf, type FormValues } from './start-values.ts';
import { objectNamesAmong } from './use-options.ts';
import { actionPhraseOf } from './vocabulary.ts';

/** Returns a label for the action that names the objects chosen in its fields so far. */
export const formActionText = (tables: Tables, form: ActionForm, values: FormValues): string => {
  const nameIn = (name: string): string => {
    const field = form.fields.find(({ path }) => path.at(-1) === name);
    return field ? listed(objectNamesAmong(tables, [values[fieldKeyOf(field)]].flat()), 3) : '';
  };
  const names = objectNamesAmong(tables, Object.values(values));
  return actionPhraseOf(form, nameIn) ?? (names.length > 0 ? `${form.title}: ${listed(names)}` : form.title);
};
