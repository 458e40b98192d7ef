/** What a learner types while building a cluster or a replica has the outcome that it has in Windows, or says how that differs. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { openShell } from '../testing/shell-lab.ts';

const LOG_ON = `Start-Service MSiSCSI; New-IscsiTargetPortal -TA 10.10.2.100
  Get-IscsiTarget | Connect-IscsiTarget -IsPersistent $true`;
const FEATURE = "$both = 'HVNODE01', 'HVNODE02'; icm $both { Install-WindowsFeature Failover-Clustering }";
const CONNECTED = `${FEATURE}; icm $both { ${LOG_ON} }`;
/** Formats new disks of 100 GB, as E: and so on. */
const disks = (count: number) => `1..${count} | % { New-LabLun "Disk$_" 100GB
  Initialize-Disk $_; New-Partition $_ -UseMaximumSize -AssignDriveLetter | Format-Volume }`;
const CLUSTER = `${CONNECTED}; ${disks(1)}; New-Cluster LAB -Node $both -NoStorage`;
const VOLUME = `${CLUSTER}; Get-Disk | Add-ClusterDisk | Add-ClusterSharedVolume`;
const CSV = String.raw`C:\ClusterStorage\Volume1`;
const NEW_VM = 'New-VM APP 1GB -NewVHDSizeBytes 20GB';

/** Runs the preparation, which must succeed. The returned function gives the output of an input as one line. */
const after = async (preparation: string, sample = 'bare-hosts') => {
  const { result } = openShell(sample, 'firstNode');
  const { outcome, text } = await result(`$ErrorActionPreference = 'Stop'; ${preparation}`);
  if (outcome !== 'succeeded') throw new Error(text);
  await result("$ErrorActionPreference = 'Continue'");
  return async (input: string) => (await result(input)).text.replaceAll(/\s+/g, ' ').trim();
};

describe('the files of a new virtual machine', () => {
  it.each([
    ['', 'on the system disk of the host, so the virtual machine could not fail over'],
    [String.raw`-Path C:\Local`, String.raw`in C:\Local, so the virtual machine could not fail over`],
  ])(
    'given a shared disk and "%s", then a warning says where Windows keeps the configuration',
    async (path, where) => {
      const run = await after(VOLUME);
      expect(await run(`${NEW_VM} ${path} -NewVHDPath ${CSV}\\app.vhdx`)).toContain(where);
    },
  );

  it('given default folders on a shared volume, then a file name is enough', async () => {
    const run = await after(
      `${VOLUME}; Set-VMHost -VirtualMachinePath ${CSV} -VirtualHardDiskPath ${CSV}\\Disks`,
    );
    expect(await run('(Get-VMHost).VirtualMachinePath')).toBe(CSV);
    expect(await run(`(${NEW_VM} -NewVHDPath app.vhdx).Path`)).toBe(`${CSV}\\APP`);
  });

  it('given only a file name on a bare host, then no LUN appears, and there is nothing to cluster', async () => {
    const run = await after(`${CONNECTED}; New-Cluster LAB -Node $both`);
    expect(await run(`${NEW_VM} -NewVHDPath app.vhdx`)).toMatch(/^New-VM : .* cannot fail over/);
    expect(await run('@(Get-Disk).Count')).toBe('0');
    expect(await run('Add-ClusterVirtualMachineRole APP')).toContain('There is no virtual machine');
  });

  it('given only a file name on a host that was set up, then it gets a LUN, with a warning', async () => {
    const run = await after('1', 'three-nodes');
    expect(await run(`(${NEW_VM} -NewVHDPath app.vhdx).State`)).toMatch(/^WARNING: .* it got a LUN.* Off$/);
  });

  it('given a drive that the cluster lacks, then a warning names Add-ClusterDisk', async () => {
    const run = await after(CLUSTER);
    expect(await run(String.raw`${NEW_VM} -Path E:\ -NewVHDPath E:\app.vhdx`)).toContain(
      'add it with Add-ClusterDisk',
    );
  });
});

