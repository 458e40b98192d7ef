/** The cmdlets of VMM for virtual machines, through the real API. */
import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { kill } from '../../simulation/engine/testing/run.ts';
import { smallLab } from './testing/small-lab.ts';

describe('Get-VM', () => {
  it('given no parameters, then it lists the virtual machines of all hosts', async () => {
    const { said } = smallLab();
    expect(
      await said('Get-VM | % { "$($_.Name) $($_.Status) $($_.VMHost) $($_.Memory) $($_.CPUCount)" }'),
    ).toBe('VM01 Running NODE1 2048 2 VM02 Running NODE2 2048 2 VM03 Running NODE3 2048 2');
    expect(await said('Get-VM VM02')).toMatch(
      /^Name : VM02 Status : Running StatusString : Running VMHost : NODE2 HostGroupPath : All Hosts\\VM02 /,
    );
  });

  it.each([
    ['Get-VM *3', 'VM03'],
    ['Get-VM Missing', ''],
    ['Get-VM -VMHost node2.contoso.com', 'VM02'],
    ['Get-SCVMHost NODE2 | Get-SCVirtualMachine', 'VM02'],
    ['Get-VMMServer localhost | Get-VM', 'VM01 VM02 VM03'],
    ['Get-VM -ID (Get-VM VM02).ID', 'VM02'],
    ["Get-VM | where { $_.VMHost -eq 'NODE3' -and $_.State -eq 'Running' }", 'VM03'],
    ['Get-VM VM01 | Refresh-VM', 'VM01'],
  ])('given %s, then it finds "%s"', async (input, names) => {
    expect(await smallLab().said(`${input} | % Name`)).toBe(names);
  });

  it('given a host without power, then its virtual machine is listed as Host Not Responding', async () => {
    const { engine, said } = smallLab();
    kill(engine, 'NODE1');
    expect(await said('(Get-VM VM01).Status; (Get-VM VM01).StatusString')).toBe(
      'HostNotResponding Host Not Responding',
    );
  });

  it('given a property that is not simulated, then nothing of the line runs', async () => {
    const { result, jobs } = smallLab();
    expect(await result('Stop-VM VM01; Get-VM | select Name, Owner')).toMatchObject({
      outcome: 'refused',
      text: expect.stringContaining('Owner'),
    });
    expect(jobs()).toEqual([]);
  });
});

describe('starting and stopping', () => {
  it.each([
    ['Stop-VM VM01', 'turnOffVm', 'PowerOff'],
    ['Shutdown-VM VM01', 'shutDownVm', 'PowerOff'],
    ['SaveState-VM VM01', 'saveVm', 'Saved'],
    ['Suspend-VM VM01', 'pauseVm', 'Paused'],
    ['Suspend-VM VM01 | Resume-VM', 'resumeVm', 'Running'],
    ['Reset-VM VM01', 'resetVm', 'Running'],
    ['SaveState-VM VM01 | DiscardSavedState-VM', 'discardSavedState', 'PowerOff'],
    ['Stop-SCVirtualMachine VM01', 'shutDownVm', 'PowerOff'],
    ['Stop-SCVirtualMachine VM01 -Force', 'turnOffVm', 'PowerOff'],
    ['Stop-SCVirtualMachine VM01 -SaveState | Start-SCVirtualMachine', 'startVm', 'Running'],
  ])(
    'given %s, then it waits for the job %s, and returns the virtual machine as %s',
    async (input, kind, status) => {
      const { said, jobs } = smallLab();
      expect([await said(`(${input}).Status`), jobs().at(-1)]).toEqual([status, kind]);
    },
  );

  it('given -RunAsynchronously, then no time passes, and -JobVariable follows the job', async () => {
    const { said, engine } = smallLab();
    expect(await said('SaveState-VM VM01 -RunAsynchronously -JobVariable job | Out-Null; $job.Status')).toBe(
      'Running',
    );
    expect(engine.world.now).toBe(0);
    expect(
      await said('while ($job.Status -eq "Running") { Start-Sleep 5 }; $job.Progress; $job.ResultName'),
    ).toBe('100 % VM01');
  });

  it('given -WhatIf, then it names each action and starts none', async () => {
    const { said, jobs } = smallLab();
    expect(await said('Get-VM VM01, VM02 | Stop-VM -WhatIf')).toMatch(
      /^What if:.*Turn off virtual machine.*VM01.*What if:.*VM02"\.$/,
    );
    expect(jobs()).toEqual([]);
  });

  it('given one that is refused, then the error has the words of the API, and the others continue', async () => {
    const { said, jobs } = smallLab();
    await said('Stop-VM VM02');
    expect(await said('Suspend-VM Missing, VM0* | Out-Null')).toMatch(
      /no virtual machine with the name 'Missing'.*VM02 is Stopped/,
    );
    expect(jobs()).toEqual(['turnOffVm', 'pauseVm', 'pauseVm']);
  });

  it('given Start-VM for one that runs, then it is returned without a job; Repair-VM finds nothing to repair', async () => {
    const { said, jobs } = smallLab();
    expect(await said('(Start-VM VM01).Name')).toBe('VM01');
    expect(await said('Repair-VM VM01 -Dismiss')).toContain('VM01 is Running, which is not a failed status');
    expect(jobs()).toEqual([]);
  });

  it('given a variable whose virtual machine was removed, then it says so', async () => {
    const { said, engine } = smallLab();
    expect(await said('$vm = Stop-VM VM01; Remove-VM $vm; Start-VM $vm')).toContain('VM01 no longer exists.');
    expect(Object.values(engine.world.luns).map(({ name }) => name)).toContain('LUN01');
  });
});

