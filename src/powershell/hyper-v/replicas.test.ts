import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { openShell } from '../testing/shell-lab.ts';

/** The prompt is on A1, which runs SQL01. `$b` is the host of its replica. */
const open = async () => {
  const shell = openShell('replica', 'firstNode');
  await shell.run('$b = (Get-VM -ComputerName B1, B2, B3 | Where-Object Name -eq SQL01).ComputerName');
  return { ...shell, sql: () => named(shell.engine.world, 'vms', 'SQL01')! };
};

const SHOW = '% { "$($_.State) $($_.ReplicationMode) $($_.ReplicationState) $($_.ReplicationHealth)" }';

describe('Get-VM', () => {
  it('given a replicated machine, then each host lists its own copy, and a test has its own mode', async () => {
    const { run } = await open();
    expect(await run(`Get-VM SQL01 | ${SHOW}`)).toBe('Running Primary Replicating Normal');
    expect(await run(`Get-VM SQL01 -ComputerName $b | ${SHOW}`)).toBe('Off Replica Replicating Normal');
    expect(await run('Get-VM SQL01 -ComputerName A1, $b')).toMatch(
      /SQL01 +Running .*8192.*\nSQL01 +Off +0 +0 +00:00:00/,
    );
    expect(
      await run('Get-VM SQL01 -ComputerName $b | Format-List; Get-VM SQL01 -ComputerName $b | fl *'),
    ).toMatch(/ReplicationMode +: Replica/);
    expect(await run("(Get-VMReplication SQL01 -ComputerName A1, $b).Mode -join ' '")).toBe(
      'Primary Replica',
    );
    await run('Start-VMFailover SQL01 -ComputerName $b -AsTest -Confirm:$false');
    expect(await run("(Get-VM 'SQL01 - Test' -ComputerName $b).ReplicationMode")).toBe('TestReplica');
    await run('Remove-VMReplication WEB02');
    expect(await run(`Get-VM WEB02 | ${SHOW}`)).toBe('Running None Disabled NotApplicable');
  });

  it.each([
    'Stop-VM -TurnOff',
    'Start-VM',
    'Save-VM',
    'Restart-VM -Force',
    'Remove-VM -Force',
    'Checkpoint-VM',
    'Set-VM -ProcessorCount 1',
    'Set-VMMemory -StartupBytes 1GB',
    'Stop-ClusterGroup',
    'Move-ClusterVirtualMachineRole',
    'Stop-SCVirtualMachine',
  ])(
    'given a replica, when it is piped to %s, then it says why nothing happens, and the primary is untouched',
    async (cmdlet) => {
      const { run, engine } = await open();
      expect(await run(`Get-VM SQL01 -ComputerName $b | ${cmdlet}`)).toMatch(
        /replica|already in the specified state/,
      );
      expect(engine.world.jobs).toEqual({});
    },
  );
});

it('given a cluster with a broker, then it is listed as a role that is not a core group, with its resource', async () => {
  const { run } = await open();
  expect(await run('Get-ClusterGroup BROKER-A | % { "$($_.GroupType) $($_.IsCoreGroup)" }')).toBe(
    'VMReplicaBroker False',
  );
  expect(await run("(Get-ClusterResource | ? ResourceType -like '*Broker').Name")).toBe(
    'Virtual Machine Replication Broker BROKER-A',
  );
});

it('given a disk of a machine that is off, when Resize-VHD expands it, then its replica can be given only that size', async () => {
  const { run, sql } = await open();
  await run(
    'Stop-VM SQL01; Resize-VHD (Get-VMHardDiskDrive SQL01).Path 80GB; $path = (Get-VMHardDiskDrive SQL01 -ComputerName $b).Path',
  );
  expect(await run('Resize-VHD $path 90GB -ComputerName $b')).toContain('only be given the size');
  expect(await run('Resize-VHD $path 80GB')).toContain('is not an existing virtual hard disk file');
  await run('Resize-VHD $path 80GB -ComputerName $b');
  expect([sql().disks[0].sizeMB, sql().replica!.machine.disks[0].sizeMB]).toEqual([81_920, 81_920]);
});

it.each(['B1', 'CLUSTER-B'])(
  'given a cluster, when %s is named as the replica server, then its broker is asked for',
  async (name) => {
    const { run, sql } = await open();
    await run('Remove-VMReplication SQL01 -ComputerName A1, $b; Remove-VM SQL01 -ComputerName $b -Force');
    expect(
      (await run(`Enable-VMReplication SQL01 -ReplicaServerName ${name}`)).replaceAll('\n', ''),
    ).toContain('-ReplicaServerName BROKER-B');
    expect(sql().replica).toBeUndefined();
    await run('Enable-VMReplication SQL01 -ReplicaServerName BROKER-B; Start-Sleep 600');
    expect(await run('(Measure-VMReplication SQL01).PendingReplicationSize / 1GB')).toBe('60');
  },
);

