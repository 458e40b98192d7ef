/** Decides which faults the dialog lists: those that the engine would accept for at least one object. */
import type { ActionForm } from '../../api/client/action-forms.ts';
import { POOL_FAULTS } from '../../domain/faults/pool-faults.ts';
import type { ArrayId } from '../../domain/ids.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useVerdicts } from '../../ui/menus/checked.ts';
import { choicesQuery } from './choices.ts';
import { kindOf } from './start-values.ts';

export const isPool = ({ arrays }: Tables, id: string | null): boolean =>
  arrays.get(id as ArrayId)?.pool !== undefined;

/** A pool has only its own faults, although most of them name one of its hosts. */
export const faultFormsFor = (
  tables: Tables,
  on: string | null,
  forms: readonly ActionForm[],
): ActionForm[] =>
  forms.filter(({ fault }) => fault !== null && (!isPool(tables, on) || fault in POOL_FAULTS));

/** Returns the question whether a fault can hit anything, or else the `related` object of its kind. */
export const faultQuery = (form: ActionForm, related?: ReadonlyMap<string, string>): string | undefined => {
  const field = form.fields.at(0);
  return field && choicesQuery(form, field, { values: {}, only: related?.get(kindOf(field) ?? '') });
};

/** Returns a test for whether a form is worth listing. Until the engine has answered about `forms`, each is. */
export const useCanHit = (forms: readonly ActionForm[], related: ReadonlyMap<string, string> | undefined) => {
  const verdicts = useVerdicts(forms.flatMap((form) => faultQuery(form, related) ?? []));
  return (form: ActionForm): boolean =>
    form.fault === null || verdicts.get(faultQuery(form, related) ?? '')?.count !== 0;
};
