/** The scripts of a rolling upgrade. That of the job is written from the job's stages. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import {
  closingStages,
  finalActions,
  inTurnOrder,
  openingStage,
  turnStages,
} from '../../simulation/domain/hosts/rolling-stages.ts';
import type { ClusterId, HostId } from '../../simulation/domain/ids.ts';
import { hostOs, isAhead, type ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import { nextVersion } from '../../simulation/domain/versions/rolling-upgrade.ts';
import { exactlyOne, whereIs } from '../../simulation/domain/text/powershell.ts';
import { inCluster, MODULE } from './in-cluster.ts';
import { inPowerShell as quoted } from './quoting.ts';
import {
  checkDrained,
  checkStillStopped,
  checkVmVersions,
  scriptHostsIn,
  upgradedCondition,
  quotedList,
  preamble,
  ROLE_IN_USE,
  stageLines,
  taskLines,
  type RollingScript,
} from './rolling-tasks.ts';
import { block } from './script-text.ts';
import {
  noScriptForRemoved,
  nameOrId,
  STOP,
  type ScriptContext,
  type ScriptPart,
  type ScriptWriter,
} from './script.ts';

const NO_NEXT_VERSION = { none: 'No upgrade in place leads from this version of Windows Server.' };

const inPowerShell = (lines: readonly string[]): ScriptPart[] => [{ shell: 'powerShell', on: null, lines }];

const upgradeOf = (
  context: ScriptContext,
  cluster: ClusterId | null,
  from: ClusterOs,
  installMinutes: number,
): RollingScript => ({
  context,
  cluster,
  installMinutes,
  upgradeTo: nextVersion(from) ?? null,
  drains: true,
  hasPool: [...context.tables.arrays.values()].some(({ pool }) => pool?.cluster === cluster),
  afterward: 'spread',
});

const levelLine = (cluster: string): string =>
  `Update-ClusterFunctionalLevel -Cluster ${quoted(cluster)} -Force`;

const updateStoragePool: ScriptWriter<'updateStoragePool'> = ({ tables }, { cluster }) => {
  const name = [...tables.arrays.values()].find(({ pool }) => pool?.cluster === cluster)?.name;
  if (name === undefined) return { none: 'This cluster has no storage pool.' };
  const pools = `Get-StoragePool -CimSession ${quoted(nameOrId(tables.clusters, cluster))} ${STOP}`;
  return inPowerShell([
    ...exactlyOne('$Pool', `${pools} | ${whereIs(name, 'FriendlyName')}`, `pool ${name}`),
    `$Pool | Update-StoragePool -Confirm:$false ${STOP}`,
  ]);
};

/** A node that is already upgraded is skipped, so the script can be run again after it has stopped. */
const upgradeCluster: ScriptWriter<'upgradeCluster'> = (context, { cluster: id, installMinutes }) => {
  const { clusters, hosts, groups } = context.tables;
  const cluster = clusters.get(id);
  if (!cluster) return noScriptForRemoved('cluster');
  const it = upgradeOf(context, id, cluster.os, installMinutes);
  if (!it.upgradeTo) return NO_NEXT_VERSION;
  const older = scriptHostsIn(context, id).filter((host) => !isAhead(hosts.get(host)!, cluster));
  if (older.length === 0) return { none: 'All nodes are already upgraded.' };
  const rolesOn = (host: HostId) =>
    [...groups.values()].filter(({ kind, owner }) => kind === 'vm' && owner === hosts.get(host)!.node).length;
  const names = inTurnOrder(older, rolesOn).map((host) => nameOrId(hosts, host));
  return inPowerShell([
    ...preamble(it),
    ...ROLE_IN_USE,
    ...stageLines(it, [openingStage(it)]),
    ...block(`foreach ($Node in ${quotedList(names)})`, [
      `if (${upgradedCondition(it)}) { continue }`,
      ...stageLines(it, turnStages(it, { name: '$Node', restarts: true })),
    ]),
    ...stageLines(it, closingStages(it, [])),
    '# You can still go back. What remains cannot be undone, so run it separately:',
    ...finalActions(it).map((action) =>
      action === 'updateStoragePool'
        ? '# Update-StoragePool, for the pool of this cluster'
        : `# ${levelLine(cluster.name)}`,
    ),
  ]);
};

const upgradeHost: ScriptWriter<'upgradeHost'> = (context, { host: id, installMinutes }) => {
  const host = context.tables.hosts.get(id);
  if (!host) return noScriptForRemoved('host');
  const cluster = host.cluster && context.tables.clusters.get(host.cluster)!;
  const it = upgradeOf(context, host.cluster, hostOs({ ...host, otherOs: false }, cluster), installMinutes);
  if (!it.upgradeTo) return NO_NEXT_VERSION;
  const vms = 'Hyper-V\\Get-VM -ComputerName $Node';
  const checks = [
    `$Node = ${quoted(host.name)}`,
    `if (${vms} | Where-Object State -notin Off, Saved) { throw "A virtual machine is running on $Node." }`,
    ...checkVmVersions(it, vms),
  ];
  if (!cluster) return inPowerShell([...checks, ...taskLines(it, ['runSetup'])]);
  if (cluster.component === null)
    return inPowerShell([MODULE, ...checks, checkStillStopped(cluster.name), ...taskLines(it, ['runSetup'])]);
  const tasks = turnStages(it, { name: host.name, restarts: true }).flatMap((stage) => stage.tasks);
  const setup = tasks.slice(tasks.indexOf('drain') + 1, tasks.indexOf('resume'));
  return inPowerShell([
    ...preamble(it),
    ...checks,
    ...checkDrained(it),
    ...taskLines(
      it,
      setup.filter((task) => !task.endsWith('LocalVms') && task !== 'readLog'),
    ),
  ]);
};

export const UPGRADE_SCRIPTS = {
  upgradeHost,
  upgradeCluster,
  updateFunctionalLevel: (context, { cluster }) =>
    inCluster(context, cluster, {
      exe: ['rem This version has no functional level.'],
      cmdlets: () => [levelLine(nameOrId(context.tables.clusters, cluster))],
    }),
  updateStoragePool,
} satisfies { [N in CommandName]?: ScriptWriter<N> };
