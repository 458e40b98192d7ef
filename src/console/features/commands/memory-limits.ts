/** Fits the form Change memory to the chosen virtual machine: how much it can have, and what cannot change now. */
import type { ActionForm } from '../../api-hooks/action-forms.ts';
import type { FormField } from '../../api-hooks/form-fields.ts';
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { DEFAULT_OS } from '../../../simulation/domain/versions/cluster-os.ts';
import { maxVmMB } from '../../../simulation/domain/versions/limits.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import type { FormValue } from './start-values.ts';

const maxMBOf = ({ vms, hosts, clusters }: Tables, id: VmId): number | undefined => {
  const vm = vms.get(id);
  const host = vm && hosts.get(vm.lastHost);
  if (!host) return undefined;
  return maxVmMB(host.edition, (host.cluster ? clusters.get(host.cluster)?.os : host.os) ?? DEFAULT_OS);
};

const withMaxMB = (field: FormField, max: number): FormField => {
  const { shape } = field;
  if (shape.is === 'parts')
    return { ...field, shape: { ...shape, parts: shape.parts.map((part) => withMaxMB(part, max)) } };
  return shape.is === 'number' && shape.unit === 'MB' ? { ...field, shape: { ...shape, max } } : field;
};

/** `lock` says why no setting can change now. The buffer and weight of Dynamic Memory always can. */
export const useMemoryLimits = (form: ActionForm, id: FormValue | undefined) => {
  const vm = id as VmId;
  const max = useDatacenter(({ tables }) =>
    form.operation === 'configureMemory' ? maxMBOf(tables, vm) : undefined,
  );
  const isStatic = useDatacenter(({ tables }) => tables.vms.get(vm)?.dynamicMemory === null);
  const locks = useAnswer('vmOptions', { params: { vm }, enabled: max !== undefined }).data?.locks;
  if (max === undefined) return { form, lock: undefined };
  return {
    form: { ...form, fields: form.fields.map((field) => withMaxMB(field, max)) },
    lock: isStatic && locks?.dynamicMemory ? locks.ramMB : undefined,
  };
};
