/**
 * The PowerShell lines for each task of a rolling update or upgrade. `$Cluster` and `$Node` hold the names. The order and
 * the commands follow Microsoft's "Cluster operating system rolling upgrade" and "Upgrade a Storage Spaces Direct cluster".
 */
import {
  READ_LOG_SECONDS,
  STAGE_TIMEOUT_MINUTES,
  type RollingPlan,
  type RollingStage,
  type RollingTask,
} from '../../simulation/domain/hosts/rolling-stages.ts';
import type { ClusterId, HostId } from '../../simulation/domain/ids.ts';
import { vmVersionsOn } from '../../simulation/domain/machines/vm-versions.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';
import { BUILDS } from '../../simulation/domain/versions/builds.ts';
import { OS_NAMES } from '../../simulation/domain/versions/cluster-os.ts';
import { can, isFirstWith } from '../../simulation/domain/versions/versions.ts';
import { exactlyOne } from '../../simulation/domain/text/powershell.ts';
import { MODULE } from './in-cluster.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { block } from './script-text.ts';
import { nameOrId, STOP, type ScriptContext } from './script.ts';

export type RollingScript = RollingPlan & {
  context: ScriptContext;
  cluster: ClusterId | null;
  /** The lines of the moves that empty the node, or of those back in the end. Not used if the cluster drains. */
  moves?: readonly string[];
  installMinutes?: number;
};

const POLL_SECONDS = 5;
const AT = '-Cluster $Cluster';
const IN_POOL = `-CimSession $Cluster ${STOP}`;
const UNHEALTHY = `Get-VirtualDisk ${IN_POOL} | Where-Object HealthStatus -ne Healthy`;
const ALL_VMS = `Hyper-V\\Get-VM -ComputerName $Nodes`;

const REPAIRS = `Get-StorageJob ${IN_POOL} | Where-Object JobState -eq Running`;
const NO_UPDATING_RUN = `if ("$(Get-CauRun -ClusterName $Cluster)" -ne 'RunNotInProgress') { throw 'An updating run is in progress.' }`;

export const quotedList = (names: readonly string[]): string => names.map(quoted).join(', ');

export const responds = (name: string): string => `Test-Connection ${name} -Count 1 -Quiet`;

export const scriptHostsIn = ({ tables }: ScriptContext, cluster: ClusterId | null): HostId[] =>
  [...tables.nodes.values()].flatMap((node) => (node.cluster === cluster ? node.host : []));

const hasCmdlets = ({ context, cluster }: RollingScript): boolean =>
  can(cluster && context.tables.clusters.get(cluster)?.os, 'clusterCmdlets');

/** Returns the variables and functions that the tasks use. */
export const preamble = (it: RollingScript): string[] => [
  ...(hasCmdlets(it) ? [MODULE] : []),
  `$Cluster = ${quoted(nameOrId(it.context.tables.clusters, it.cluster!))}`,
  `$Nodes = ${quotedList(scriptHostsIn(it.context, it.cluster).map((host) => nameOrId(it.context.tables.hosts, host)))}`,
  hasCmdlets(it)
    ? `function Get-State($Name) { "$((Get-ClusterNode -Name $Name ${AT}).State)" }`
    : String.raw`function Get-State($Name) { (-split (@(cluster "/cluster:$Cluster" node $Name /status) -match '\s\d+\s+\w+\s*$')[-1])[-1] }`,
  ...block('function Wait-Until($Test, $Failure)', [
    `$Limit = (Get-Date).AddMinutes(${STAGE_TIMEOUT_MINUTES})`,
    `while (-not (& $Test)) { if ((Get-Date) -gt $Limit) { throw $Failure }; Start-Sleep ${POLL_SECONDS} }`,
  ]),
];

const allAreUp = (names: string): string =>
  `foreach ($Name in ${names}) { if ((Get-State $Name) -ne 'Up') { throw "$Name is not Up." } }`;

/** Returns the check for a script that was written for a stopped cluster, and so lacks the checks that need one. */
export const checkStillStopped = (cluster: string): string =>
  `if (Get-ClusterNode -Cluster ${quoted(cluster)} -ErrorAction Ignore) { throw 'The cluster is running again. Use View Script again.' }`;

