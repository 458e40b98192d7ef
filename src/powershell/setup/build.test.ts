/** The script of the manual builds a cluster, and each of its steps is left out in turn. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { openShell } from '../testing/shell-lab.ts';
import { scenarioIn } from '../../testing/random-runs/case-file.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';

const [, SCRIPT] = /```powershell\n([^`]+)```/.exec(readFileSync('docs/building.md', 'utf8'))!;

const build = async (part: string | RegExp = '', instead = '') => {
  const shell = openShell('bare-hosts', 'firstNode');
  const { outcome, text } = await shell.result(
    SCRIPT.replace(part, instead).replaceAll(/^|Invoke-Command.*/g, "$& $$ErrorActionPreference = 'Stop'\n"),
  );
  const { engine } = shell;
  /** Whether the virtual machine is available after these inputs, which are half an hour apart. */
  const survives = async (...inputs: string[]) => {
    for (const input of ['Exit-PSSession', ...inputs]) {
      const result = await shell.result(input);
      if (result.outcome !== 'succeeded') throw new Error(result.text);
      engine.runUntil(engine.world.now + 30 * MINUTE);
    }
    return isServing(engine.world.vms['vm:1']);
  };
  return { ...shell, outcome, text: text.replaceAll(/\s+/g, ' '), survives };
};

const KILL = 'Start-LabFault NodePowerLoss HVNODE01';

it('given the whole script, then nothing warns, and the disks have the names of Windows', async () => {
  const { outcome, text, run } = await build();
  expect(text.match(/WARNING.{200}/g)).toBeNull();
  expect(outcome).toBe('succeeded');
  expect(await run('(Get-ClusterQuorum).QuorumResource.Name')).toBe('Cluster Disk 1');
  expect(await run('(Get-ClusterSharedVolume).SharedVolumeInfo.FriendlyVolumeName')).toBe(
    String.raw`C:\ClusterStorage\Volume1`,
  );
  expect(await run('Stop-Service ClusSvc; "$((Get-Service ClusSvc).Status)"')).toBe('Stopped');
});

it.each([
  [/Install-WindowsFeature Failover.*/, 'Failover Clustering is not installed on HVNODE01.'],
  [/Install-WindowsFeature Multi.*/, 'Multipath I/O is not installed'],
  [/New-VMSwitch.*/, 'There is no virtual network'],
  [/Start-Service.*/, 'The iSCSI service is not running'],
  [/New-IscsiTargetPortal.*/, 'has no disk 1'],
  [/Get-IscsiTarget.*/, 'has no disk 1'],
  [/-IsMultipathEnabled \S+/, 'already logged on'],
  [/New-LabLun Data.*/, 'has no disk 2'],
  [/Initialize-Disk.*/, 'is not initialized'],
  [/\| Format-Volume/, 'has no file system'],
  [/New-Cluster.*/, 'is not a node'],
  [/Get-ClusterAvailableDisk.*/, "no resource named 'Cluster Disk 2'"],
  [/Add-ClusterSharedVolume.*/, 'Volume1'],
])('given the script without %s, then it stops with "%s"', async (part, error) => {
  const { outcome, text } = await build(part);
  expect([outcome, text.slice(-900)]).toEqual(['failed', expect.stringContaining(error)]);
});

it('given New-VM without a switch, then users reach the machine only after its adapter is connected', async () => {
  const { survives } = await build('-SwitchName External');
  expect(await survives()).toBe(false);
  expect(await survives('Connect-VMNetworkAdapter VM-WEB01 -SwitchName External')).toBe(true);
});

it('given no MPIO, then each disk is listed twice, and validation says why', async () => {
  const { text, run } = await build(/Enable-MSDSM.*/);
  expect(text).toContain('MPIO does not join the paths');
  expect(await run('(Get-Disk).FriendlyName -join " "')).toBe('Witness Data Witness Data');
});

it.each([
  ['a second path', ", '10.10.3.100'", '', ["Start-LabFault NetworkDown 'iSCSI A'"]],
  [
    'persistent sessions',
    '-IsPersistent $true',
    '',
    ['Restart-Computer HVNODE02', 'Restart-Computer HVNODE03', KILL],
  ],
  ['switches on the other hosts', /New-VMSwitch.*/, "if ((hostname) -eq 'HVNODE01') { $& }", [KILL]],
  [
    'a witness',
    /Set-ClusterQuorum.*/,
    '',
    [KILL, 'Start-LabFault NodePowerLoss @(Get-ClusterNode | where DynamicWeight -eq 1)[0].Name'],
  ],
  ['high availability', /Add-ClusterVirtualMachineRole.*/, '', [KILL]],
])(
  'given a build without %s, then it works until a failure that the whole build survives',
  async (_, part, instead, failures) => {
    const { survives } = await build(part, instead);
    expect([await survives(), await survives(...failures)]).toEqual([true, false]);
    expect(await (await build()).survives(...failures)).toBe(true);
  },
);

it('given hosts that lost their sessions in a restart, then the recovery plan connects iSCSI', async () => {
  const { survives, connection } = await build('-IsPersistent $true');
  await survives('Restart-Computer HVNODE01', 'Restart-Computer HVNODE02', 'Restart-Computer HVNODE03');
  const plan = await connection.read('recoveryPlan');
  expect(plan).toMatchObject({ back: ['vm:1'], lost: [] });
  expect(JSON.stringify(plan)).toContain('Connect iSCSI on HVNODE0');
});

it('given formatted disks, when New-Cluster may take storage, then it takes them all, and the smallest is the witness', async () => {
  const { outcome, run } = await build(/-NoStorage\n.*\n.*/);
  expect([outcome, await run('(Get-ClusterQuorum).QuorumResource.Name')]).toEqual([
    'succeeded',
    'Cluster Disk 1',
  ]);
});

it('given hosts that are set up and no unused LUN, then New-Cluster creates none, and warns', async () => {
  const { datacenter } = JSON.parse(readFileSync('public/drills/build-a-cluster.json', 'utf8')) as {
    datacenter: object;
  };
  const { run, engine } = openShell(scenarioIn({ ...datacenter, orders: [] }));
  expect(await run('New-Cluster NEW -Node HVNODE01, HVNODE03')).toContain('NEW has no witness');
  expect(Object.keys(engine.world.luns)).toHaveLength(2);
});
