import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { WITH_DATA_DISK, WITHOUT_REPLICAS } from '../../testing/view-script/cases.ts';
import { openShell } from '../../testing/shell-lab.ts';

/** The prompt is on A1, which runs SQL01. The replica is on B1. */
const open = (file = WITH_DATA_DISK) => {
  const read = parseScenario(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { result } = openShell(read.scenario, 'firstNode');
  const ending = (succeeds: boolean) => async (input: string) => {
    const { outcome, text } = await result(`$ErrorActionPreference = 'Stop'; ${input}`);
    expect(outcome === 'succeeded', `${input}\n${text}`).toBe(succeeds);
    return text.trim().replaceAll('\n', succeeds ? ', ' : '');
  };
  return { run: ending(true), errorOf: ending(false) };
};

const BOTH =
  'Get-VM SQL01 -ComputerName A1, B1 | sort ComputerName | % { "$($_.ReplicationMode) $($_.ReplicationState)" }';

it('given two plain clusters, then commands lead through setup, a disaster and the way home to Normal', async () => {
  const { run } = open(WITHOUT_REPLICAS);
  for (const site of ['B', 'A'])
    await run(`Enter-PSSession ${site}1; $role = 'TO-${site}'; Add-ClusterGroup $role VMReplicaBroker
      Add-ClusterResource Address $role 'IP Address'; Add-ClusterResource Broker $role 'Virtual Machine Replication Broker'
      Add-ClusterResource $role $role 'Network Name'; Add-ClusterResourceDependency $role Address
      Get-ClusterResource Address | Set-ClusterParameter EnableDhcp 1 -Create
      Set-VMReplicationServer $true Kerberos $true -DefaultStorageLocation C:\\ClusterStorage\\CSV-${site}`);
  await run(`Test-VMReplicationConnection to-b.lab.test 80 Kerberos; Enable-VMReplication SQL01 to-b.lab.test 80 Kerberos
    Start-VMInitialReplication -VMReplication (Get-VMReplication); sleep 14400; Enter-PSSession B1`);
  await run(`Start-LabFault SiteLoss 'Site A'; Start-VMFailover SQL01; Start-VM SQL01; Complete-VMFailover SQL01
    Stop-LabFault SiteLoss 'Site A'; sleep 900; Stop-VM SQL01 -ComputerName A1; Set-VMReplication SQL01 -ComputerName A1 -AsReplica
    Set-VMReplication SQL01 -Reverse -ReplicaServerName to-a.lab.test -RecoveryHistory 2
    Get-VMReplication | Start-VMInitialReplication; sleep 14400; Stop-VM SQL01; Start-VMFailover SQL01 -Prepare; Enter-PSSession A1`);
  await run('Start-VMFailover SQL01; Set-VMReplication SQL01 -Reverse; Start-VM SQL01; sleep 900');
  expect(
    await run(
      'Get-VMReplication | % { $_.Health, $_.PrimaryServerName, $_.CurrentReplicaServerName, $_.RecoveryHistory }',
    ),
  ).toBe('Normal, TO-A, B1, 2');
});

it.each([
  [
    'Remove-VMReplication SQL01; Enable-VMReplication SQL01 BROKER-B 443 Certificate',
    'Port 80 -AuthenticationType Kerberos',
  ],
  [
    'Set-VMReplicationServer -ComputerName B1 -KerberosAuthenticationPort 81; Test-VMReplicationConnection BROKER-B 80 Kerberos',
    'Use -ReplicaServerPort 81',
  ],
  [
    'Set-VMReplicationServer $false -ComputerName B1; Test-VMReplicationConnection BROKER-B 80 Kerberos',
    'does not accept replicas',
  ],
  [
    'Stop-ClusterGroup BROKER-B -Cluster CLUSTER-B; Test-VMReplicationConnection BROKER-B 80 Kerberos',
    'cannot be reached',
  ],
  ['Start-LabFault SiteLinkLoss WAN; Test-VMReplicationConnection BROKER-B 80 Kerberos', 'cannot be reached'],
  ['Set-VMReplication SQL01 -ReplicaServerName BROKER-A', 'is on BROKER-B'],
  [
    'Set-VMReplication SQL01 -ReplicatedDisks (Get-VMHardDiskDrive WEB02)',
    'is not a virtual hard disk of SQL01',
  ],
  ['Set-VMReplication SQL01 -ReplicatedDisks (Get-VMHardDiskDrive SQL01)[0]', 'List all disks'],
  ["Set-VMReplication SQL01 -AutoResynchronizeIntervalEnd '1.00:00'", 'is not a time'],
])('when %s is run, then it fails with the reason', async (input, reason) => {
  expect(await open().errorOf(input)).toContain(reason);
});

it('given a disk that is excluded by its path, then it is listed, and can be added later', async () => {
  const { run } = open();
  const counts = 'Get-VMReplication SQL01 | % { $_.ReplicatedDisks.Count, $_.ExcludedDisks.Count }';
  await run('Remove-VMReplication SQL01; $disks = Get-VMHardDiskDrive SQL01');
  expect(await run('Enable-VMReplication SQL01 BROKER-B -ExcludedVhdPath $disks[1].Path')).toContain(
    'deletes the old copy',
  );
  expect(await run(counts)).toBe('1, 1');
  expect(await run(`Set-VMReplication SQL01 -ReplicatedDisks $disks; ${counts}`)).toBe('2, 0');
});

it('given a cut link, then the health and the log of the primary show it', async () => {
  const { run } = open();
  await run('Start-LabFault SiteLinkLoss WAN; sleep 3600');
  expect(await run('(Measure-VMReplication SQL01).ReplicationHealthDetails')).toContain('cannot be reached');
  expect(await run('(Get-WinEvent *VMMS-Admin | ? Message -match SQL01).Id | sort -Unique')).toBe(
    '32022, 32315',
  );
});

it('given a machine that was paused and then moved, then only its first host has logged the pause', async () => {
  const { run, errorOf } = open();
  await run('Suspend-VM WEB02; Resume-VM WEB02; Move-ClusterVirtualMachineRole WEB02 -Node A3');
  expect(await run('(Get-WinEvent @{ Id = 18516 }).Count')).toBe('1');
  expect(await errorOf('Get-WinEvent @{ Id = 18516 } -ComputerName A3')).toContain('No events');
});

describe('each end alone', () => {
  it('given a lost primary, when replication is removed at the replica, then that copy is kept and starts', async () => {
    const { run, errorOf } = open();
    await run("Enter-PSSession B1; Start-LabFault SiteLoss 'Site A'; sleep 60; Remove-VMReplication SQL01");
    expect(await errorOf('Get-VMReplication SQL01')).toContain('not enabled');
    expect(await errorOf('Remove-VM SQL01 -Force')).toContain('last-copy');
    expect(await run('Start-VM SQL01 -Passthru | % { "$($_.State) $($_.ReplicationMode)" }')).toBe(
      'Running None',
    );
  });

  it('when replication is removed at the primary, then the replica is not notified', async () => {
    expect(await open().run(`Remove-VMReplication SQL01; ${BOTH}`)).toBe(
      'None Disabled, Replica Replicating',
    );
  });

  it('given a pause at the replica, then it is resumed only there', async () => {
    const { run, errorOf } = open();
    expect(await run(`Suspend-VMReplication SQL01 -ComputerName B1; ${BOTH}`)).toBe(
      'Primary Error, Replica Suspended',
    );
    expect(await errorOf('Resume-VMReplication SQL01')).toContain('Resume it at the replica');
    expect(
      await run(`Get-VMReplication -ComputerName B1 -State Suspended | Resume-VMReplication; ${BOTH}`),
    ).toBe('Primary Replicating, Replica Replicating');
  });

  it('given an error, then a resynchronization can be started and paused', async () => {
    const { run } = open();
    const stateAfter = (input: string) => run(`${input}; (Get-VMReplication SQL01).State`);
    expect(await stateAfter('Start-LabFault ReplicationError SQL01')).toBe('Error');
    expect(await stateAfter('Resume-VMReplication SQL01 -Resynchronize')).toBe('Resynchronizing');
    expect(await stateAfter('Suspend-VMReplication SQL01')).toBe('ResynchronizeSuspended');
  });
});

it('given a cluster without described networks, then a broker is built on its only network', async () => {
  const { run } = open(WITHOUT_REPLICAS);
  await run(`Enter-PSSession B1; Import-Module FailoverClusters; $net = Get-ClusterNetwork -Name 'Cluster Network 1'; $ip = 'IP ' + $net.Address
    Add-ClusterGroup -Name DR -GroupType VMReplicaBroker; Add-ClusterResource 'Broker DR' DR 'Virtual Machine Replication Broker'
    Add-ClusterResource DR DR 'Network Name'; Add-ClusterResource $ip DR 'IP Address'
    Get-ClusterResource -Name $ip | Set-ClusterParameter -Multiple @{ Network = $net.Name; SubnetMask = $net.AddressMask } -Create
    Get-ClusterResource -Name DR | Set-ClusterParameter -Name DnsName -Value DR
    Add-ClusterResourceDependency -Resource DR $ip; Add-ClusterResourceDependency -Resource 'Broker DR' DR; Start-ClusterGroup -Name DR`);
  expect(
    await run('Get-ClusterGroup | ? GroupType -eq VMReplicaBroker | % { "$($_.Name) $($_.State)" }'),
  ).toBe('DR Online');
});

describe('the first copy', () => {
  const ENABLE = `Import-Module Hyper-V; Remove-VMReplication SQL01
    $to = @{ VMName = 'SQL01'; ReplicaServerName = 'BROKER-B'; ReplicaServerPort = '80' }; Enable-VMReplication @to`;
  const STATE = '(Get-VMReplication -Name SQL01).State';

  it('given a start time, then it waits for that time', async () => {
    const { run, errorOf } = open();
    const start = 'Start-VMInitialReplication SQL01 -InitialReplicationStartTime';
    await run(ENABLE);
    expect(await errorOf(`${start} (Get-Date).AddDays(8)`)).toContain('7 days');
    expect(await run(`${start} (Get-Date).AddHours(2); sleep 7199; ${STATE}; sleep 2; ${STATE}`)).toBe(
      'ReadyForInitialReplication, InitialReplicationInProgress',
    );
  });

  it.each([
    ['sleep 1', 'Replicating'],
    ['Start-LabFault NodePowerLoss A1; sleep 900', 'WaitingForStartResynchronize'],
  ])('given media and then %s, when it is imported, then the primary is %s', async (meanwhile, state) => {
    const { run, errorOf } = open();
    const take = 'Import-VMInitialReplica -VMName SQL01 -Path F:/Seed';
    await run(
      `${ENABLE}; Start-VMInitialReplication SQL01 -DestinationPath E:/Seed; Enter-PSSession (Get-VMReplication SQL01).CurrentReplicaServerName`,
    );
    expect(await errorOf(take)).toContain('export has ended');
    await run(`sleep 1200; ${meanwhile}; ${take}`);
    expect(
      await run(
        '(Get-ClusterNode -Cluster CLUSTER-A | ? State -eq Up | % { Get-VMReplication -ComputerName $_.Name } | ? Name -eq SQL01).State',
      ),
    ).toBe(state);
  });
});

it('given the loss of the second site after a failover, then the former primary takes over without replication', async () => {
  const { run } = open();
  await run(`Stop-VM SQL01; Start-VMFailover SQL01 -ComputerName B1; Start-VM SQL01 -ComputerName B1; sleep 600
    Start-LabFault SiteLoss 'Site B'; sleep 60; Remove-VMReplication SQL01; Start-VM SQL01`);
  expect(await run('"$((Get-ClusterGroup SQL01).State) $((Get-VM SQL01).ReplicationMode)"')).toBe(
    'Online None',
  );
});
