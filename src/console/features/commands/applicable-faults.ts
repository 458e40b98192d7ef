/** Decides which faults the dialogs list: those that the engine would accept for at least one object. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { useVerdicts } from '../../ui/menus/checked.ts';
import { choicesQuery } from './choices.ts';
import { objectKindOf } from './start-values.ts';

/** Returns the question whether a fault can hit anything, or else the `related` object of its kind. */
export const faultQuery = (form: ActionForm, related?: ReadonlyMap<string, string>): string | undefined => {
  const field = form.fields.at(0);
  return field && choicesQuery(form, field, { values: {}, only: related?.get(objectKindOf(field) ?? '') });
};

/**
 * Returns a function that is false for a fault that has no possible target. It is true for other actions, and for every
 * fault until the engine has answered.
 */
export const useCanHit = (forms: readonly ActionForm[], related: ReadonlyMap<string, string> | undefined) => {
  const verdicts = useVerdicts(forms.flatMap((form) => faultQuery(form, related) ?? []));
  return (form: ActionForm): boolean =>
    form.fault === null || verdicts.get(faultQuery(form, related) ?? '')?.count !== 0;
};
