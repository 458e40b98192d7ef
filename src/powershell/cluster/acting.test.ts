import { describe, expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { clusterShell, shellOn, smallCluster } from './testing/cluster-shell.ts';

const OWNERS = '(Get-ClusterGroup VM* | % { "$($_.OwnerNode) $($_.State)" }) -join ", "';

describe('waiting', () => {
  it('given a move, then the command returns when the group is Online on its target', async () => {
    const { say, engine } = clusterShell('2008');
    expect(await say('Move-ClusterGroup VM01 NODE3')).toBe('Name OwnerNode State / VM01 NODE3 Online');
    expect(engine.world.now).toBeGreaterThan(10_000);
  });

  it.each([0, 2])('given -Wait %i, then the move continues after that many seconds', async (seconds) => {
    const { say, engine } = clusterShell('2008');
    expect(await say(`Move-ClusterGroup VM01 NODE3 -Wait ${seconds}`)).toContain('VM01 NODE1 Pending');
    expect([engine.world.now, engine.world.jobs['job:1'].state]).toEqual([seconds * 1_000, 'running']);
  });
});

describe('Move-ClusterVirtualMachineRole', () => {
  it.each([
    ['', ['liveMigrate']],
    ['-MigrationType Quick', ['quickMigrate']],
    ['-MigrationType Shutdown', ['shutDownVm', 'moveGroup', 'startVm']],
    ['-MigrationType TurnOff', ['turnOffVm', 'moveGroup', 'startVm']],
  ])(
    'given "%s" and a paused node, then the virtual machine reaches the other one by %j',
    async (type, kinds) => {
      const { say, jobs } = clusterShell('2016');
      await say('Suspend-ClusterNode NODE2');
      expect(await say(`Move-ClusterVirtualMachineRole VM01 ${type}`)).toContain('VM01 NODE3 Online');
      expect(jobs().slice(1)).toEqual(kinds);
    },
  );

  it('given a target that is refused, then the guest is not shut down', async () => {
    const { say, jobs } = clusterShell('2016');
    await say('Suspend-ClusterNode NODE2; Move-ClusterVirtualMachineRole VM01 NODE2 -MigrationType Shutdown');
    expect(jobs()).toEqual(['pauseNode']);
  });

  it('given a live migration in progress, when it is canceled, then the virtual machine stays', async () => {
    const { say } = clusterShell('2016');
    await say(
      'Move-ClusterVirtualMachineRole VM01 NODE2 -Wait 0; Move-ClusterVirtualMachineRole VM01 -Cancel',
    );
    expect(await say('Start-Sleep 120; (Get-ClusterGroup VM01).OwnerNode.Name')).toBe('NODE1');
  });
});

describe('nodes', () => {
  it('given a drain, when the node is resumed with failback, then its virtual machine returns', async () => {
    const { say } = clusterShell('2019');
    expect(await say('"$((Suspend-ClusterNode NODE2 -Drain).DrainStatus)"')).toBe('InProgress');
    expect(await say('Start-Sleep 120; "$((Get-ClusterNode NODE2).DrainStatus)"')).toBe('Completed');
    expect(await say(OWNERS)).not.toContain('NODE2');
    await say('Resume-ClusterNode NODE2 Immediate; Start-Sleep 120');
    expect(await say(OWNERS)).toBe('NODE1 Online, NODE2 Online, NODE3 Online');
  });

  it.each(['-Drain -Wait', '-ForceDrain'])(
    'given %s and a target, then the virtual machine moves there',
    async (how) => {
      const { say } = clusterShell('2019');
      await say(`Suspend-ClusterNode NODE2 NODE3 ${how}`);
      expect(await say(OWNERS)).toBe('NODE1 Online, NODE3 Online, NODE3 Online');
    },
  );

  it.each(['2008', '2022'] as const)(
    'given %s, when the cluster is stopped and started, then no virtual machine loses its memory',
    async (os) => {
      const { say, engine } = clusterShell(os, { vm: (i) => ({ ramMB: 1_024 * 4 ** i }) });
      await say('Stop-Cluster -Force');
      const vms = () =>
        Object.values(engine.world.vms).map(({ phase, memoryLost }) => [phase.kind, memoryLost]);
      expect([engine.world.clusters['cluster:1'].component, vms()]).toEqual([
        null,
        Array(3).fill(['saved', false]),
      ]);
      expect(await say('Start-Cluster')).toBe('Name / CLUSTER1');
      engine.runUntil(engine.world.now + 10 * MINUTE);
      expect(vms()).toEqual(Array(3).fill(['running', false]));
    },
  );

  it('given a stopped and a moving virtual machine, when the cluster is stopped and started, then only those that ran run again', async () => {
    const { say, engine } = clusterShell('2008');
    await say('Stop-VM VM01; Move-ClusterGroup VM02 NODE3 -Wait 0');
    expect(await say('Stop-Cluster -Force')).toMatch(/^WARNING: The virtual machines stay Offline/);
    await say('Start-Cluster; Start-Sleep 600');
    expect(Object.values(engine.world.vms).map(({ phase }) => phase.kind)).toEqual([
      'off',
      'running',
      'running',
    ]);
  });

  it('given a node without power, then it is not shown as started, and the cluster stops without an error', async () => {
    const { say, engine } = clusterShell('2008', { nodes: 4 });
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
    expect(await say('Start-Sleep 200; (Start-ClusterNode NODE2 -ea SilentlyContinue).Count')).toBe('0');
    expect(await say('Stop-Cluster -Force')).toMatch(/^WARNING: The virtual machines stay Offline/);
    await say('Start-Sleep 1800');
    expect(engine.world.clusters['cluster:1'].component).toBeNull();
  });

  it('given a drain of a node to itself, then the node is not paused', async () => {
    const { say, jobs } = clusterShell('2016');
    expect(await say('Suspend-ClusterNode NODE1 NODE1 -Drain')).toContain('cannot be drained to itself');
    expect(jobs()).toEqual([]);
  });

  it('given a question, when the answer is No, then the node stays', async () => {
    const { say, answers, jobs } = clusterShell('2008');
    answers.push('N');
    await say('Remove-ClusterNode NODE3');
    expect(jobs()).toEqual([]);
  });
});

describe('settings', () => {
  it.each([
    ['(Get-Cluster).SameSubnetThreshold', '20'],
    ['(Get-Cluster).CrossSiteDelay', '2000'],
    ['(Get-Cluster).QuarantineDuration', '60'],
    ['(Get-Cluster).AutoBalancerLevel', '3'],
    ['(Get-Cluster).LowerQuorumPriorityNodeID', '2'],
    ['(Get-ClusterNode NODE3).NodeWeight', '0'],
    ['(Get-ClusterGroup VM01).Priority', '3000'],
    ['(Get-ClusterGroup VM01).FailbackWindowStart', '22'],
    ['(Get-ClusterGroup VM01).AntiAffinityClassNames', "'Web'"],
    ['(Get-ClusterResource VM01).RestartThreshold', '3'],
  ])('when %s is set to %s twice, then it has that value without an error', async (property, value) => {
    const { say, jobs } = clusterShell('2022');
    expect(await say(`${property} = ${value}; ${property} = ${value}; ${property}`)).toBe(
      value.replaceAll("'", ''),
    );
    expect(jobs().length).toBeLessThan(2);
  });

  it.each([
    ['(Get-ClusterGroup VM01).Priority = 2500', 'it must be one of 0, 1000, 2000, 3000'],
    ['(Get-Cluster).SameSubnetDelay = 5', '250'],
    ["(Get-ClusterGroup VM01).Name = 'Other'", 'Changing Name of this object is not simulated'],
    ["Stop-ClusterResource 'Disk Witness'", 'Use Stop-ClusterGroup'],
    ['Remove-ClusterGroup VM01 -Force', 'Add -RemoveResources'],
    ['Get-ClusterResource VM01 | Set-ClusterParameter ShutdownAction 1', 'ShutdownAction'],
    ['Set-ClusterQuorum -CloudWitness -AccountName a -AccessKey b', 'needs Windows Server 2016'],
    ['New-ClusterAffinityRule Apart -RuleType DifferentNode', 'needs Windows Server 2022'],
  ])('given 2012 R2, when %s is run, then it says why not and changes nothing', async (input, reason) => {
    const { say, jobs } = clusterShell('2012R2');
    expect([await say(input), jobs()]).toEqual([expect.stringContaining(reason), []]);
  });

  it.each([
    ['Suspend-ClusterNode NODE1 -Drain', '-Drain came with Windows Server 2012. In Failover Lab, it needs'],
    ['Move-ClusterVirtualMachineRole VM01 NODE2', 'Live migration needs Windows Server 2008 R2'],
  ])('given 2008, when %s is run, then it names the version', async (input, reason) => {
    expect(await clusterShell('2008').say(input)).toContain(reason);
  });

  it('given sets that are created first and filled later, then their groups have the dependency', async () => {
    const { say, engine } = clusterShell('2016');
    await say(`New-ClusterGroupSet Directory; New-ClusterGroupSet Apps
      Add-ClusterGroupSetDependency Apps -Provider Directory
      Add-ClusterGroupToSet Directory VM01; Add-ClusterGroupToSet apps VM02, VM03`);
    const roles = Object.values(engine.world.groups).flatMap(({ role }) => role ?? []);
    const app = { inSet: 'Apps', needsSets: ['Directory'] };
    expect(roles).toEqual([{ inSet: 'Directory' }, app, app]);
  });

  it('given -WhatIf, then no command changes anything', async () => {
    const { say, jobs } = clusterShell('2022');
    const lines = [
      ...['Suspend', 'Resume', 'Stop', 'Start', 'Remove'].map((verb) => `${verb}-ClusterNode NODE1`),
      ...['Move', 'Stop', 'Start', 'Remove'].map((verb) => `${verb}-ClusterGroup VM01`),
      'Move-ClusterVirtualMachineRole VM01',
      'Stop-ClusterResource VM01',
      'Set-ClusterQuorum -NoWitness',
      'Set-ClusterOwnerNode -Group VM01 NODE2',
      'New-ClusterGroupSet Apps VM01',
      'Stop-Cluster',
      'Invoke-CauRun',
    ];
    const printed = await say(lines.map((line) => `${line} -WhatIf`).join('\n'));
    expect([printed.match(/What if:/g)?.length, jobs()]).toEqual([lines.length, []]);
  });
});

describe('virtual machines and disks', () => {
  it('given a stopped virtual machine, when its group is removed and added, then it is highly available again', async () => {
    const { say, engine } = clusterShell('2008');
    await say('Stop-ClusterResource VM02; Remove-ClusterGroup VM02 -RemoveResources -Force');
    expect(engine.world.vms['vm:2'].group).toBeNull();
    await say('Add-ClusterVirtualMachineRole VM02 | Start-ClusterGroup');
    expect(await say(OWNERS)).toBe('NODE1 Online, NODE2 Online, NODE3 Online');
  });

  it('given a free LUN, when it becomes a shared volume and is removed, then it is available again', async () => {
    const scenario = smallCluster('2016');
    scenario.arrays[0].luns.push({ name: 'Spare', sizeMB: 10_240, letter: null });
    const { say } = shellOn(scenario);
    expect(await say('Get-ClusterAvailableDisk | Add-ClusterDisk | Add-ClusterSharedVolume')).toMatch(
      /^Name State Node \/ Disk Spare Online NODE\d$/,
    );
    expect(await say('@(Get-ClusterAvailableDisk).Count')).toBe('0');
    await say("Remove-ClusterSharedVolume 'Disk Spare' | Remove-ClusterResource -Force");
    expect(await say('(Get-ClusterAvailableDisk).Name')).toBe('Disk Spare');
  });
});
