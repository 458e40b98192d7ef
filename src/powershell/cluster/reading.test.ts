import { describe, expect, it } from 'vitest';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { openShell } from '../testing/shell-lab.ts';
import { clusterShell, twoClusters } from './testing/cluster-shell.ts';

describe('the default columns', () => {
  it.each([
    ['2008', 'Get-ClusterNode NODE2', 'Name State / NODE2 Up'],
    ['2012R2', 'Get-ClusterNode NODE2', 'Name ID State / NODE2 2 Up'],
    ['2022', 'Get-ClusterNode node2.contoso.com', 'Name State Type / NODE2 Up Node'],
    [
      '2008',
      'Get-ClusterResource VM02',
      'Name State Group ResourceType / Virtual Machine VM02 Online VM02 Virtual Machine',
    ],
    [
      '2022',
      'Get-ClusterResource VM02',
      'Name State OwnerGroup ResourceType / Virtual Machine VM02 Online VM02 Virtual Machine',
    ],
    [
      '2008',
      'Get-ClusterQuorum',
      'Cluster QuorumResource QuorumType / CLUSTER1 Disk Witness NodeAndDiskMajority',
    ],
    ['2022', 'Get-ClusterQuorum', 'Cluster QuorumResource / CLUSTER1 Disk Witness'],
    [
      '2022',
      'Get-ClusterNetwork',
      'Name State Metric Role / Private Up 30400 Cluster / Public Up 70400 ClusterAndClient',
    ],
    ['2008R2', '(Get-ClusterNetwork).Metric', '1000 / 10000'],
    [
      '2008',
      'Get-ClusterOwnerNode -Resource VM01',
      'ClusterObject OwnerNodes / Virtual Machine VM01 {NODE1, NODE2, NODE3}',
    ],
    [
      '2008',
      'Get-ClusterGroup *r*',
      'Name OwnerNode State / Available Storage NODE1 Offline / Cluster Group NODE1 Online',
    ],
  ] as const)('given %s, when %s is run, then it prints those of its version', async (os, input, printed) => {
    expect(await clusterShell(os).say(input)).toBe(printed);
  });
});

describe('objects', () => {
  it.each([
    ["(Get-ClusterGroup | ? { $_.OwnerNode -eq 'node2' }).Name", 'VM02'],
    ["(Get-ClusterGroup | ? { $_.OwnerNode.Name -eq 'NODE3' -and $_.GroupType -eq 111 }).Name", 'VM03'],
    [
      '(Get-ClusterNode NODE2 | Get-ClusterGroup | Get-ClusterResource).Name',
      'Disk LUN02 / Virtual Machine Configuration VM02 / Virtual Machine VM02',
    ],
    ["(Get-ClusterResource | ? ResourceType -eq 'Virtual Machine').OwnerNode.Name", 'NODE1 / NODE2 / NODE3'],
    [`(Get-ClusterGroup -VMId ${guidOf('vm:3')}).Name`, 'VM03'],
    ['(Get-ClusterResource VM01 | Get-ClusterParameter OfflineAction).Value', '1'],
    ['Get-ClusterNetwork Public | % { $_.Address; $_.AddressMask }', '10.0.0.0 / 255.255.255.0'],
    ['(Get-ClusterNetworkInterface -Node NODE1).Name', 'NODE1 - Private / NODE1 - Public'],
    ['(Get-VM -Name VM02 | Get-ClusterGroup).OwnerNode.Name', 'NODE2'],
    ['(Get-VM -ComputerName NODE3 | Get-ClusterResource).Name', 'Virtual Machine VM03'],
    ['(Get-ClusterGroup -VMId (Get-VM VM01 -ComputerName NODE1).VMId).Name', 'VM01'],
    ['(Get-VMHost -ComputerName NODE2 | Get-ClusterGroup).Name', 'VM02'],
    ['(Get-SCVMHostCluster | Get-ClusterNode NODE2).Name', 'NODE2'],
    ['(Get-ClusterGroup | Get-VM -ErrorAction Ignore).Name', 'VM01 / VM02 / VM03'],
    ['@(Get-ClusterGroup X*).Count', '0'],
    ['Get-ClusterGroup X', expect.stringContaining("CLUSTER1 has no group named 'X'")],
    ['(Get-ClusterNode NODE1).NodeWeight', expect.stringContaining('needs Windows Server 2012 R2')],
    ['(Get-ClusterNetwork Public).Metric', expect.stringContaining('Metric needs Windows Server 2008 R2')],
  ])('given a cluster of 2008, when %s is run, then it prints %s', async (input, printed) => {
    expect(await clusterShell('2008').say(input)).toEqual(printed);
  });

  it.each(['reference', 'r2-shared-volumes', 'four-in-two-sites'])(
    'given the datacenter %s, when every property of every object is listed, then none fails',
    async (sample) => {
      const nouns =
        'Node Group Resource Network NetworkInterface Quorum SharedVolume SharedVolumeState AvailableDisk';
      const lines = ['', ...nouns.split(' ')].map((noun) => `Get-Cluster${noun} | select -First 4 | fl *`);
      const { outcome, text } = await openShell(sample).result(lines.join('\n'));
      expect([outcome, text]).toEqual(['succeeded', expect.not.stringMatching(/undefined|NaN|\w:\d/)]);
    },
  );

  it('given a shared volume, then its size is in bytes and its path is that on every node', async () => {
    const { run, engine } = openShell('r2-shared-volumes');
    const { name, sizeMB } = Object.values(engine.world.luns).find(({ kind }) => kind === 'csv')!;
    const info = `$info = (Get-ClusterSharedVolume 'Disk ${name}').SharedVolumeInfo`;
    expect(await run(`${info}; $info.FriendlyVolumeName; $info.Partition.Size / 1MB`)).toBe(
      `C:\\ClusterStorage\\${name}\n${sizeMB}`,
    );
  });
});