describe('the services of two bare hosts', () => {
  const STATUS = '"$((Get-Service MSiSCSI -ComputerName HVNODE01, HVNODE02).Status)"';

  it.each([
    ['Start-Service (Get-Service MSiSCSI -ComputerName HVNODE02)', 'Stopped Running'],
    ['Start-Service -InputObject (Get-Service MSiSCSI -Cn HVNODE01, HVNODE02)', 'Running Running'],
    ['Get-Service MSiSCSI -ComputerName HVNODE02 | Start-Service', 'Stopped Running'],
    ["'MSiSCSI' | Start-Service", 'Running Stopped'],
    ["Start-Service -DisplayName 'Microsoft iSCSI*'", 'Running Stopped'],
    ['"$((Start-Service MSiSCSI -PassThru).Status):"', 'Running: Running Stopped'],
    ["('vmms' | Get-Service).Name", 'vmms Stopped Stopped'],
    ['Set-Service MSiSCSI -Status Running -ComputerName HVNODE02', 'Stopped Running'],
    ['Set-Service MSiSCSI -StartMode Automatic', 'Stopped Stopped'],
    ["'MSiSCSI' | Set-Service -StartupType Automatic -PassThru | Start-Service", 'Running Stopped'],
  ])('when %s is run, then the output and the iSCSI services read %s', async (input, printed) => {
    const run = await after('1');
    expect(await run(`${input}; ${STATUS}`)).toBe(printed);
  });

  it.each([
    ['MSiSCSI -Status Running -WhatIf', /^What if: .* Stopped Stopped$/],
    ['MSiSCSI, vmms -StartupType Automatic', /^WARNING: Windows would refuse .* Stopped Stopped$/],
    ['MSi* -StartupType Automatic', /^WARNING: Windows would refuse .* Stopped Stopped$/],
    ['MSiSCSI -Status Paused', /^Pausing a service is not simulated/],
  ])('when Set-Service is given %s, then it prints %s', async (options, printed) => {
    const run = await after('1');
    expect(await run(`Set-Service ${options}; ${STATUS}`)).toMatch(printed);
  });

  it('when the cluster service of the other node is stopped as an object, then the local one keeps running', async () => {
    const run = await after(`${CLUSTER}; $other = Get-Service ClusSvc -ComputerName HVNODE02`);
    expect(await run('Stop-Service $other; "$((Get-Service ClusSvc -Cn $both).Status)"')).toBe(
      'Running Stopped',
    );
  });
});

describe('the features and blank disks of a bare host', () => {
  it.each([
    ["('Multipath-IO' | Get-WindowsFeature).Name", /^Multipath-IO$/],
    ['(Get-WindowsFeature Hyper-V -LogPath a.log).Name', /^WARNING: -LogPath has no effect .* Hyper-V$/],
    ['Set-Disk -InputObject (Get-Disk) -IsOffline $false; (Get-Disk).IsOffline', /^False False$/],
    [
      'Set-Disk 1 -IsOffline $false -IsReadOnly $false; (Get-Disk).IsOffline',
      /^WARNING: Windows would refuse .* separate commands\. False True$/,
    ],
    [
      'Set-Disk 1, 2 -IsOffline $false; (Get-Disk).IsOffline',
      /^WARNING: Windows would refuse .* one -Number.* False False$/,
    ],
    ['Get-Partition -DiskNumber 1 -DriveLetter E', /^WARNING: Windows would refuse .* only one of/],
  ])('when %s is run, then it prints %s', async (input, printed) => {
    const run = await after(`${LOG_ON}; 1, 2 | % { New-LabLun "Disk$_" 100GB }`);
    expect(await run(input)).toMatch(printed);
  });
});

