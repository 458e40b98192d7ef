/** What the health checks and maintenance scripts of administrators use, beside the cmdlets of the cluster. */
import { describe, expect, it } from 'vitest';
import { openShell } from './testing/shell-lab.ts';

const onNode = (sample = 'three-nodes') => openShell(sample, 'firstNode');

describe('given a report on the capacity of the hosts in VMM', () => {
  it.each(['$vms | Get-SCVirtualHardDisk', '$vms | % { Get-VirtualHardDisk -VM $_ }'])(
    'when it sums %s for each host, then it has the sizes of their disks',
    async (disks) => {
      const { run } = openShell('three-nodes');
      const sums = await run(`Get-SCVMHost | sort Name | % { $vms = $_ | Get-SCVirtualMachine
        (${disks} | measure MaximumSize -Sum).Sum / 1GB }`);
      expect(sums).toBe('2160\n440\n1200');
    },
  );

  it('when a host has no machines, then the disks of the library are not counted for it', async () => {
    const { run } = openShell();
    expect(await run('@(Get-SCVirtualHardDisk).Count -gt 0; @(@() | Get-SCVirtualHardDisk).Count')).toBe(
      'True\n0',
    );
  });

  it('then the storage of a host is that of its volumes, and only those outside a cluster are local', async () => {
    const { run, engine } = openShell('one-server-and-a-cluster');
    const { hosts, luns } = engine.world;
    const local: number[] = [];
    for (const { name, mounted } of Object.values(hosts)) {
      const volumes = mounted.map((id) => luns[id]).filter(({ passThrough }) => !passThrough);
      const total = (isClustered: boolean) =>
        volumes.reduce((sum, lun) => sum + ((lun.cluster !== null) === isClustered ? lun.sizeMB : 0), 0);
      local.push(total(false));
      const answer = await run(`$it = Get-SCVMHost ${name}
        $it.LocalStorageTotalCapacity / 1MB; $it.RemoteStorageTotalCapacity / 1MB
        $it.LocalStorageAvailableCapacity + $it.RemoteStorageAvailableCapacity + $it.UsedStorageCapacity -eq
          $it.TotalStorageCapacity`);
      expect(answer).toBe(`${total(false)}\n${total(true)}\nTrue`);
    }
    expect(Math.max(...local)).toBeGreaterThan(0);
  });
});

it('given two shared volumes with different coordinators, then every node has both in VMM', async () => {
  const { run } = openShell('three-nodes');
  expect(await run('Get-SCVMHost | % { $_.VMPaths.Count; $_.TotalStorageCapacity -ge 8TB }')).toBe(
    '2\nTrue\n2\nTrue\n2\nTrue',
  );
});

describe('given a script that writes a report', () => {
  it.each([
    [
      String.raw`Join-Path C:\A\ \b.txt; 'C:\A', 'D:' | Join-Path -ChildPath b`,
      'C:\\A\\b.txt\nC:\\A\\b\nD:\\b',
    ],
    [String.raw`$null = New-Item C:\Logs -ItemType Dir; Test-Path C:\Logs -PathType Container`, 'True'],
    [
      String.raw`$file = New-Item C:\Logs -Name a.txt -Value one; 'two' | Add-Content $file; gc $file`,
      'onetwo',
    ],
    [String.raw`(mkdir C:\Logs).Name; try { mkdir C:\Logs -ea Stop } catch { 'exists' }`, 'Logs\nexists'],
    [String.raw`'kept' | Out-File C:\Logs\a.txt; $null = md C:\Logs -Force; gc C:\Logs\a.txt`, 'kept'],
    [String.raw`'old' | Out-File a.txt; $null = New-Item a.txt -Force; @(gc a.txt).Count`, '0'],
    [String.raw`$null = New-Item C:\Logs -Type Directory -WhatIf; Test-Path C:\Logs`, /What if: .*\nFalse$/],
    ['New-Item link -ItemType SymbolicLink', /^The item type SymbolicLink is not simulated|: The item type/],
    ["'x' | Out-File a.html; ii a.html", /No window opens for C:\\Users\\Administrator\\a\.html/],
    ['Invoke-Item none.html', /Cannot find path/],
    [
      "'x' | Out-File a.txt; Send-MailMessage -To a@lab, b@lab -From c@lab -Subject Down -Body Text -Attachments a.txt",
      /No mail is sent.*\nFrom: c@lab\nTo: a@lab, b@lab\nSubject: Down\nAttachments: .*a\.txt\n\nText$/,
    ],
  ])('when it has %s, then it prints %s', async (input, printed) => {
    const text = await onNode().run(input);
    expect(text).toMatch(
      typeof printed === 'string' ? new RegExp(`^${printed.replaceAll(/[\\.]/g, '\\$&')}$`) : printed,
    );
  });

  it('when it ends with [Environment]::Exit, then that is its exit code, and nothing more runs', async () => {
    const input = "try { 1 | % { [Environment]::Exit(2) } } catch { 'caught' } finally { 'last' }; 'after'";
    expect(await onNode().result(input)).toMatchObject({ exitCode: 2, text: '' });
  });
});

describe('given a script that checks a host', () => {
  it.each([
    ['(Get-Service ClusSvc, vmms).StartType -join ","', 'three-nodes', 'Automatic,Automatic'],
    ['"$((Get-Service MSiSCSI).StartType)"', 'bare-hosts', 'Manual'],
    ['(Get-Cluster).Domain -eq $env:USERDOMAIN', 'three-nodes', 'True'],
    ['foreach ($switch in Get-VMSwitch) { $switch.SwitchType }', 'three-nodes', 'External'],
    [
      '(Get-Volume -wa Ignore | ? FileSystem -eq CSVFS).SizeRemaining -join "," -eq ((Get-ClusterSharedVolume).SharedVolumeInfo.Partition.FreeSpace -join ",")',
      'three-nodes',
      'True',
    ],
    [
      'Stop-Computer HVNODE03 -Force; sleep 60; (Get-Volume -wa Ignore).HealthStatus | select -Unique',
      'hyperconverged',
      'Warning',
    ],
    [
      '$null = Stop-ClusterNode HVNODE03; $log = Get-WinEvent -ListLog Microsoft-Windows-FailoverClustering/Operational; $log.RecordCount -eq @(Get-WinEvent $log.LogName).Count',
      'three-nodes',
      'True',
    ],
    [
      '$watch = [Diagnostics.Stopwatch]::StartNew(); sleep 90; $watch.Stop(); sleep 5; $watch.Start(); sleep 1; $watch.Elapsed.TotalSeconds; $watch.Restart(); $watch.ElapsedMilliseconds',
      'three-nodes',
      '91\n0',
    ],
  ])('when it has %s in %s, then it prints %s', async (input, sample, printed) => {
    expect(await onNode(sample).run(input)).toBe(printed);
  });

  it.each([
    ["$letter = 'C'; Get-Volume $letter", 'The drive C: of a host is not simulated'],
    ['Get-WinEvent -ListLog Application', 'The log Application is not simulated'],
    ['$switch = 1; switch (2) { 2 { $switch } }', '$switch is not supported inside a switch'],
  ])('when it has %s, then it ends there', async (input, reason) => {
    const { text, exitCode } = await onNode().result(`${input}; 'after'`);
    expect([exitCode, text]).toEqual([1, expect.stringContaining(reason)]);
  });
});
