/** Scripts of the actions that change or delete a virtual machine. Source: cmdlet reference of VMM. */
import type { VmId } from '../../domain/ids.ts';
import type { LifecycleJob } from '../../domain/lifecycle.ts';
import { inVmm, vmLine } from './machines.ts';
import type { Around, Part, Writer } from './script.ts';

const setVm = (around: Around, vm: VmId, parameters: string): Part[] =>
  inVmm(around, vmLine(around, vm), `Set-VM -VM $VM${parameters} -RunAsynchronously`);

export const LIFECYCLE_SCRIPTS: { [N in LifecycleJob]: Writer<N> } = {
  makeHighlyAvailable: (around, { vm }) => setVm(around, vm, ' -HighlyAvailable $true'),
  removeHighAvailability: (around, { vm }) => setVm(around, vm, ' -HighlyAvailable $false'),
  deleteVm: (around, { vm, keepLuns }) =>
    inVmm(
      around,
      vmLine(around, vm),
      ...(keepLuns ? [] : ['# VMM 2008 cannot delete a LUN. Do that afterward with the tools of the array.']),
      'Remove-VM -VM $VM -RunAsynchronously',
    ),
};