describe('the disks of a cluster', () => {
  it('given a node without a session, then no disk is available', async () => {
    const run = await after(`${FEATURE}; ${LOG_ON}; ${disks(1)}; New-Cluster LAB -Node $both -NoStorage`);
    expect(await run('@(Get-ClusterAvailableDisk).Count; @(Get-ClusterAvailableDisk -All).Count')).toBe(
      '0 1',
    );
  });

  it.each([
    ['', '1'],
    ['-NoStorage', '0'],
  ])('when a node joins with "%s", then the cluster has %s disks', async (option, count) => {
    const run = await after(
      `${CONNECTED}; ${disks(1)}; New-Cluster LAB -NoStorage; Add-ClusterNode HVNODE02 ${option}`,
    );
    expect(await run("@(Get-ClusterResource | ? ResourceType -eq 'Physical Disk').Count")).toBe(count);
  });

  it('given New-Cluster without nodes, then the local host takes all disks, and none as its witness', async () => {
    const run = await after(`${CONNECTED}; ${disks(3)}; New-Cluster LAB`);
    expect(await run('(Get-ClusterNode).Name; $null -eq (Get-ClusterQuorum).QuorumResource')).toBe(
      'HVNODE01 True',
    );
    expect(await run("@(Get-ClusterGroup 'Available Storage' | Get-ClusterResource).Count")).toBe('3');
  });

  it.each([
    'Get-Disk 1',
    'Get-IscsiSession | Get-Disk',
    'Get-Volume E | Get-Partition | Get-Disk | Get-ClusterAvailableDisk',
  ])('when %s is piped to Add-ClusterDisk, then the disk is in Available Storage', async (source) => {
    const run = await after(CLUSTER);
    expect(await run(`${source} | Add-ClusterDisk -Cluster LAB | % { "$_ in $($_.OwnerGroup)" }`)).toBe(
      'Cluster Disk 1 in Available Storage',
    );
  });

  it('given a shared volume, when its disk is added again, then it stays a shared volume', async () => {
    const run = await after(VOLUME);
    expect(await run('Get-Disk 1 | Add-ClusterDisk')).toContain('already belongs to a cluster');
    expect(await run('(Get-Volume).FileSystem')).toBe('CSVFS');
  });

  it('given a witness that was never added, then it is taken, with a warning', async () => {
    const run = await after(CLUSTER);
    expect(await run("(Set-ClusterQuorum -DiskWitness 'Cluster Disk 1').QuorumResource.Name")).toMatch(
      /^WARNING: Windows would refuse .* Add-ClusterDisk first\. Cluster Disk 1$/,
    );
  });

  it.each(['before-the-weekend', 'the-electrician', 'the-wrong-node-first'])(
    'given the line for a witness disk that the drill %s teaches, then Windows would run it, too',
    async (id) => {
      const drill = readFileSync(`public/drills/${id}.json`, 'utf8');
      const [line] = /Set-ClusterQuorum -DiskWitness [^"]+/.exec(drill)!;
      const run = await after(CLUSTER);
      expect(await run(`(${line}).QuorumResource.Name`)).toBe('Cluster Disk 1');
    },
  );

  it('given a renamed disk and network, then later commands take the new names, which stay unique', async () => {
    const run = await after(CLUSTER);
    expect(await run("(Get-Disk | Add-ClusterDisk).Name = 'Quorum'")).toContain('only in this session');
    expect(await run('(Set-ClusterQuorum -DiskWitness Quorum).QuorumResource.Name')).toBe('Quorum');
    await run("(Get-ClusterNetwork LAN).Name = 'Management'");
    expect(await run('(Get-ClusterNetwork Management).Address')).toBe('10.10.0.0');
    expect(await run("(Get-ClusterNetwork Cluster).Name = 'management'")).toContain('already in use');
  });
});

describe('addresses', () => {
  it.each([
    ['-InitiatorPortalAddress 198.51.100.7', 'is not an address of HVNODE01'],
    ['-TargetPortalPortNumber 860', 'listens on 3260'],
  ])('when a host logs on with %s, then it gets no session', async (option, reason) => {
    const run = await after('Start-Service MSiSCSI; New-IscsiTargetPortal -TA 10.10.2.100');
    expect(await run(`Get-IscsiTarget | Connect-IscsiTarget ${option}`)).toContain(reason);
    expect(await run('@(Get-IscsiSession).Count')).toBe('0');
  });

  it('given two portals, then the address of the initiator decides the adapter', async () => {
    const run = await after('Start-Service MSiSCSI; 2, 3 | % { New-IscsiTargetPortal -TA "10.10.$_.100" }');
    expect(await run('(Get-IscsiTarget | Connect-IscsiTarget -IA 10.10.3.11).LabAdapter')).toBe('iSCSI B');
  });

  it.each([
    ['pear', /^New-Cluster : .* not an IP address/],
    ['192.168.7.7', /^WARNING: Windows would refuse .* 10\.10\.0\.0\/24\. LAB$/],
    ['10.10.0.50', /^LAB$/],
  ])('given the static address %s, then New-Cluster prints %s', async (address, printed) => {
    const run = await after(FEATURE);
    expect(await run(`(New-Cluster LAB -StaticAddress ${address}).Name`)).toMatch(printed);
  });
});

describe('what is not simulated', () => {
  it.each([
    ['(Install-WindowsFeature RSAT-Clustering).Success', /^True$/],
    ['(Install-WindowsFeature Multipath-IO, BitLocker).ExitCode', /^WARNING: .*'BitLocker' .* Success$/],
    [
      '(New-VMSwitch A -NetAdapterName VM* -MinimumBandwidthMode Weight).Name',
      /^WARNING: -Min.* no effect .* A$/,
    ],
    ['(New-VMSwitch A -NetAdapterName VM* -AllowManagementOS $false).Name', /^A$/],
    ["(New-VMSwitch A -NetAdapterName 'VM 1').Name", /^WARNING: .* takes all adapters .* A$/],
    [
      '$o = @{ ChapUsername = 1; ChapSecret = 2 }; $null = New-IscsiTargetPortal -TA FLASH01 @o',
      /^WARNING: -ChapUsername and -ChapSecret have no effect/,
    ],
    [
      '$p = New-IscsiTargetPortal -TA FLASH01 -TargetPortalPortNumber 3260; (Get-IscsiTarget -IscsiTargetPortal $p).IsConnected',
      /^True$/,
    ],
    ["(New-Cluster 'CN=LAB,OU=Servers,DC=lab').Name", /^WARNING: Organizational .* LAB$/],
    ["@(Test-Cluster $both -Include 'Hyper-V Configuration').Count", /^WARNING: .* were not run\. 0$/],
    ['Enable-VMMigration; 1', /^WARNING: Enable-VMMigration has no effect .* 1$/],
    ['New-IscsiVirtualDisk a.vhdx 1GB', /New-LabLun/],
    ['New-IscsiServerTarget A; New-IscsiVirtualDisk a.vhdx 1GB', /New-LabLun/],
  ])('when %s is run, then it prints %s', async (input, printed) => {
    expect(await (await after(CONNECTED))(input)).toMatch(printed);
  });
});

describe('Hyper-V Replica', () => {
  it('given two bare hosts with a formatted drive each, then a machine replicates from one to the other', async () => {
    const run = await after(String.raw`${CONNECTED}; ${disks(2)}; ${NEW_VM} -NewVHDPath E:\app.vhdx
      Set-VMReplicationServer $true Kerberos $true -DefaultStorageLocation F:\In -ComputerName HVNODE02
      Enable-VMReplication APP HVNODE02 80 Kerberos; Start-VMInitialReplication APP; sleep 7200`);
    expect(
      await run('(Get-VMReplication).Health; (Get-VMHardDiskDrive APP -ComputerName $both[1]).Path'),
    ).toMatch(/^Normal F:/);
  });

  it('given a machine on a formatted drive, then the same drive can take replicas', async () => {
    const run = await after(String.raw`${LOG_ON}; ${disks(1)}; ${NEW_VM} -NewVHDPath E:\app.vhdx`);
    expect(
      await run(
        String.raw`(Set-VMReplicationServer $true Kerberos $true -DefaultStorageLocation E:\In -Passthru).RepEnabled`,
      ),
    ).toBe('True');
  });

  it.each([
    ['$true Kerberos $true', /^Set-VMReplicationServer : .* Add -DefaultStorageLocation.* False$/],
    ['$true Kerberos', /^WARNING: .* would not accept any replica yet.* True$/],
    [
      String.raw`$true Certificate $true -DefaultStorageLocation C:\ClusterStorage\CSV-A`,
      /-CertificateThumbprint\. True$/,
    ],
    [
      String.raw`$true Kerberos $false; New-VMReplicationAuthorizationEntry B1 C:\ClusterStorage\CSV-A All`,
      /^WARNING: .* any server\. True$/,
    ],
  ])('when a replica server is enabled with %s, then it prints %s', async (options, printed) => {
    const run = await after('Set-VMReplicationServer $false', 'replica');
    expect(await run(`Set-VMReplicationServer ${options}; (Get-VMReplicationServer).RepEnabled`)).toMatch(
      printed,
    );
  });

  it.each([
    ['80 Kerberos -CompressionEnabled $true', /^WARNING: -CompressionEnabled has no effect .* Primary$/],
    [
      '',
      /^WARNING: Windows would refuse this command\. Add -ReplicaServerPort and -AuthenticationType\. Primary$/,
    ],
  ])('when replication is enabled with "%s", then it is, with a warning', async (options, printed) => {
    const run = await after(
      String.raw`${NEW_VM} -NewVHDPath C:\ClusterStorage\CSV-A\app.vhdx | Add-VMToCluster`,
      'replica',
    );
    expect(await run(`(Enable-VMReplication APP BROKER-B ${options} -Passthru).ReplicationMode`)).toMatch(
      printed,
    );
  });

  it.each([
    ['(Start-VMFailover SQL01 -AsTest @far).Name', 'SQL01 - Test'],
    [
      '(Get-VMSnapshot SQL01 -SnapshotType Replica @far | select -Last 1 | Start-VMFailover -AsTest).Name',
      'SQL01 - Test',
    ],
    ['(Suspend-VMReplication SQL01 -Passthru).State', 'Suspended'],
    ['(Set-VMReplication SQL01 -RecoveryHistory 3 -Passthru).RecoveryHistory', '3'],
    [
      'Stop-VM SQL01; Start-VMFailover SQL01 -Prepare; (Start-VMFailover SQL01 @far -Passthru | Start-VM -Passthru).ComputerName',
      'B1',
    ],
  ])('when %s is run, then it prints %s', async (input, printed) => {
    const run = await after(
      '$far = @{ ComputerName = (Get-VMReplication SQL01).CurrentReplicaServerName }',
      'replica',
    );
    expect(await run(input)).toBe(printed);
  });
});

describe('the steps of common walkthroughs', () => {
  it('given a label for a new volume, then the volume has it and is found by it, with a word on how long', async () => {
    const run = await after(
      `${CONNECTED}; New-LabLun Raw 50GB; Initialize-Disk 1; New-Partition 1 -UseMaximumSize -DriveLetter F`,
    );
    expect(await run('Format-Volume F -NewFileSystemLabel Archive')).toMatch(
      /Only this session.* F Archive NTFS/,
    );
    expect(await run('(Get-Volume -FileSystemLabel Arch*).DriveLetter')).toBe('F');
  });

  it('given a disk that is too small for a witness, then a new cluster takes it as an ordinary disk', async () => {
    const small = 'New-LabLun Small 64MB; Initialize-Disk 3; New-Partition 3 -UseMaximumSize | Format-Volume';
    const run = await after(`${CONNECTED}; ${disks(2)}; ${small}; New-Cluster LAB -Node $both`);
    expect(await run('(Get-Disk).IsClustered')).toBe('True True True');
  });

  it('given a cluster and a host that is not set up, when both are validated, then the findings name the newcomer', async () => {
    const run = await after(`${CONNECTED}; New-Cluster LAB -Node $both -NoStorage`);
    expect(await run('Test-Cluster -Node $both')).not.toContain('HVNODE03');
    expect(await run('Test-Cluster -Node HVNODE01, HVNODE02, HVNODE03')).toMatch(
      /HVNODE03 has no iSCSI session/,
    );
  });

  it.each(['reference', 'hyperconverged', 'two-sites', 'three-nodes'])(
    'given an evicted node in %s, then it can be validated with the nodes that remain',
    async (sample) => {
      const run = await after('$all = @((Get-ClusterNode).Name); Suspend-ClusterNode $all[-1]', sample);
      await run(
        'Get-ClusterGroup | ? OwnerNode -eq $all[-1] | Move-ClusterGroup -Node $all[0]; Stop-ClusterNode $all[-1]; Remove-ClusterNode $all[-1] -Force; Clear-ClusterNode $all[-1] -Force',
      );
      expect(await run('Test-Cluster -Node $all')).toMatch(/not a node yet.* Success/);
    },
  );

  it.each([1, 2])(
    'given a tiny disk in generation %i, then it is enlarged, and the role can be added',
    async (generation) => {
      const run = await after(VOLUME);
      expect(
        await run(
          `New-VM APP 1GB ${generation} -Path ${CSV} -NewVHDPath ${CSV}\\a.vhdx -NewVHDSizeBytes 100MB`,
        ),
      ).toMatch(/The disk has [\d.]+ GB instead of 100 MB/);
      expect(await run('(Add-ClusterVirtualMachineRole APP).Name')).toMatch(/APP$/);
    },
  );
});