describe('after a fault', () => {
  it('given a node without power, then it is Up until the others miss it, and the log has event 1135', async () => {
    const { say, engine } = clusterShell('2008');
    engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:3' } });
    expect(await say('$node = Get-ClusterNode NODE3; "$($node.State)"')).toBe('Up');
    expect(await say('Start-Sleep 30; "$($node.State)"')).toBe('Down');
    expect(await say("Get-ClusterLog -TimeSpan 1 | ? { $_ -match '1135' }")).toMatch(
      /^2008\/11\/03-08:00:\d\d\.\d{3} ERR \[1135\] .*NODE3/,
    );
  });

  it('given a time span without events, then the log warns that it is empty', async () => {
    const { say } = clusterShell('2008');
    expect(await say('Start-Sleep 600; Get-ClusterLog -TimeSpan 1')).toMatch(
      /^WARNING: The log has no events in this/,
    );
  });

  it('given a cluster that is down, then only its log answers', async () => {
    const { say, engine } = clusterShell('2008', { quorumModel: 'NM' });
    for (const host of ['host:2', 'host:3'] as const)
      engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
    engine.runUntil(5 * MINUTE);
    for (const input of [
      'Get-Cluster',
      'Get-ClusterNode',
      'Get-ClusterGroup VM01',
      'Get-ClusterQuorum',
      'cluster node',
    ])
      expect(await say(input)).toContain('The cluster service of CLUSTER1 is not running.');
    expect(await say('Get-ClusterLog')).toContain('[1177]');
  });

  it('given a node with other updates, when the cluster is validated, then a warning names it', async () => {
    const { say, engine } = clusterShell('2008');
    const validate = () => say("(Test-Cluster -Include 'Validate Software Update Levels').Result");
    expect(await validate()).toBe('Success');
    engine.order('injectFault', { fault: { kind: 'patchDrift', host: 'host:2' } });
    expect(await validate()).toMatch(/Update Levels: NODE2 has updates.* Warning$/);
  });
});

describe('two clusters', () => {
  it.each([
    ['(Get-Cluster).Name', 'CLUSTER1 / CLUSTER2'],
    ['(Get-ClusterNode -Cluster NODE4).Name', 'NODE3 / NODE4'],
    ['(Get-Cluster CLUSTER2 | Get-ClusterGroup VM*).Name', 'VM03 / VM04'],
    ['(Get-ClusterGroup VM04).Cluster.Name', 'CLUSTER2'],
    ['Invoke-Command -ComputerName NODE3 { (Get-Cluster).Name }', 'CLUSTER2'],
  ])('when %s is run, then it prints %s', async (input, printed) => {
    expect(await twoClusters('2008').say(input)).toBe(printed);
  });

  it.each([
    ['Get-ClusterNode | Stop-ClusterNode', 'This could mean CLUSTER1 and CLUSTER2'],
    ["Move-ClusterGroup 'Cluster Group'", 'This could mean CLUSTER1 and CLUSTER2'],
    ['Stop-ClusterGroup VM*', 'This could mean CLUSTER1 and CLUSTER2'],
    ['Stop-Cluster -Force', 'This could mean CLUSTER1 and CLUSTER2'],
    ['cluster /prop SameSubnetThreshold=8', 'This could mean CLUSTER1 and CLUSTER2'],
    ['Stop-ClusterGroup VM04 -Cluster CLUSTER1', "CLUSTER1 has no group named 'VM04'"],
    ['Get-ClusterGroup VM04 | Stop-ClusterGroup -Cluster CLUSTER1', 'VM04 belongs to CLUSTER2'],
    ['Move-ClusterGroup VM04 NODE1', "CLUSTER2 has no node named 'NODE1'"],
    ['Get-Cluster CLUSTER1 | Stop-ClusterNode', 'Name the node'],
  ])('when %s is run, then it says why not and changes nothing', async (input, reason) => {
    const { say, jobs } = twoClusters('2008');
    expect([await say(input), jobs()]).toEqual([expect.stringContaining(reason), []]);
  });
});
