/** A renamed disk or network has one name in the whole prompt, and no other has that name. */
import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../testing/sample-size.ts';
import { Random } from '../language/random.ts';
import { openShell } from '../testing/shell-lab.ts';

/** A cluster with the disks 1 to 3, of 100, 200 and 300 GB. */
const BUILD = `$ErrorActionPreference = 'Stop'; $both = 'HVNODE01', 'HVNODE02'
  icm $both { Install-WindowsFeature Failover-Clustering; Start-Service MSiSCSI
    New-IscsiTargetPortal -TA 10.10.2.100; Get-IscsiTarget | Connect-IscsiTarget -IsPersistent $true }
  1..3 | % { New-LabLun "Lun$_" ($_ * 100GB); Initialize-Disk $_; New-Partition $_ -UseMaximumSize | Format-Volume }
  New-Cluster LAB -Node $both -NoStorage; Get-ClusterAvailableDisk | Add-ClusterDisk
  $ErrorActionPreference = 'Continue'; $WarningPreference = 'SilentlyContinue'
  function disks { @(Get-ClusterResource | ? ResourceType -eq 'Physical Disk') + @(Get-ClusterSharedVolume) }`;

const built = async () => {
  const shell = openShell('bare-hosts', 'firstNode');
  expect(await shell.result(BUILD)).toMatchObject({ outcome: 'succeeded' });
  return shell;
};

const TAKE_FIRST_NAME = `Remove-ClusterResource 'Cluster Disk 1' -Force
  (Get-ClusterResource 'Cluster Disk 2').Name = 'Cluster Disk 1'`;

describe('given a disk that took the name of a removed one', () => {
  it('when that is added again, then it gets the free name, and each name means its own disk', async () => {
    const { run } = await built();
    await run(`${TAKE_FIRST_NAME}; Set-ClusterQuorum -DiskWitness 'Cluster Disk 1'`);
    expect(await run('(Get-ClusterAvailableDisk).Name')).toBe('Cluster Disk 2');
    expect(await run('(Get-ClusterAvailableDisk | Add-ClusterDisk).Name')).toBe('Cluster Disk 2');
    expect(
      await run("(Add-ClusterSharedVolume 'Cluster Disk 2').SharedVolumeInfo.Partition.Size / 1GB"),
    ).toBe('100');
    expect(await run('(Get-ClusterQuorum).QuorumResource.Name')).toBe('Cluster Disk 1');
  });

  it('when the console adds that again, then the prompt still has no two of a name', async () => {
    const { run, connection } = await built();
    await run(TAKE_FIRST_NAME);
    const [[lun], [cluster]] = [await connection.list('luns'), await connection.list('clusters')];
    await connection.run('presentLun', { lun: lun.id, cluster: cluster.id, kind: 'csv' });
    expect(await run('(Get-ClusterSharedVolume).Name')).toBe('Cluster Disk 2');
    await run("(Get-ClusterResource 'Cluster Disk 1').Name = 'Logs'");
    expect(await run('(disks).Name -join ","')).toBe('Cluster Disk 3,Logs,Cluster Disk 2');
  });
});

describe('given a renamed disk and network', () => {
  const renamed = async () => {
    const shell = await built();
    await shell.run(`$disk = Get-ClusterResource 'Cluster Disk 2'; $network = Get-ClusterNetwork LAN
      (Get-ClusterResource 'Cluster Disk 2').Name = 'Logs'; (Get-ClusterNetwork LAN).Name = 'Office'`);
    return shell;
  };

  it('then no command finds them by their old names', async () => {
    const { result } = await renamed();
    for (const line of [
      "Get-ClusterResource 'Cluster Disk 2'",
      "Add-ClusterSharedVolume 'Cluster Disk 2'",
      "Set-ClusterQuorum -DiskWitness 'Cluster Disk 2'",
      'cluster resource "Cluster Disk 2" /status',
      'Get-ClusterNetwork LAN',
      'Get-ClusterNetworkInterface -Network LAN',
      'cluster network LAN /status',
    ])
      expect([line, (await result(line)).text]).toEqual([line, expect.stringMatching(/has no \w.* named/)]);
  });

  it('then variables, other objects, the log and Tab have the new names', async () => {
    const { run, session } = await renamed();
    expect(await run('"$disk $($network.Name)"')).toBe('Logs Office');
    expect(await run('(Get-ClusterNetworkInterface -Network Office)[0].Network.Name')).toBe('Office');
    expect(await run("(Get-NetAdapter).LabNetwork -match '^(LAN|Office)$' | select -Unique")).toBe('Office');
    expect(await run('Start-LabFault NetworkDown Office; sleep 60')).toBe('');
    expect(await run('Get-ClusterLog')).toMatch(/Office/);
    expect(await run('Get-ClusterLog')).not.toMatch(/Cluster Disk 2|\bLAN\b/);
    const typed = 'Get-ClusterResource *';
    expect((await session.complete(typed, typed.length)).choices).toContain('Logs');
  });
});

it.each(Array.from({ length: sampleSize(2, 40) }, (_, seed) => seed + 1))(
  'given random changes of disks with the seed %i, then each name finds exactly the disk that has it',
  async (seed) => {
    const { run, engine } = await built();
    const random = Object.assign(new Random(), { state: seed });
    const one = <T>(all: readonly T[]): T => all[Math.floor(random.next() * all.length)];
    const NAMES = ['Cluster Disk 1', 'Cluster Disk 2', 'Cluster Disk 3', 'Cluster Disk 4', 'Logs'];
    /** The size in GB of the disk that has each name. */
    const sizes = new Map(NAMES.slice(0, 3).map((name, index) => [name, 100 * (index + 1)]));
    for (let step = 0; step < 20; step++) {
      const [name, other] = [one(NAMES), one(NAMES)];
      const size = sizes.get(name);
      if (size === undefined && sizes.size < 3) {
        const added = await run(
          '$it = @(Get-ClusterAvailableDisk)[-1]; $it.Name; $it.Size / 1GB; $null = $it | Add-ClusterDisk',
        );
        const [offered, gigabytes] = added.split('\n');
        sizes.set(offered, Number(gigabytes));
      } else if (size !== undefined && random.next() < 0.4) {
        await run(`Remove-ClusterResource '${name}' -Force`);
        sizes.delete(name);
      } else if (size !== undefined) {
        await run(`(Get-ClusterResource '${name}').Name = '${other}'`);
        if (!sizes.has(other)) sizes.set(other, size).delete(name);
      }
      expect(await run('(disks).Name -join ","')).toBe([...sizes.keys()].toSorted().join());
    }
    for (const [name, gigabytes] of sizes) {
      const shared = await run(`(Add-ClusterSharedVolume '${name}').SharedVolumeInfo.Partition.Size / 1GB`);
      expect([name, shared]).toEqual([name, `${gigabytes}`]);
    }
    expect(Object.values(engine.world.luns).filter(({ kind }) => kind === 'csv')).toHaveLength(sizes.size);
  },
);