describe('Move-VM', () => {
  it.each([
    ['2008', '', 'quickMigrate'],
    ['2008R2', '', 'liveMigrate'],
    ['2008R2', '-UseCluster', 'quickMigrate'],
    ['2008R2', '-Path (Get-VM VM01).Location', 'liveMigrate'],
  ] as const)('given %s and "%s", then the job is %s', async (os, more, kind) => {
    const { said, jobs } = smallLab(os);
    expect([await said(`(Move-VM VM01 -VMHost NODE2 ${more}).HostName`), jobs()]).toEqual(['NODE2', [kind]]);
  });

  it('given one that is stopped, then its group moves, and -StartVMOnTarget starts it', async () => {
    const { said, jobs } = smallLab();
    expect(
      await said('Stop-VM VM01 | Move-VM -VMHost NODE2 -StartVMOnTarget | % { "$($_.VMHost) $($_.Status)" }'),
    ).toBe('NODE2 Running');
    expect(jobs()).toEqual(['turnOffVm', 'moveGroup', 'startVm']);
  });

  it('given a host outside the cluster, then it asks for a path, and moves the LUN with the present one', async () => {
    const { said, vm } = smallLab();
    const [lun] = vm('VM01').luns;
    expect(await said('Add-VMHost SOLO | Out-Null; Move-VM VM01 -VMHost SOLO')).toContain(
      'Add -Path or -UseLAN.',
    );
    expect(await said('Move-VM VM01 -VMHost SOLO -Path Z:\\')).toContain("'Z:\\' is not on a volume of SOLO");
    expect(await said('(Move-VM VM01 -VMHost SOLO -Path (Get-VM VM01).Location).IsHighlyAvailable')).toBe(
      'False',
    );
    expect(vm('VM01').luns).toEqual([lun]);
  });
});

