/** The space that a virtual machine of a datacenter file needs beside its disks. */
import type { ScenarioVm } from '../scenario.ts';
import type { ClusterOs } from '../versions/cluster-os.ts';
import { can } from '../versions/versions.ts';

type Starting = Pick<ScenarioVm, 'state' | 'ramMB' | 'offlineAction' | 'dynamicMemory'>;

/** A stopped machine has no memory file. From 2012 R2, a running one has it only if it may be saved (R-1365). */
export const memoryFileAtStartMB = (vm: Starting, os: ClusterOs | undefined): number => {
  const isReserved =
    vm.offlineAction === 'save' || Boolean(vm.dynamicMemory) || !can(os, 'memoryFileOnlyForSave');
  return vm.state === 'saved' || (vm.state === 'running' && isReserved) ? vm.ramMB : 0;
};
