/** The lines themselves: by the order, for 2008 and for R2, with the names of the datacenter. */
import { describe, expect, it } from 'vitest';
import { OPERATIONS, type OperationName } from '../../api/contract/operations.ts';
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ScriptAction } from '../../api/client/script-action.ts';
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import { TIP_NAMES } from '../../simulation/domain/load/pro.ts';
import { guidOf } from '../../simulation/domain/text/guid.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import { HOLES } from './testing/holes.ts';
import { tablesOf } from './testing/tables-of.ts';
import { poolScenario } from '../../testing/datacenters/pool-files.ts';
import { NO_SCRIPTS } from './others.ts';
import { scriptPartsOf, type EvacuationDestination } from './script.ts';
import { scriptOf, SCRIPTS } from './script-of.ts';
import { partlyBare } from '../../testing/datacenters/partly-bare.ts';
import { SETUP_NAMES } from '../../simulation/engine/testing/random-setup.ts';

/** Three nodes; VM02 has blanks and a quote in its name, and VM03 is the management server. */
const tablesFor = (os: ClusterOs) => {
  const names = [{ name: `Bob's File server` }, { name: 'SCVMM', app: 'scvmm' as const }];
  const scenario = datacenter({ nodes: 3, vmsPerNode: 1, os, vm: (i) => names[i - 1] ?? {} });
  return tablesOf(createEngine(scenario).world);
};
const TABLES = {
  '2008': tablesFor('2008'),
  '2008R2': tablesFor('2008R2'),
};

const written = (
  os: keyof typeof TABLES,
  actions: ScriptAction | readonly ScriptAction[],
  destinations: EvacuationDestination[] | null = null,
): string[] => {
  const all = 'name' in actions ? [actions] : actions;
  const script = scriptOf({ tables: TABLES[os], destinations }, all);
  return 'none' in script
    ? [`none: ${script.none}`, ...(script.byHand ?? []).flatMap(({ lines }) => lines)]
    : script.flatMap(({ shell, on, lines }) => [`${shell}${on === null ? '' : ` on ${on}`}`, ...lines]);
};

