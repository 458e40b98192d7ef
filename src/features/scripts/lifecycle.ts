/** Scripts of the actions that change or delete a virtual machine. Source: cmdlet reference of VMM. */
import type { LifecycleJob } from '../../domain/lifecycle.ts';
import { inVmm, vmLine } from './machines.ts';
import type { Writer } from './script.ts';

export const LIFECYCLE_SCRIPTS: { [N in LifecycleJob]: Writer<N> } = {
  deleteVm: (around, { vm, keepLuns }) =>
    inVmm(
      around,
      vmLine(around, vm),
      ...(keepLuns ? [] : ['# VMM 2008 cannot delete a LUN. Do that afterward with the tools of the array.']),
      'Remove-VM -VM $VM -RunAsynchronously',
    ),
};
