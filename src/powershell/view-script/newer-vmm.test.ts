import { describe, expect, it } from 'vitest';
import { forNewerVmm } from './newer-vmm.ts';

describe('a script for a later Virtual Machine Manager', () => {
  it.each([
    [
      "$VM = Get-VM -VMMServer $VMMServer | where { $_.Name -eq 'Get-VM ''A-Team'' -Size' }",
      "$VM = Get-SCVirtualMachine -VMMServer $VMMServer | where { $_.Name -eq 'Get-VM ''A-Team'' -Size' }",
    ],
    ['Stop-VM -VM $VM', 'Stop-SCVirtualMachine -Force -VM $VM'],
    ['SaveState-VM -VM $VM', 'Stop-SCVirtualMachine -SaveState -VM $VM'],
    ['Expand-VirtualDiskDrive -Size 4', 'Expand-SCVirtualDiskDrive -VirtualHardDiskSizeGB 4'],
    ['New-VM -Template $Template', 'New-SCVirtualMachine -VMTemplate $Template'],
    ['New-V2V -VM $VM', 'New-SCV2V -VM $VM'],
    ['Associate-VMHost -VMHost $VMHost', 'Register-SCVMHost -VMHost $VMHost'],
    ['Suspend-ClusterNode -Name $Node | Out-Null', 'Suspend-ClusterNode -Name $Node | Out-Null'],
    ['Remove-LabVM -VM $VM', 'Remove-LabVM -VM $VM'],
    ['$Credential = Get-Credential', '$Credential = Get-Credential'],
  ])('given %s, then it has the later names outside of quotes', (line, later) => {
    expect(forNewerVmm({ shell: 'vmm', on: null, lines: [line] }).lines).toEqual([later]);
  });

  it('given a part for another shell, then it stays the same', () => {
    const part = { shell: 'failoverClusters', on: null, lines: ['Get-Cluster'] } as const;
    expect(forNewerVmm(part)).toEqual(part);
  });
});
