/** The queries that prepare the change or deletion of a virtual machine. */
import type { VmId } from '../domain/ids.ts';
import type { Deletion, VmEditOptions, VmProperties } from '../domain/machines/vm-settings.ts';

/** null: there is no such virtual machine. */
export type LifecycleQueries = {
  vmProperties: { args: { vm: VmId }; answer: VmProperties | null };
  vmOptions: { args: { vm: VmId }; answer: VmEditOptions | null };
  deletion: { args: { vms: readonly VmId[] }; answer: Deletion };
};
