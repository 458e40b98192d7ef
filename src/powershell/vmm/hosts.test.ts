/** The cmdlets of VMM for hosts, placement, jobs, PRO and VMware, through the real API. */
import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { inject, kill } from '../../simulation/engine/testing/run.ts';
import { smallLab } from './testing/small-lab.ts';

describe('hosts', () => {
  it('given a host, then its total memory is in bytes, and its available memory in megabytes', async () => {
    // The parent partition keeps 2,048 MB, and a virtual machine of 2,048 MB takes 40 MB more.
    expect(
      await smallLab().said(
        'Get-VMHost NODE1 | % { $_.TotalMemory; $_.MemoryCapacity / 1GB; $_.AvailableMemory; "$($_.VMs)" }',
      ),
    ).toBe(`${32 * 2 ** 30} 32 ${32_768 - 2_048 - 2_088} VM01`);
  });

  it('given a host without power, then VMM still lists it, and cannot refresh it', async () => {
    const { said, engine } = smallLab();
    kill(engine, 'NODE2');
    expect(await said('(Get-VMHost).OverallState')).toBe('OK NotResponding OK');
    expect(await said('Refresh-VMHost NODE2')).toContain('NODE2 does not respond.');
    expect(await said('Get-VMHost NODE9')).toContain("There is no host with the name 'NODE9'.");
  });

  it('given maintenance mode, then the cmdlet returns once the host is empty', async () => {
    const { said } = smallLab();
    expect(
      await said('Disable-VMHost NODE1 -MoveWithinCluster | % { $_.OverallStateString; $_.VMs.Count }'),
    ).toBe('In Maintenance Mode 0');
    expect(await said('(Get-VMHost NODE1 | Enable-VMHost).OverallState')).toBe('OK');
  });

  it('given reserves and placement settings, then they are changed and read back', async () => {
    const { said, engine } = smallLab();
    expect(await said('(Get-VMHost | Set-VMHost -MemoryReserveMB 1024).MemoryReserveMB')).toBe(
      '1024 1024 1024',
    );
    expect(await said('(Set-VMMServer -PlacementGoal Consolidate -CPUPriority 9).CPUPriority')).toBe('9');
    expect(
      await said(
        '(Get-VMHostCluster | Set-VMHostCluster -ClusterReserve 2 | Refresh-VMHostCluster).ClusterReserve',
      ),
    ).toBe('2');
    expect([engine.world.placement?.goal, engine.world.clusters['cluster:1'].reserveNodes]).toEqual([
      'resourceMaximization',
      2,
    ]);
  });

  it('given host groups, then hosts and clusters are filed in them and found there', async () => {
    const { said } = smallLab();
    await said(
      'New-VMHostGroup Berlin | New-VMHostGroup Rack; Add-VMHost SOLO | Move-VMHost -ParentHostGroup Rack',
    );
    expect(await said('(Set-VMHostGroup Berlin -Name Bonn | Get-VMHost).VMHostGroup.Path')).toBe(
      'All Hosts\\Bonn\\Rack',
    );
    expect(await said('(Add-VMHostCluster CLUSTER1 -VMHostGroup Rack).HostGroup.Name')).toBe('Rack');
    expect(await said("(Move-VMHostCluster CLUSTER1 -ParentHostGroup 'All Hosts' | Get-VMHost).Name")).toBe(
      'NODE1 NODE2 NODE3',
    );
    expect(await said('Remove-VMHostGroup Rack')).toContain('Rack');
    expect(await said('Remove-VMHost SOLO; Remove-VMHostGroup Rack; (Get-VMHostGroup).Name')).toBe(
      'All Hosts Bonn',
    );
  });

  it('given a host, then its disks and volumes are those of its cluster', async () => {
    const { said } = smallLab();
    expect(await said('(Get-VMHostDisk -VMHost NODE1).Name')).toBe('Witness LUN01 LUN02 LUN03');
    expect(await said('(Get-VMHostVolume -VMHost NODE1 | ? VolumeLabel -eq Witness).Name')).toBe('W:\\');
  });

  it('given ratings, then a host that cannot take the virtual machine has zero stars and a reason', async () => {
    const { said, engine } = smallLab();
    kill(engine, 'NODE3');
    const zero = '% { "$($_.Name) $($_.Rating -eq 0) $($_.ZeroRatingReasonList.Count -gt 0)" }';
    expect(await said(`Get-VMHostRating -VM VM01 -VMHost NODE2, NODE3 | ${zero}`)).toBe(
      'NODE2 False False NODE3 True True',
    );
    expect(
      await said(
        '(Get-VMHostRating -HardwareProfile Small -DiskSpaceGB 1 -VMName NEW | select -Last 1).VMHost.Name',
      ),
    ).toBe('NODE3');
  });
});

