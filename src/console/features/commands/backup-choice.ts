/**
 * Turns the number of a backup, in the form of a restore, into a choice among the virtual machine's backups. If the
 * newest is encrypted, the newest clean one is selected. A drill hides which are clean.
 */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { backupsOf, numberOfBackup, type Backup } from '../../../simulation/domain/backup/backup.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { FormValue } from './start-values.ts';
import { useAnswer } from '../../api-hooks/use-current.ts';

export const useBackupChoice = (form: ActionForm, id: FormValue | undefined): ActionForm => {
  const clock = useClockText();
  const vm = useDatacenter(({ tables }) =>
    form.operation === 'restoreVm' ? tables.vms.get(id as VmId) : undefined,
  );
  const backups = vm ? backupsOf(vm) : [];
  const { data } = useAnswer('copies', { params: { vm: id as VmId }, enabled: backups.length > 0 });
  if (backups.length === 0) return form;
  const isEncrypted = (it: Backup) =>
    data?.copies.some(({ backup, isClean }) => backup === numberOfBackup(it) && isClean === false);
  const words = Object.fromEntries(
    backups.map((it) => [numberOfBackup(it), `${clock(it.at)}${isEncrypted(it) ? ' (encrypted)' : ''}`]),
  );
  const clean = isEncrypted(backups[0]) && backups.find((it) => !isEncrypted(it));
  const start = clean && { required: true, defaultValue: numberOfBackup(clean) };
  const shape = { is: 'choice', values: backups.map(numberOfBackup), words } as const;
  const fields = form.fields.map((field) =>
    field.path[0] === 'backup' ? { ...field, shape, ...start } : field,
  );
  return { ...form, fields };
};
