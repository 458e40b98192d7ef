/** The names that a field offers in place of free text, and the selections that no longer exist. */
import type { FormField } from '../../api-hooks/form-fields.ts';
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import { diskName, freeDiskSlots } from '../../../simulation/domain/machines/disk-slots.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { kindOfId } from '../../store/name-of.ts';
import { NONE, type FormValue, type FormValues } from './start-values.ts';

type NameField = { field: string; of: (vm: Vm) => string[] };

const checkpoint: NameField = {
  field: 'checkpoint',
  of: ({ checkpoints }) => checkpoints.filter(({ deleted }) => !deleted).map(({ name }) => name),
};
const disk: NameField = {
  field: 'disk',
  of: (vm) => vm.disks.filter(({ type }) => type !== 'pass-through').map((it) => diskName(vm, it)),
};

/**
 * Fields that take a name from the virtual machine, such as a checkpoint or a disk. The user selects it from a list
 * instead of typing it.
 */
const NAME_FIELDS: Partial<Record<ActionForm['operation'], NameField>> = {
  restoreCheckpoint: checkpoint,
  deleteCheckpoint: checkpoint,
  convertDisk: disk,
  expandDisk: disk,
  // The system disk cannot be removed.
  removeDisk: { ...disk, of: (vm) => disk.of(vm).filter((name) => name !== vm.name) },
  addDisk: { field: 'place', of: freeDiskSlots },
};

/** Returns the form's field in `NAME_FIELDS`, if it has one. */
export const knownField = ({ operation, fields }: ActionForm): FormField | undefined => {
  const known = NAME_FIELDS[operation];
  return known && fields.find(({ path }) => path[0] === known.field);
};

/** Whether the selected object or name no longer exists or is no longer free. */
export const isChoiceLost = (
  tables: Tables,
  { shape }: Pick<FormField, 'shape'>,
  value: FormValue,
): boolean => {
  if (typeof value !== 'string')
    return shape.is === 'list' && value.some((one) => isChoiceLost(tables, { shape: shape.of }, one));
  if (value === '' || value === NONE) return false;
  if (shape.is === 'choice') return !shape.values.some((one) => String(one) === value);
  const table = shape.is === 'id' ? kindOfId(shape.of) : undefined;
  return table !== undefined && !(tables[table] as ReadonlyMap<string, unknown>).has(value);
};

/** The names that can be selected for the selected virtual machine. */
export const knownNames = (tables: Tables, { operation }: ActionForm, values: FormValues): string[] => {
  const vm = tables.vms.get(values['params.vm'] as VmId);
  return vm ? (NAME_FIELDS[operation]?.of(vm) ?? []) : [];
};

/** Returns the form with these names as the options of its `knownField`. A single name is preselected. */
export const withKnownNames = (form: ActionForm, names: readonly string[]): ActionForm => {
  if (names.length === 0) return form;
  const shape = { is: 'choice', values: names, words: {} } as const;
  const only = names.length === 1 ? { defaultValue: names[0] } : {};
  return {
    ...form,
    fields: form.fields.map((field) => (field === knownField(form) ? { ...field, shape, ...only } : field)),
  };
};