/**
 * Returns the checks before Setup on a node that was drained by hand. From 2022, its drain has degraded the volumes, so
 * their health says nothing about the other servers.
 */
export const checkDrained = ({ hasPool }: RollingScript): string[] => [
  NO_UPDATING_RUN,
  `if ((Get-State $Node) -ne 'Paused') { throw "$Node is not paused." }`,
  ...(hasPool
    ? [allAreUp('@($Nodes) -ne $Node'), `if (${REPAIRS}) { throw 'The pool is being repaired.' }`]
    : []),
];

const onNode = (it: RollingScript, option: string, cmdlet: string): string =>
  hasCmdlets(it)
    ? `${cmdlet} -Name $Node ${AT} | Out-Null`
    : `cluster "/cluster:$Cluster" node $Node ${option} | Out-Null; if ($LASTEXITCODE) { throw 'The command failed.' }`;

const resume = (it: RollingScript): string =>
  onNode(it, '/resume', `Resume-ClusterNode${it.drains ? ' -Failback Immediate' : ''}`);

const notEmptyCondition = (it: RollingScript): string => {
  if (it.drains) return 'Get-RoleInUse';
  return hasCmdlets(it)
    ? `Get-ClusterResource ${AT} | where { "$($_.ResourceType)" -eq 'Virtual Machine' -and "$($_.OwnerNode)" -eq $Node -and $_.State -eq 'Online' }`
    : String.raw`@(cluster "/cluster:$Cluster" res /status) -match "^Virtual Machine .*\s$Node\s+Online" -notmatch '^Virtual Machine Configuration'`;
};

/** Defines the function that lists the roles and volumes that must leave `$Node` before Setup (R-2001). */
export const ROLE_IN_USE = block('function Get-RoleInUse', [
  `$Active = @(${ALL_VMS} | Where-Object State -notin Off, Saved)`,
  '$Active | where { $_.IsClustered -and $_.ComputerName -eq $Node }',
  `Get-ClusterGroup ${AT} | where { "$($_.OwnerNode)" -eq $Node -and ($_.GroupType -eq 'Cluster' -or $_.State -eq 'Pending') }`,
  '$Paths = @(($Active | Where-Object ComputerName -ne $Node).HardDrives.Path)',
  String.raw`Get-ClusterSharedVolume ${AT} | where { "$($_.OwnerNode)" -eq $Node -and $Paths -like "$($_.SharedVolumeInfo.FriendlyVolumeName)\*" }`,
]);

/** A drain fails if any role stays, but Setup tolerates those that are not in use. */
const pause = (it: RollingScript): string[] =>
  it.drains
    ? [
        `try { ${onNode(it, '/pause', 'Suspend-ClusterNode -Drain -Wait')} }`,
        `catch { if ((Get-ClusterNode -Name $Node ${AT}).DrainStatus -ne 'Failed' -or (Get-RoleInUse)) { throw }; Write-Warning "$_" }`,
      ]
    : [onNode(it, '/pause', 'Suspend-ClusterNode')];

/** Like the job, it resumes a node that cannot be emptied, because a paused node takes over nothing. */
const drain = (it: RollingScript): string[] => [
  ...block(
    'try',
    [
      ...pause(it),
      ...(it.moves ?? []),
      allAreUp('@($Nodes) -ne $Node'),
      `if (${notEmptyCondition(it)}) { throw "$Node is not empty." }`,
    ],
    '} catch {',
  ),
  `  if ((Get-State $Node) -eq 'Paused') { ${resume(it)} }`,
  '  throw',
  '}',
];

/** Returns the virtual machines without a role on the nodes. */
const localVms = ({ context, cluster }: RollingScript) => {
  const hosts = scriptHostsIn(context, cluster);
  return [...context.tables.vms.values()].filter((vm) => vm.group === null && hosts.includes(vm.lastHost));
};