describe('jobs', () => {
  it('given a job that is canceled, then Restart-Job starts its action again', async () => {
    const { said, vm } = smallLab();
    await said('Move-VM VM01 -VMHost NODE2 -RunAsynchronously; Start-Sleep 2');
    expect(await said('(Get-Job -Running | Get-Step | ? Status -eq Running | measure).Count')).toBe('1');
    await said('Get-Job -Running | Stop-Job; Start-Sleep 30');
    expect(await said('Get-Job | Restart-Job | Out-Null; (Get-Job).Status')).toBe('Completed Canceled');
    expect(vm('VM01').lastHost).toBe('host:2');
    expect(await said('(Get-Job)[0] | Restart-Job')).toContain('it has not failed and was not canceled');
  });

  it('given a failed job with settings, then Restart-Job uses them again', async () => {
    const { said, engine, vm } = smallLab();
    await said('New-VMCheckpoint -VM VM01 -Name Before -RunAsynchronously');
    engine.order('injectFault', { fault: { kind: 'vmWorkerCrash', vm: vm('VM01').id } });
    await said('Start-Sleep 600; Get-Job | ? Status -eq Failed | Restart-Job');
    expect(vm('VM01').checkpoints.map(({ name }) => name)).toEqual(['Before']);
  });

  it('given a job that fails, then it has the reason', async () => {
    const { said, engine } = smallLab();
    await said('Move-VM VM01 -VMHost NODE2 -RunAsynchronously');
    kill(engine, 'NODE2');
    expect(
      await said('Start-Sleep 60; (Get-VM VM01).MostRecentTask | % { $_.Status; $_.ErrorInfo.Problem }'),
    ).toMatch(/^Failed .*(VM01|NODE2)/);
  });
});

describe('PRO tips', () => {
  it.each([
    ['Invoke-PROTip', 'Resolved', 3],
    ['Dismiss-PROTip', 'Dismissed', 2],
  ])('given a busy virtual machine and %s, then its tip is %s', async (cmdlet, state, vcpus) => {
    const { said, engine, vm } = smallLab();
    inject(engine, { kind: 'cpuSurge', vm: 'vm:1' });
    engine.runUntil(16 * MINUTE);
    expect(await said('(Get-PROTip -VM VM02).Count; (Get-PROTip -VM VM01).Source')).toBe('0 VM01');
    expect([await said(`(Get-PROTip -VM VM01 | ${cmdlet}).State`), vm('VM01').vcpus]).toEqual([state, vcpus]);
  });
});

describe('VMware', () => {
  it('given a VirtualCenter server, then its virtual machines move with VMotion and are converted', async () => {
    const { said, jobs, vm } = smallLab();
    await said('Add-VirtualizationManager VC -Certificate (Get-Certificate VC) -LabVMs 1');
    expect(await said('(Get-VirtualizationManager).Name; (Get-VMHost VC-*).OverallStateString')).toBe(
      'VC OK (Limited) OK (Limited)',
    );
    expect(
      await said(
        '(Get-VMHost VC-* | Associate-VMHost).OverallState; (Move-VM VC-WEB1 -VMHost VC-ESX2).HostName',
      ),
    ).toBe('OK OK VC-ESX2');
    expect(await said('Get-VM -ComputerName VC-ESX1')).toContain('VC-ESX1 runs VMware ESX, not Hyper-V.');
    expect(await said('(Stop-VM VC-WEB1 | New-V2V -VMHost NODE1).VirtualizationPlatform')).toBe('HyperV');
    expect([jobs().slice(-3), vm('VC-WEB1').esx]).toEqual([['vmotion', 'turnOffVm', 'convertVm'], null]);
  });
});
