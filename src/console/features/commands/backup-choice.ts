/**
 * Turns the number of a backup, in the form of a restore, into a choice among the virtual machine's backups, which a
 * chosen store narrows. A drill hides which are clean.
 */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { ListedCopy } from '../../../simulation/domain/backup/copies.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { useClockText } from '../../store/clock.ts';
import { useNameOf } from '../../store/hooks.tsx';
import type { FormValues } from './start-values.ts';
import { useAnswer } from '../../api-hooks/use-current.ts';

const valueOf = ({ backup, id }: ListedCopy) => backup ?? id;

export const useBackupChoice = (form: ActionForm, values: FormValues): ActionForm => {
  const [clock, nameOf] = [useClockText(), useNameOf()];
  const [vm, from] = [values['params.vm'] as VmId, values['body.store']];
  const isRestore = form.operation === 'restoreVm';
  const { data } = useAnswer('copies', { params: { vm }, enabled: isRestore && Boolean(vm) });
  if (!isRestore) return form;
  const backups = (data?.copies ?? []).filter(
    ({ kind, access, store }) => kind === 'backup' && access !== 'afterBackup' && (!from || store === from),
  );
  const textOf = ({ at, store, isClean }: ListedCopy) =>
    `${clock(at)}${store ? `, ${nameOf(store)}` : ''}${isClean === false ? ' (encrypted)' : ''}`;
  const shape = {
    is: 'choice',
    values: backups.map(valueOf),
    words: Object.fromEntries(backups.map((it) => [valueOf(it), textOf(it)])),
    standsFor: Object.fromEntries(
      backups.flatMap(({ id, store, at }) => (store ? [[id, { store, pointAt: at }]] : [])),
    ),
  } as const;
  // Without a choice, a restore takes the newest manual backup, even if that is encrypted or a store has a newer one.
  const [manual, best] = [
    backups.find(({ store }) => !store),
    backups.find(({ isClean }) => isClean !== false),
  ];
  const start = manual && best && manual !== best && { required: true, defaultValue: valueOf(best) };
  const list = form.fields.find(({ path }) => path[0] === 'backup')!;
  // A form is filled in from the top, so the list follows the store that narrows it.
  const fields = form.fields
    .filter((field) => field !== list)
    .flatMap((field) => (field.path[0] === 'store' ? [field, { ...list, shape, ...start }] : field));
  return { ...form, fields };
};