/** Returns the line that stops the script unless another domain controller responds, if there is another. */
export const needsOtherController = ({ tables }: ScriptContext, name: string): string[] => {
  const others = [...tables.vms.values()].flatMap((vm) =>
    vm.app === 'domain-controller' && vm.name !== name ? vm.name : [],
  );
  const any = `${quotedList(others)} | where { ${responds('$_')} }`;
  return others.length > 0 ? [`Wait-Until { ${any} } 'No other domain controller responds.'`] : [];
};

/** Stops `$VM` by its automatic stop action, as the shutdown of its host would. A guest that cannot be asked is turned off. */
const stopAsSet = (vms: readonly Vm[]): string[] => {
  const names = vms.flatMap(({ name, integration }) => (integration.shutdown ? [] : name));
  const cannotShutDown = names.length > 0 ? ` -or $VM.Name -in ${quotedList(names)}` : '';
  return [
    `if ($VM.AutomaticStopAction -eq 'Save') { Save-VM -VM $VM }`,
    `elseif ($VM.AutomaticStopAction -eq 'TurnOff' -or $VM.State -eq 'Paused'${cannotShutDown}) { Hyper-V\\Stop-VM -VM $VM -TurnOff }`,
    'else { Hyper-V\\Stop-VM -VM $VM }',
  ];
};

/** A domain controller is never saved. Before 2012 R2, the other virtual machines stop as their host shuts down. */
const stopLocalVms = (it: RollingScript): string[] => {
  const vms = localVms(it);
  if (vms.length === 0) return [];
  const controllers = vms.flatMap(({ app, name }) => (app === 'domain-controller' ? name : []));
  const shutDown = it.drains ? 'Hyper-V\\Stop-VM -VM $VM' : 'Shutdown-VM -VM $VM | Out-Null';
  const stops = [
    ...controllers.flatMap((name) =>
      block(`if ($VM.Name -eq ${quoted(name)})`, [
        ...needsOtherController(it.context, name),
        `${shutDown}; continue`,
      ]),
    ),
    ...(it.drains ? stopAsSet(vms) : []),
  ];
  return [
    it.drains
      ? `$Local = @(Hyper-V\\Get-VM -ComputerName $Node | Where-Object State -in Running, Paused)`
      : `$Local = @(Get-VM -VMHost (Get-VMHost -VMMServer $VMMServer -ComputerName $Node) | where { $_.Status -eq 'Running' })`,
    ...(stops.length > 0 ? block('foreach ($VM in $Local)', stops) : []),
  ];
};

/** A virtual machine that starts with its host may already be starting. */
const startLocalVms = (it: RollingScript): string[] => {
  if (localVms(it).length === 0) return [];
  return it.drains
    ? [
        'foreach ($VM in $Local) { Hyper-V\\Get-VM -ComputerName $Node | Where-Object Id -eq $VM.Id | Where-Object State -in Off, Saved | Hyper-V\\Start-VM }',
      ]
    : [
        `Wait-Until { ${responds('$Node')} } "$Node did not start."`,
        `foreach ($VM in $Local) { if ('PowerOff', 'Saved' -contains (Refresh-VM -VM $VM).Status) { Start-VM -VM $VM | Out-Null } }`,
      ];
};

const storageMaintenance = (verb: string) => () => [
  ...exactlyOne(
    '$Server',
    `Get-StorageFaultDomain -Type StorageScaleUnit ${IN_POOL} | Where-Object FriendlyName -eq $Node`,
    'server of the pool',
  ),
  `$Server | ${verb}-StorageMaintenanceMode ${IN_POOL}`,
];

/** Returns the condition that a node runs the new version. */
export const upgradedCondition = ({ upgradeTo }: RollingScript, name = '$Node'): string =>
  `(Get-ClusterNode -Name ${name} ${AT}).BuildNumber -ge ${BUILDS[upgradeTo!].build}`;

/** Returns the line that stops the script if the new version cannot run one of `vms`. */
export const checkVmVersions = ({ upgradeTo }: RollingScript, vms: string): string[] => {
  const [oldest] = vmVersionsOn(upgradeTo!);
  return oldest === '5.0'
    ? []
    : [
        `foreach ($VM in ${vms}) { if ([double]$VM.Version -lt ${oldest}) { throw "$($VM.Name) needs the configuration version ${oldest} or later." } }`,
      ];
};