describe('the two ends', () => {
  it('given each step of a planned failover, then the primary stays prepared until the reversal', async () => {
    const { run } = await open();
    const both = () =>
      run(
        `(Get-VMReplication SQL01 -ComputerName A1, $b | sort Mode | % { "$($_.Mode) $($_.State)" }) -join ', '`,
      );
    await run(
      'Stop-VM SQL01; Start-VMFailover SQL01 -Prepare -Confirm:$false; Start-VMFailover SQL01 -ComputerName $b -Confirm:$false',
    );
    expect(await both()).toBe('Primary PreparedForFailover, Replica FailedOverWaitingCompletion');
    expect(await run(`Get-VM SQL01 | ${SHOW}`)).toMatch(/^Off Primary PreparedForFailover/);
    await run('Set-VMReplication SQL01 -ComputerName $b -Reverse');
    expect(await both()).toBe('Primary Replicating, Replica Replicating');
  });

  it('given an unplanned failover, then the former primary knows nothing of it until it is marked', async () => {
    const { run } = await open();
    await run('Stop-VM SQL01 -TurnOff; Start-VMFailover SQL01 -ComputerName $b -Confirm:$false');
    expect(await run(`Get-VM SQL01 | ${SHOW}`)).toBe('Off Primary Replicating Critical');
    await run('Set-VMReplication SQL01 -AsReplica');
    expect(await run(`Get-VM SQL01 | ${SHOW}`)).toBe('Off Replica WaitingForInitialReplication Warning');
  });

  it.each([
    ['Start-VMFailover SQL01 -Confirm:$false', 'replica'],
    ['Start-VMFailover SQL01 -AsTest -Confirm:$false', 'replica'],
    ['Get-VM SQL01 | Complete-VMFailover', 'replica'],
    ['Set-VMReplication SQL01 -Reverse', 'replica'],
    ['Start-VMFailover SQL01 -ComputerName $b -Prepare -Confirm:$false', 'primary'],
    ['Set-VMReplication SQL01 -ComputerName $b -AsReplica', 'primary'],
    ['Get-VM SQL01 -ComputerName $b | Set-VMReplication -RecoveryHistory 1', 'primary'],
    ['Resume-VMReplication SQL01 -ComputerName $b -Resynchronize', 'primary'],
    ['Start-VMInitialReplication SQL01 -ComputerName $b', 'primary'],
  ])('when %s is run, then it names the host of the %s, and changes nothing', async (input, end) => {
    const { run, engine } = await open();
    const host = end === 'primary' ? 'A1' : await run('$b');
    expect((await run(input)).replaceAll('\n', '')).toContain(`the ${end} of SQL01, which is on ${host}.`);
    expect(engine.world.jobs).toEqual({});
  });

  it('given a lost site, when the commands of a failover to 11:00 and of the way home are run, then the machine is back', async () => {
    const { run, result, engine, sql } = await open();
    const succeeds = async (input: string) => {
      const { outcome, text } = await result(`$ErrorActionPreference = 'Stop'; ${input}`);
      expect(outcome, `${input}\n${text}`).toBe('succeeded');
    };
    await succeeds('Enter-PSSession $b; Start-Sleep (3 * 3600 + 22 * 60); Start-LabFault SiteLoss "Site A"');
    await succeeds(`$point = Get-VMSnapshot SQL01 -SnapshotType Replica | Where-Object { $_.CreationTime.Hour -eq 11 }
      Start-VMFailover -VMRecoverySnapshot $point -Confirm:$false; Start-VM SQL01`);
    expect(sql().replica!.lastFailover!.workLostMs).toBe(HOUR + 22 * MINUTE);
    await succeeds(
      'Stop-LabFault SiteLoss "Site A"; Start-Sleep 900; $old = Get-VM -ComputerName A1, A2, A3 | ? Name -eq SQL01',
    );
    expect(await run('"$($old.State) $($old.ReplicationMode)"')).toBe('Running Primary');
    await succeeds(`$old | Stop-VM -TurnOff; $old | Set-VMReplication -AsReplica
      Set-VMReplication SQL01 -Reverse; Start-VMInitialReplication SQL01; Start-Sleep (4 * 3600)
      Stop-VM SQL01; Start-VMFailover SQL01 -Prepare -Confirm:$false; $a = $old.ComputerName
      Start-VMFailover SQL01 -ComputerName $a -Confirm:$false; Set-VMReplication SQL01 -ComputerName $a -Reverse
      Start-VM SQL01 -ComputerName $a`);
    expect([engine.world.hosts[sql().lastHost].name[0], sql().phase.kind]).toEqual(['A', 'running']);
    expect(sql().replica).toMatchObject({ state: 'Replicating', lastFailover: { workLostMs: 0 } });
  });

  it('given a prepared failover, then -WhatIf and the job call its second step planned', async () => {
    const { run, engine } = await open();
    await run('Stop-VM SQL01; Start-VMFailover SQL01 -Prepare -Confirm:$false');
    expect(await run('Start-VMFailover SQL01 -ComputerName $b -WhatIf')).toContain('"Planned failover"');
    await run('Start-VMFailover SQL01 -ComputerName $b -Confirm:$false');
    expect(Object.values(engine.world.jobs).at(-1)).toMatchObject({
      kind: 'plannedFailover',
      state: 'completed',
    });
  });
});