describe('what Virtual Machine Manager does', () => {
  const SERVER = `$VMMServer = Get-VMMServer -ComputerName 'SCVMM'`;
  const one = (variable: string, what: string) =>
    `if (-not ${variable} -or @(${variable}).Count -gt 1) { throw 'Expected exactly one ${what}.' }`;
  const machine = (name: string) => [
    `$VM = Get-VM -VMMServer $VMMServer | where { $_.Name -eq '${name}' -and $_.Status -ne 'Stored' }`,
    one('$VM', `virtual machine ${name}`),
  ];
  const VM1 = machine('VM01');
  const NODE2 = [
    `$VMHost = Get-VMHost -VMMServer $VMMServer -ComputerName 'NODE2'`,
    one('$VMHost', 'host NODE2'),
  ];
  const DISK = [
    `$Disk = Get-VirtualDiskDrive -VM $VM | where { $_.VirtualHardDisk.Name -eq 'VM01' }`,
    one('$Disk', 'disk VM01'),
  ];

  it('given a quick migration, then the machine and the host are looked up; on R2 the script rules out a live migration', () => {
    const action: ScriptAction = { name: 'quickMigrate', args: { vm: 'vm:1', to: 'host:2' } };
    const move = 'Move-VM -VM $VM -VMHost $VMHost';
    expect(written('2008', action)).toEqual(['vmm', SERVER, ...VM1, ...NODE2, `${move} -RunAsynchronously`]);
    expect(written('2008R2', action).at(-1)).toBe(`${move} -UseCluster -RunAsynchronously`);
    expect(written('2008R2', { ...action, name: 'liveMigrate' }).at(-1)).toBe(`${move} -RunAsynchronously`);
  });

  it('given a job, then it is looked up by its GUID', () => {
    const engine = createEngine(datacenter({ nodes: 2, vmsPerNode: 1 }));
    engine.order('evacuateNode', { host: 'host:1' });
    const script = scriptOf({ tables: tablesOf(engine.world), destinations: null }, [
      { name: 'cancelJob', args: { job: 'job:1' } },
    ]);
    expect(script).toMatchObject([
      {
        shell: 'vmm',
        lines: [
          expect.anything(),
          `$Job = Get-Job -VMMServer $VMMServer -ID '${guidOf('job:1')}'`,
          one('$Job', 'job with this ID'),
          'Stop-Job -Job $Job',
        ],
      },
    ]);
  });

  it('given several machines, then the server is looked up once', () => {
    const lines = written('2008', [
      { name: 'startVm', args: { vm: 'vm:1' } },
      { name: 'startVm', args: { vm: 'vm:2' } },
    ]);
    const start = 'Start-VM -VM $VM -RunAsynchronously';
    expect(lines).toEqual(['vmm', SERVER, ...VM1, start, ...machine(`Bob''s File server`), start]);
  });

  it('given a checkpoint, then its name and what it is for are in quotes', () => {
    const args = { vm: 'vm:1', checkpoint: 'Before "SP1"', description: `Don't delete` } as const;
    expect(written('2008', { name: 'createCheckpoint', args }).at(-1)).toBe(
      `New-VMCheckpoint -VM $VM -Name 'Before "SP1"' -Description 'Don''t delete' -RunAsynchronously`,
    );
  });

  it('given a disk, then it is found by its name, and its size given in gigabytes', () => {
    const expanded = (sizeMB: number) =>
      written('2008', { name: 'expandDisk', args: { vm: 'vm:1', disk: 'VM01', sizeMB } }).slice(4);
    expect(expanded(61_440)).toEqual([
      ...DISK,
      'Expand-VirtualDiskDrive -VirtualDiskDrive $Disk -Size 60 -RunAsynchronously',
    ]);
    expect(expanded(61_441)).toEqual([
      ...DISK,
      expect.stringMatching(/^# Expand-LabVirtualDiskDrive exists only in Failover Lab/),
      'Expand-LabVirtualDiskDrive -VirtualDiskDrive $Disk -LabSizeMB 61441 -RunAsynchronously',
    ]);
  });

  it('given a new disk, then its place, its file and its folder are given; one that goes is found', () => {
    const args = { vm: 'vm:1', disk: 'Data', type: 'fixed', sizeMB: 1_024, place: null, lun: null } as const;
    const added = (more: object) =>
      written('2008', { name: 'addDisk', args: { ...args, ...more } })
        .slice(4)
        .join(' ');
    expect(added({})).toBe(
      `New-VirtualDiskDrive -VM $VM -SCSI -Bus 0 -LUN 0 -Fixed -Size 1024 -Filename 'Data.vhd' -RunAsynchronously`,
    );
    const witness = [...TABLES['2008'].luns.values()].find(({ letter }) => letter === 'W')!.id;
    expect(added({ type: 'dynamic', place: 'IDE 0:1', lun: witness })).toBe(
      `New-VirtualDiskDrive -VM $VM -IDE -Bus 0 -LUN 1 -Dynamic -Size 1024 -Filename 'Data.vhd' -Path 'W:\\' -RunAsynchronously`,
    );
    const [lun] = TABLES['2008'].vms.get('vm:1')!.luns;
    expect(added({ lun })).toContain(`-Path '\\\\?\\Volume{${guidOf(lun)}}\\'`);
    expect(written('2008', { name: 'removeDisk', args: { vm: 'vm:1', disk: 'VM01' } }).slice(-3)).toEqual([
      ...DISK,
      'Remove-VirtualDiskDrive -VirtualDiskDrive $Disk -RunAsynchronously',
    ]);
  });

  it('given other memory, then only what is to be changed is written', () => {
    const last = (more: object) =>
      written('2008R2', { name: 'configureMemory', args: { vm: 'vm:1', ...more } }).at(-1);
    expect(last({ ramMB: 2_048 })).toBe('Set-VM -VM $VM -MemoryMB 2048 -RunAsynchronously');
    expect(last({ dynamicMemory: null })).toBe(
      'Set-VM -VM $VM -DynamicMemoryEnabled $false -RunAsynchronously',
    );
    expect(last({ dynamicMemory: { maximumMB: 4_096, bufferPercent: 20, weight: 5_000 } })).toBe(
      'Set-VM -VM $VM -DynamicMemoryEnabled $true -DynamicMemoryMaximumMB 4096 -DynamicMemoryBufferPercentage 20 -MemoryWeight 5000 -RunAsynchronously',
    );
  });

  it('given maintenance mode, then the machines are moved or saved as chosen', () => {
    const last = (machines: 'migrate' | 'save') =>
      written('2008R2', { name: 'startMaintenanceMode', args: { host: 'host:1', machines } }).at(-1);
    expect(last('migrate')).toBe('Disable-VMHost -MoveWithinCluster -VMHost $VMHost -RunAsynchronously');
    expect(last('save')).toBe('Disable-VMHost -VMHost $VMHost -RunAsynchronously');
  });
});

describe('what the cluster does', () => {
  const bobs = [...TABLES['2008'].groups.values()].find(({ name }) => name.startsWith('Bob'))!.id;
  const REMOTE_WMI = [
    'powerShell',
    '# Run this on a management computer with Windows PowerShell 2.0 or later.',
    String.raw`$Cluster = Get-WmiObject -ComputerName 'NODE1' -Authentication PacketPrivacy -Namespace root\MSCluster -Class MSCluster_Cluster`,
  ];
  const MODULE = ['failoverClusters', 'Import-Module FailoverClusters'];
  const AT = `-Cluster 'CLUSTER1'`;

  it.each<[ScriptAction, string[], string[]]>([
    [
      { name: 'pauseNode', args: { host: 'host:2' } },
      ['prompt', 'cluster /cluster:CLUSTER1 node NODE2 /pause'],
      [...MODULE, `Suspend-ClusterNode -Name 'NODE2' ${AT}`],
    ],
    [
      { name: 'moveGroup', args: { group: bobs, to: 'host:3' } },
      ['prompt', `cluster /cluster:CLUSTER1 group "Bob's File server" /moveto:NODE3`],
      [...MODULE, `Move-ClusterGroup -Name 'Bob''s File server' -Node 'NODE3' ${AT}`],
    ],
    [
      { name: 'moveGroup', args: { group: bobs, to: null } },
      ['prompt', `cluster /cluster:CLUSTER1 group "Bob's File server" /moveto`],
      [...MODULE, `Move-ClusterGroup -Name 'Bob''s File server' ${AT}`],
    ],
    [
      { name: 'forceQuorum', args: { host: 'host:1' } },
      ['prompt on NODE1', 'net start clussvc /fq'],
      ['failoverClusters on NODE1', MODULE[1]!, `Start-ClusterNode -Name 'NODE1' -FixQuorum`],
    ],
    [
      { name: 'changeQuorum', args: { cluster: 'cluster:1', model: 'NM', lun: null, share: null } },
      [...REMOTE_WMI, '$Cluster.SetNodeMajorityQuorum()'],
      [...MODULE, `Set-ClusterQuorum -NodeMajority ${AT}`],
    ],
    [
      {
        name: 'changeQuorum',
        args: { cluster: 'cluster:1', model: 'NFSM', lun: null, share: 'FS1 Witness' },
      },
      [
        'prompt',
        'cluster /cluster:CLUSTER1 res "File Share Witness" /create /group:"Cluster Group" /type:"File Share Witness"',
        String.raw`cluster /cluster:CLUSTER1 res "File Share Witness" /priv SharePath=\\FS1\Witness`,
        'cluster /cluster:CLUSTER1 res "File Share Witness" /online',
        ...REMOTE_WMI,
        `$Cluster.SetMajorityQuorum('File Share Witness', '')`,
      ],
      [...MODULE, String.raw`Set-ClusterQuorum -NodeAndFileShareMajority '\\FS1\Witness' ${AT}`],
    ],
    [
      {
        name: 'configureGroup',
        args: {
          group: bobs,
          preferredOwners: ['host:2', 'host:1'],
          autoFailback: true,
          failbackWindow: null,
          antiAffinity: ['Front ends', 'Web'],
          offlineAction: 'shutDown',
        },
      },
      [
        'prompt',
        `cluster /cluster:CLUSTER1 group "Bob's File server" /prop FailbackWindowStart=4294967295 FailbackWindowEnd=4294967295`,
        `cluster /cluster:CLUSTER1 group "Bob's File server" /prop AntiAffinityClassNames="Front ends",Web`,
        `cluster /cluster:CLUSTER1 group "Bob's File server" /setowners:NODE2,NODE1`,
        `cluster /cluster:CLUSTER1 res "Virtual Machine Bob's File server" /priv OfflineAction=2`,
        `cluster /cluster:CLUSTER1 group "Bob's File server" /prop AutoFailbackType=1`,
      ],
      [
        ...MODULE,
        `$Group = Get-ClusterGroup -Name 'Bob''s File server' ${AT}`,
        '$Group.FailbackWindowStart = 4294967295',
        '$Group.FailbackWindowEnd = 4294967295',
        '$Names = New-Object System.Collections.Specialized.StringCollection',
        `$Names.Add('Front ends') | Out-Null`,
        `$Names.Add('Web') | Out-Null`,
        '$Group.AntiAffinityClassNames = $Names',
        `Set-ClusterOwnerNode -Group 'Bob''s File server' -Owners 'NODE2','NODE1' ${AT}`,
        `Get-ClusterResource -Name 'Virtual Machine Bob''s File server' ${AT} | Set-ClusterParameter OfflineAction 2`,
        '$Group.AutoFailbackType = 1',
      ],
    ],
  ])('given %j, then it is typed as the Windows Server has it', (action, in2008, inR2) => {
    expect(written('2008', action)).toEqual(in2008);
    expect(written('2008R2', action)).toEqual(inR2);
  });

  it('given policies and possible owners, then what changes is written, each in its own way', () => {
    const resource = [...TABLES['2008'].resources.values()].find(
      ({ type, vm }) => type === 'Virtual Machine' && vm === 'vm:1',
    )!;
    const args = {
      resource: resource.id,
      possibleOwners: ['host:1', 'host:2'] as ['host:1', 'host:2'],
      restartThreshold: 3,
      retryPeriodMs: null,
      separateMonitor: true,
    };
    const action: ScriptAction = { name: 'configureResource', args };
    expect(written('2008', action)).toEqual([
      'prompt',
      'cluster /cluster:CLUSTER1 res "Virtual Machine VM01" /prop RestartThreshold=3 RetryPeriodOnFailure=4294967295 SeparateMonitor=1',
      'cluster /cluster:CLUSTER1 res "Virtual Machine VM01" /removeowner:NODE3',
    ]);
    expect(written('2008R2', action).at(-1)).toBe(
      `Set-ClusterOwnerNode -Resource 'Virtual Machine VM01' -Owners 'NODE1','NODE2' ${AT}`,
    );
  });

  it('given a restart delay, then no property is written: RestartDelay came with 2012, and is read-only', () => {
    const [resource] = TABLES['2008'].resources.keys();
    const alone: ScriptAction = { name: 'configureResource', args: { resource, restartDelayMs: 1_000 } };
    const both: ScriptAction = {
      name: 'configureResource',
      args: { resource, restartDelayMs: 1_000, separateMonitor: true },
    };
    for (const os of ['2008', '2008R2'] as const) {
      expect(written(os, alone)).toEqual([expect.stringMatching(/^none: The restart delay cannot be set/)]);
      const lines = written(os, both).join('\n');
      expect(lines).toMatch(/The restart delay cannot be set[^]*SeparateMonitor/);
      expect(lines).not.toContain('RestartDelay');
    }
  });

  it('given a node that is emptied, then each machine goes where the datacenter would send it', () => {
    const action: ScriptAction = { name: 'evacuateNode', args: { host: 'host:1' } };
    const destinations: EvacuationDestination[] = [
      { vm: 'vm:1', to: 'host:3', stays: false, isLive: false },
      { vm: 'vm:2', to: null, stays: true, isLive: false },
    ];
    expect(written('2008', action, destinations)).toEqual([
      'prompt',
      'cluster /cluster:CLUSTER1 node NODE1 /pause',
      'cluster /cluster:CLUSTER1 group VM01 /moveto:NODE3 /wait:3600',
    ]);
    expect(written('2008R2', action, [{ ...destinations[0], isLive: true }]).at(-1)).toBe(
      `Move-ClusterVirtualMachineRole -Name 'VM01' -Node 'NODE3' ${AT}`,
    );
  });
});

describe('every action', () => {
  it('given the contract, then every action on a datacenter has a writer or a reason, and nothing else has', () => {
    const lab: OperationName[] = [
      'orderTransport',
      'openDatacenter',
      'startAgain',
      'carryOutPlan',
      'stopPlan',
      'orderExercise',
    ];
    const ordered = (Object.keys(OPERATIONS) as OperationName[]).filter(
      (name) =>
        OPERATIONS[name].method !== 'GET' && OPERATIONS[name].tag !== 'History' && !lab.includes(name),
    );
    expect(Object.keys(SCRIPTS).toSorted()).toEqual(ordered.toSorted());
  });

  it('given actions on anything in random datacenters, then the script has lines with names, or a reason', () => {
    const texts: [name: string, text: string][] = [];
    const reasons: [name: string, why: string][] = [];
    for (let seed = 0; seed <= 65; seed += 1) {
      const engine = createEngine(
        seed < 60
          ? randomScenario(`script ${seed}`)
          : seed === 60
            ? poolScenario({ servers: 2 })
            : partlyBare(),
      );
      // So that there is a job.
      engine.order('stopClusterService', { host: 'host:1' });
      const tables = tablesOf(engine.world);
      const dice = diceOf(`script ${seed}`);
      for (const name of seed > 60 ? SETUP_NAMES : (Object.keys(SCRIPTS) as CommandName[])) {
        const entry = ACTION_GENERATORS[name](engine, dice);
        if (!entry) continue;
        const { policies, ...args } = entry.args as { policies?: object };
        const action = { name, args: { ...args, ...policies } } as unknown as ScriptAction;
        const script = scriptOf({ tables, destinations: null }, [action]);
        if ('none' in script) reasons.push([name, script.none]);
        const lines = scriptPartsOf(script).flatMap((part) => part.lines);
        if (!('none' in script) || lines.length > 0) texts.push([name, lines.join('\n')]);
      }
    }
    // Only a blank LUN of a bare array, and an open tip, have a script. Neither is drawn.
    const bare = createEngine(partlyBare()).world;
    const [lun] = Object.values(bare.luns).filter(({ diskNumber }) => diskNumber);
    const cluster = Object.values(
      createEngine(datacenter({ nodes: 2, vmsPerNode: 1, os: '2019' })).world.clusters,
    )[0];
    const tables = tablesOf({ ...bare, clusters: { [cluster.id]: cluster } });
    const tip = { tip: Object.keys(TIP_NAMES)[0], vm: null, host: 'host:1', array: null };
    for (const action of [
      { name: 'presentLun', args: { lun: lun.id, cluster: cluster.id, host: null, kind: 'csv' } },
      { name: 'implementTip', args: tip },
      { name: 'dismissTip', args: tip },
    ] as ScriptAction[])
      texts.push([
        action.name,
        scriptPartsOf(scriptOf({ tables, destinations: null }, [action]))
          .flatMap(({ lines }) => lines)
          .join('\n'),
      ]);
    expect(texts.filter(([, text]) => text === '' || HOLES.test(text))).toEqual([]);
    expect(reasons.filter(([, why]) => !/^[A-Z].*\.$/.test(why))).toEqual([]);
    const never = Object.keys(NO_SCRIPTS);
    expect(new Set(texts.map(([name]) => name))).toEqual(
      new Set(Object.keys(SCRIPTS).filter((name) => !never.includes(name))),
    );
  });
});

describe('PowerShell on a node', () => {
  const serverCore = (os: ClusterOs) => {
    const scenario = datacenter({ nodes: 3, vmsPerNode: 1, os });
    return createEngine({ ...scenario, hosts: scenario.hosts.map((host) => ({ ...host, install: 'Core' })) });
  };

  it.each(['2008', '2008R2'] as const)('given Server Core %s, then no script needs it', (os) => {
    const engine = serverCore(os);
    const context = { tables: tablesOf(engine.world), destinations: null };
    const onNodes = (Object.keys(SCRIPTS) as CommandName[]).flatMap((name) => {
      const entry = ACTION_GENERATORS[name](engine, diceOf(name));
      const script = entry ? scriptOf(context, [{ name, args: entry.args } as ScriptAction]) : [];
      return 'none' in script ? [] : script.filter(({ on }) => on !== null);
    });
    expect(new Set(onNodes.map(({ shell }) => shell))).toEqual(new Set(['prompt']));
  });
});