describe('settings and devices', () => {
  it('given Set-VM, then what is given changes in one job, and the same again is no error', async () => {
    const { said, vm, jobs } = smallLab();
    const set =
      'Set-VM VM01 -CPUCount 1 -DynamicMemoryEnabled $true -DynamicMemoryMaximumMB 4096 -EnableBackup $false';
    expect(await said(`Stop-VM VM01 | Out-Null; ${set} | Out-Null; (${set}).DynamicMemoryMaximumMB`)).toBe(
      '4096',
    );
    expect(vm('VM01')).toMatchObject({
      vcpus: 1,
      ramMB: 2_048,
      dynamicMemory: { bufferPercent: 20 },
      integration: { backup: false, heartbeat: true },
    });
    expect(jobs()).toEqual(['turnOffVm', 'configureVm']);
  });

  it('given Dynamic Memory on 2008, then the error names the version that has it', async () => {
    expect(await smallLab('2008').said('Stop-VM VM01 | Set-VM -DynamicMemoryEnabled $true')).toContain(
      '2008 R2',
    );
  });

  it('given a job group, then its devices change only with the last cmdlet, in its job', async () => {
    const { said, vm, jobs } = smallLab();
    await said(`$vm = Stop-VM VM01; $group = [guid]::NewGuid()
      New-VirtualNetworkAdapter -JobGroup $group -PhysicalAddress 0200000000AA -VirtualNetwork (Get-VirtualNetwork -VMHost NODE1)
      $vm | Get-VirtualNetworkAdapter | Remove-VirtualNetworkAdapter -JobGroup $group
      $vm | Get-VirtualDVDDrive | Set-VirtualDVDDrive -ISO (Get-ISO vmguest.iso) -Link -JobGroup $group`);
    expect(jobs()).toEqual(['turnOffVm']);
    expect(await said('(Set-VM $vm -JobGroup $group).VirtualNetworkAdapters.PhysicalAddress')).toBe(
      '02:00:00:00:00:AA',
    );
    expect([vm('VM01').dvd, jobs()]).toEqual([
      { iso: 'vmguest.iso', host: null },
      ['turnOffVm', 'configureVm'],
    ]);
  });

  it('given an adapter that is disconnected, then users lose the virtual machine', async () => {
    const { said, vm } = smallLab();
    expect(
      await said('(Get-VirtualNetworkAdapter -VM VM01 | Set-VirtualNetworkAdapter -NoConnection).Connected'),
    ).toBe('False');
    expect(vm('VM01').connected).toBe(false);
  });

  it('given a disk, then it can be added, expanded, converted and removed', async () => {
    const { said, vm } = smallLab();
    await said(
      'Stop-VM VM01; $disk = New-VirtualDiskDrive -VM VM01 -SCSI -Bus 0 -LUN 3 -Dynamic -Size 1024 -FileName Data.vhd',
    );
    expect(
      await said('($disk | Expand-VirtualDiskDrive -Size 2 | Convert-VirtualDiskDrive -Fixed).Size / 1GB'),
    ).toBe('2');
    expect(vm('VM01').disks[1]).toMatchObject({
      name: 'Data',
      place: 'SCSI 0:3',
      type: 'fixed',
      sizeMB: 2_048,
    });
    expect(await said('Remove-VirtualDiskDrive $disk; (Get-VirtualDiskDrive -VM VM01).Name')).toBe('VM01');
  });

  it('given checkpoints, then they are listed, restored and removed', async () => {
    const { said, engine, vm } = smallLab();
    await said('New-VMCheckpoint VM01 -Name First');
    engine.runUntil(10 * MINUTE);
    expect(await said('(New-SCVMCheckpoint VM01).Name')).toBe('VM01 - (11/3/2008 - 8:10:00 AM)');
    await said('Get-VMCheckpoint -VM VM01 -Name First | Restore-VMCheckpoint');
    expect(vm('VM01').checkpoint).toBe(1);
    expect(
      await said('Get-VMCheckpoint -VM VM01 -MostRecent | Remove-VMCheckpoint; (Get-VMCheckpoint).Name'),
    ).toBe('First');
  });
});

describe('the library', () => {
  it('given a template, then New-VM waits until the virtual machine is made from it', async () => {
    const { said, vm } = smallLab();
    const create =
      "New-VM WEB -Template (Get-Template 'Windows Server 2008 Core') -HardwareProfile Medium -VMHost NODE2 -StartVM";
    expect(await said(`(${create}).HostName`)).toBe('NODE2');
    expect(vm('WEB')).toMatchObject({ guest: 'windows-2008-core', ramMB: 2_048, vcpus: 2 });
  });

  it('given a stored virtual machine, then Get-VM lists it among the others, and Move-VM deploys it', async () => {
    const { said, jobs } = smallLab();
    await said(
      'Stop-VM VM01 | Store-VM -LibraryServer (Get-LibraryServer) -SharePath (Get-LibraryShare).Path',
    );
    expect(await said('Get-VM | % { "$($_.Name) $($_.Status) $($_.VMHost)." }')).toBe(
      'VM02 Running NODE2. VM03 Running NODE3. VM01 Stored .',
    );
    expect(await said('(Get-VM VM01 | Move-VM -VMHost NODE3).HostName')).toBe('NODE3');
    expect(jobs().at(-1)).toBe('deployVm');
  });

  it('given New-Template, then its source is used up, as on a real server', async () => {
    const { said } = smallLab();
    expect(await said('(Stop-VM VM01 | New-Template Base).Memory; (Get-VM).Name')).toBe('2048 VM02 VM03');
  });

  it('given profiles and files, then they are added, listed and removed', async () => {
    const { said } = smallLab();
    expect(await said('(New-HardwareProfile Tiny -MemoryMB 512).IsHighlyAvailable')).toBe('False');
    expect(
      await said(
        "(New-GuestOSProfile Linux -OperatingSystem (Get-OperatingSystem | ? Name -like 'Red Hat*')).Name",
      ),
    ).toBe('Linux');
    for (const noun of ['Template', 'HardwareProfile', 'GuestOSProfile', 'VirtualHardDisk', 'ISO'])
      expect(
        await said(`@(Get-${noun}).Count -gt 0; Get-${noun} | Remove-${noun}; @(Get-${noun}).Count`),
      ).toBe('True 0');
  });
});
