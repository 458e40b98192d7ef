/** Get-VirtualHardDisk for virtual machines. Its other parameter set lists the library. */
import { A_VM, SERVER, vmmCmdlet } from './define.ts';
import { eachMachine } from './machines.ts';
import { hardDisksOf } from './objects/devices.ts';
import { Vmm } from './objects/types.ts';

export const getHardDisks = vmmCmdlet({
  name: 'Get-VirtualHardDisk',
  summary: 'Lists the virtual hard disks of a virtual machine.',
  example: 'Get-VM | Get-VirtualHardDisk | Measure-Object MaximumSize -Sum',
  parameters: { VM: { ...A_VM, list: true, mandatory: true, pipeline: 'value' }, ...SERVER },
  outputs: [Vmm.drive],
  run: ({ VM }, call) =>
    eachMachine(call, VM, (vm, machine) => hardDisksOf(vm, machine).map((one) => Vmm.drive.of(one))),
});