const TASKS: Record<RollingTask, (it: RollingScript) => string[]> = {
  approveUpdates: () => ["Read-Host 'Approve the updates in WSUS, then press Enter'"],
  checkUpgradable: (it) => [
    '# First install the current updates on all nodes.',
    '# If the cluster updates itself on a schedule, run Disable-CauClusterRole.',
    NO_UPDATING_RUN,
    `if (${ALL_VMS} | Where-Object Status -like 'Backing up*') { throw 'A backup is running.' }`,
    ...checkVmVersions(it, ALL_VMS),
  ],
  checkCluster: ({ hasPool }) => [
    allAreUp('$Nodes'),
    ...(hasPool ? [`if (${UNHEALTHY}) { throw 'A volume of the pool is not healthy.' }`] : []),
  ],
  drain,
  installUpdates: () => [
    'Read-Host "Install the approved updates on $Node with Windows Update, without a restart. Then press Enter"',
  ],
  stopLocalVms,
  startStorageMaintenance: storageMaintenance('Enable'),
  runSetup: ({ upgradeTo, installMinutes }) => [
    ...(isFirstWith(upgradeTo, 'refusesLbfoTeams')
      ? ['# First remove any LBFO team under a virtual switch.']
      : []),
    '# No cmdlet of Windows runs Setup. Start-LabSetup exists only in Failover Lab.',
    `if (Get-Command Start-LabSetup -ErrorAction Ignore) { Start-LabSetup $Node -Minutes ${installMinutes} -Wait }`,
    `else { Read-Host "Run setup.exe /auto upgrade of ${OS_NAMES[upgradeTo!]} on $Node. When Windows runs again, press Enter" }`,
  ],
  restart: () => [
    'Restart-Computer -ComputerName $Node -Force',
    `Wait-Until { -not (${responds('$Node')}) } "$Node did not restart."`,
  ],
  startLocalVms,
  // A cluster without a spare vote stops with the node, and does not respond until it has formed again.
  awaitJoin: (it) => [
    `Wait-Until { try { (Get-State $Node) -eq 'Paused' } catch { $false } } "$Node did not rejoin the cluster."`,
    ...(it.upgradeTo
      ? [`if (-not (${upgradedCondition(it)})) { throw "Setup did not upgrade $Node." }`]
      : []),
  ],
  readLog: () => [
    '# Time to read the event log of the node. The wait ends if another node is lost.',
    `foreach ($Poll in 1..${READ_LOG_SECONDS / POLL_SECONDS}) { if (@($Nodes) -ne $Node | where { (Get-State $_) -ne 'Up' }) { break }; Start-Sleep ${POLL_SECONDS} }`,
  ],
  stopStorageMaintenance: storageMaintenance('Disable'),
  resume: (it) => [resume(it)],
  awaitFailback: () => [
    `do { Start-Sleep 10 } while ((Get-ClusterGroup ${AT} | Where-Object State -eq Pending) -or (${ALL_VMS} | Where-Object Status -like 'Migrating*'))`,
  ],
  awaitRepair: () =>
    block(`while (${UNHEALTHY})`, [
      `Wait-Until { (${REPAIRS}) -or -not (${UNHEALTHY}) } 'The pool is not being repaired.'`,
      'Start-Sleep 30',
    ]),
  checkResult: (it) =>
    it.upgradeTo
      ? [
          `foreach ($Name in (Get-ClusterNode ${AT}).Name) { if (-not (${upgradedCondition(it, '$Name')})) { throw "$Name is not upgraded." } }`,
        ]
      : ["Read-Host 'Check in WSUS that no node needs an approved update, then press Enter'"],
  moveBack: ({ moves = [] }) => [...moves],
};

export const taskLines = (it: RollingScript, tasks: readonly RollingTask[]): string[] =>
  tasks.flatMap((task) => TASKS[task](it));

/** Each stage prints its title, which is the name of the job's step. */
export const stageLines = (it: RollingScript, stages: readonly RollingStage[]): string[] =>
  stages.flatMap(({ title, tasks }) => [`Write-Host "${title}"`, ...taskLines(it, tasks)]);
