/** The actions that open their own dialog with a forecast instead of the generic form. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { PrefilledForm } from './search/entries.ts';
import { initialValues, fieldKeyOf, formValuesOf, type CurrentSettings } from './start-values.ts';

const WITH_FORECAST = [
  'migrate',
  'quickMigrate',
  'liveMigrate',
  'vmotion',
  'convertVm',
  'createVm',
  'cloneVm',
  'deployVm',
  'evacuateNode',
  'startMaintenanceMode',
  'pauseNode',
  'deleteVm',
  'addHost',
  'createCluster',
  'updateCluster',
  'upgradeCluster',
  'failOverSite',
  'injectFault:nodePowerLoss',
] as const;

/** `subject`: the id of the virtual machine, host or cluster; `to`: the target of a migration, if one was named;
 * `earlier`: the settings of the job that is restarted. */
export type ForecastRequest = {
  action: (typeof WITH_FORECAST)[number];
  subject: string;
  to?: string;
  earlier?: CurrentSettings;
};

export type DialogStep =
  | (PrefilledForm & { kind: 'form' | 'subject' })
  | { kind: 'forecast'; request: ForecastRequest };

export const stepFor = (prefilled: PrefilledForm, related: ReadonlyMap<string, string>): DialogStep => {
  const { form } = prefilled;
  const action = WITH_FORECAST.find((id) => id === form.id);
  if (!action) return { ...prefilled, kind: 'form' };
  if (action === 'createVm')
    return { kind: 'forecast', request: { action, subject: related.get('libraryItem') ?? '' } };
  if (action === 'addHost' || action === 'createCluster')
    return {
      kind: 'forecast',
      request: { action, subject: related.get('host') ?? related.get('hostGroup') ?? '' },
    };
  const subject = String(
    { ...initialValues(form, related), ...prefilled.values }[fieldKeyOf(form.fields[0])],
  );
  if (subject === '') return { ...prefilled, kind: 'subject' };
  return { kind: 'forecast', request: { action, subject, to: prefilled.values['body.to']?.toString() } };
};

/** The dialogs that can be prefilled from a job, each with the field that names its subject. */
const SUBJECTS = { createVm: 'source', cloneVm: 'vm', deployVm: 'libraryItem', updateCluster: 'cluster' };
const hasOwnDialog = (id: string): id is keyof typeof SUBJECTS => id in SUBJECTS;

/**
 * Returns the step that restarts a job: the action's own dialog if that can show the job's settings, and otherwise its
 * form.
 */
export const restartStep = (
  forms: readonly ActionForm[],
  name: string,
  earlier: CurrentSettings,
): DialogStep | null => {
  if (hasOwnDialog(name)) {
    const subject = (earlier[SUBJECTS[name]] as string | null) ?? '';
    return { kind: 'forecast', request: { action: name, subject, earlier } };
  }
  const form = forms.find(
    ({ operation, fixed }) =>
      operation === name && Object.entries(fixed).every(([field, value]) => earlier[field] === value),
  );
  return form ? { kind: 'form', form, values: formValuesOf(form, earlier) } : null;
};
