/**
 * The script of a rolling update. Cluster-Aware Updating goes through the stages itself. For 2008 and 2008 R2, the script
 * is written from the job's stages, with the moves of its forecast.
 */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import { closingStages, openingStage, turnStages } from '../../simulation/domain/hosts/rolling-stages.ts';
import type { UpdateMove } from '../../simulation/domain/hosts/updates.ts';
import type { ClusterId, HostId } from '../../simulation/domain/ids.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { GROUP_SCRIPTS } from './groups.ts';
import { inCluster } from './in-cluster.ts';
import { inVmm, vmLines } from './machines.ts';
import { leaving } from './nodes.ts';
import { OTHER_SCRIPTS } from './others.ts';
import { inPowerShell as quoted } from './quoting.ts';
import { needsOtherController, preamble, responds, stageLines, type RollingScript } from './rolling-tasks.ts';
import { asPowerShell, isPreamble } from './script-text.ts';
import {
  nameOrId,
  scriptPartsOf,
  scriptUnless,
  type ScriptContext,
  type ScriptPart,
  type ScriptWriter,
} from './script.ts';

/** The script begins with the module and the VMM server, so its moves do not repeat them. */
const linesOf = (parts: readonly ScriptPart[]): string[] =>
  parts.flatMap((part) => asPowerShell(part)).filter((it) => !isPreamble(it));

/** A member of a guest cluster is saved only while the others can do without it. */
const guestLines = (context: ScriptContext, { vm, how, applicationTo: to }: UpdateMove): string[] => {
  const guestCluster = context.tables.vms.get(vm)?.guestCluster;
  if (!guestCluster || how === 'live') return [];
  const name = nameOrId(context.tables.guestClusters, guestCluster);
  const settled = `Read-Host ${quoted(`Wait until all nodes of ${name} are Up and its application is online, then press Enter`)}`;
  if (!to) return [settled];
  return [
    settled,
    ...linesOf(scriptPartsOf(OTHER_SCRIPTS.failOverApplication(context, { guestCluster, to }))),
    settled,
  ];
};

/** A domain controller is never saved: it shuts down for its move, and must respond before the next one. */
const moveLines = (context: ScriptContext, cluster: ClusterId, move: UpdateMove): string[] => {
  const group = context.tables.vms.get(move.vm)?.group;
  if (!group) return [];
  const vms = [...context.tables.vms.values()].filter((vm) => vm.group === group);
  const controllers = vms.filter(({ app }) => move.how === 'group' && app === 'domain-controller');
  const moving =
    controllers.length > 0
      ? GROUP_SCRIPTS.moveGroup(context, { group, to: move.to })
      : leaving(context, cluster, { vms, to: move.to, isLive: move.how === 'live' });
  return [
    ...guestLines(context, move),
    ...controllers.flatMap(({ id, name }) => [
      ...needsOtherController(context, name),
      ...vmLines(context, id),
      'Shutdown-VM -VM $VM | Out-Null',
    ]),
    ...linesOf(scriptPartsOf(moving)),
    ...controllers.flatMap(({ id, name }) => [
      ...vmLines(context, id),
      'Start-VM -VM $VM | Out-Null',
      `Wait-Until { ${responds(quoted(name))} } ${quoted(`${name} did not start.`)}`,
    ]),
  ];
};

const BY_HAND =
  'Before Windows Server 2012, no command installs updates. The script waits while you install them on each node.';

const updateCluster: ScriptWriter<'updateCluster'> = (context, { cluster, updates, afterward }) => {
  if (can(context.tables.clusters.get(cluster)?.os, 'clusterAwareUpdating')) {
    const name = quoted(nameOrId(context.tables.clusters, cluster));
    const failback = afterward === 'stay' ? 'NoFailback' : 'Immediate';
    const which = updates === 'all' ? " -CauPluginArguments @{ IncludeRecommendedUpdates = 'True' }" : '';
    const line = `Invoke-CauRun -ClusterName ${name}${which} -FailbackMode ${failback} -Force`;
    return inCluster(context, cluster, { exe: [], cmdlets: () => [line] });
  }
  if (!context.update)
    return { none: 'The script needs the forecast, which says where each virtual machine moves.' };
  const { nodes, moves } = context.update;
  if (nodes.length === 0)
    return { none: `${nameOrId(context.tables.clusters, cluster)} cannot be updated now.` };
  const it: RollingScript = { context, cluster, upgradeTo: null, drains: false, hasPool: false, afterward };
  const moving = (host: HostId | null): RollingScript => ({
    ...it,
    moves: moves.flatMap((move) => (move.during === host ? moveLines(context, cluster, move) : [])),
  });
  const turns = nodes.map(({ host, restarts }) => ({ host, name: '$Node', restarts }));
  const lines = [
    ...preamble(it),
    ...stageLines(it, [openingStage(it)]),
    ...turns.flatMap((turn) => [
      `$Node = ${quoted(nameOrId(context.tables.hosts, turn.host))}`,
      ...stageLines(moving(turn.host), turnStages(it, turn)),
    ]),
    ...stageLines(moving(null), closingStages(it, turns)),
  ];
  return scriptUnless([BY_HAND], inVmm(context, ...lines));
};

export const UPDATE_SCRIPTS = { updateCluster } satisfies { [N in CommandName]?: ScriptWriter<N> };
