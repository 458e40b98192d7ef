/** What the dialogs that change or delete virtual machines ask beforehand. */
import type { VmId } from '../domain/ids.ts';
import { useAsked } from './queries.ts';

/** Both are loaded again when `fresh` changes. */
export const useVmProperties = (vm: VmId, fresh: string) => ({
  properties: useAsked('vmProperties', { params: { vm }, fresh }),
  options: useAsked('vmOptions', { params: { vm }, fresh }),
});

/** It is not loaded again as the datacenter changes, so that no more is deleted than a person has read. */
export const useDeletion = (vms: readonly VmId[]) => useAsked('deletion', { query: { vms: vms.join(',') } });
