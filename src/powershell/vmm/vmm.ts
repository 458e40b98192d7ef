/**
 * All cmdlets of Virtual Machine Manager. They are listed before those of Hyper-V, so they get every call that fits
 * both equally.
 */
import type { DatacenterCommand } from '../connection/definitions.ts';
import { ADAPTER_CMDLETS } from './adapters.ts';
import { CHECKPOINT_CMDLETS } from './checkpoints.ts';
import { newVm } from './deployment.ts';
import { DISK_CMDLETS } from './disks.ts';
import { getHardDisks } from './hard-disks.ts';
import { HOST_GROUP_CMDLETS } from './host-groups.ts';
import { HOST_CMDLETS } from './hosts.ts';
import { JOB_CMDLETS } from './jobs.ts';
import { LIBRARY_CMDLETS } from './library.ts';
import { MACHINE_CMDLETS } from './machines.ts';
import { moveVm } from './moves.ts';
import { PLACEMENT_CMDLETS } from './placement.ts';
import { PRO_CMDLETS } from './pro.ts';
import { setVm } from './set-vm.ts';
import { VMWARE_CMDLETS } from './vmware.ts';

export const VMM_COMMANDS: readonly DatacenterCommand[] = [
  ...MACHINE_CMDLETS,
  newVm,
  setVm,
  moveVm,
  ...ADAPTER_CMDLETS,
  ...DISK_CMDLETS,
  ...CHECKPOINT_CMDLETS,
  ...LIBRARY_CMDLETS,
  getHardDisks,
  ...HOST_CMDLETS,
  ...HOST_GROUP_CMDLETS,
  ...PLACEMENT_CMDLETS,
  ...JOB_CMDLETS,
  ...PRO_CMDLETS,
  ...VMWARE_CMDLETS,
];
