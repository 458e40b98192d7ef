/** Scripts for nodes and hosts. Sources: TechNet, "Cluster" and "Cluster node"; module FailoverClusters of 2008 R2. */
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ClusterId, GroupId, HostId } from '../../simulation/domain/ids.ts';
import type { PowerPlan } from '../../simulation/domain/hosts/power.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';
import { can, newestVersionOf } from '../../simulation/domain/versions/versions.ts';
import { inCluster, MODULE } from './in-cluster.ts';
import { MACHINE_SCRIPTS } from './machines.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { configureRoles } from './roles.ts';
import {
  clusterOfHost,
  nameOrId,
  scriptPartsOf,
  type ScriptContext,
  type NoScript,
  type ScriptPart,
  type WriteScript,
  type ScriptWriter,
} from './script.ts';

type OnHost = WriteScript<{ host: HostId }>;

const noNode = ({ tables }: ScriptContext, host: HostId): NoScript => ({
  none: `${nameOrId(tables.hosts, host)} is not a node of a cluster.`,
});

const onNode =
  (option: string, cmdlet: string): OnHost =>
  (context, { host }) => {
    const cluster = clusterOfHost(context, host);
    if (cluster === null) return noNode(context, host);
    const name = nameOrId(context.tables.hosts, host);
    return inCluster(context, cluster, {
      exe: [`node ${atPrompt(name)} ${option}`],
      cmdlets: (at) => [`${cmdlet} -Name ${quoted(name)} ${at}`],
    });
  };

/**
 * A cluster that is down accepts no remote commands, so the service is started on the node itself. Server Core has no
 * PowerShell in 2008, and in 2008 R2 only if it was added.
 */
const start =
  (isForced: boolean): OnHost =>
  (context, { host }): readonly ScriptPart[] | NoScript => {
    const cluster = clusterOfHost(context, host);
    if (cluster === null) return noNode(context, host);
    const { os, component } = context.tables.clusters.get(cluster)!;
    const node = context.tables.hosts.get(host)?.node;
    if (!isForced && node && context.tables.nodes.get(node)?.quarantine)
      return onNode('/start', 'Start-ClusterNode -ClearQuarantine')(context, { host });
    if (!isForced && component !== null) return onNode('/start', 'Start-ClusterNode')(context, { host });
    const name = nameOrId(context.tables.hosts, host);
    return can(os, 'clusterCmdlets') && context.tables.hosts.get(host)?.install === 'Full'
      ? [
          {
            shell: 'failoverClusters',
            on: name,
            lines: [MODULE, `Start-ClusterNode -Name ${quoted(name)}${isForced ? ' -FixQuorum' : ''}`],
          },
        ]
      : [{ shell: 'prompt', on: name, lines: [`net start clussvc${isForced ? ' /fq' : ''}`] }];
  };

/** Like the console, `net` also stops a service that the cluster needs for quorum. */
const stop: OnHost = (context, { host }) => {
  const cluster = clusterOfHost(context, host);
  if (cluster === null || !can(context.tables.clusters.get(cluster)!.os, 'clusterCmdlets'))
    return onNode('/stop', 'Stop-ClusterNode')(context, { host });
  const lines = [
    'rem Stop-ClusterNode does the same, but refuses a stop that would cost quorum.',
    'net stop clussvc',
  ];
  return [{ shell: 'prompt', on: nameOrId(context.tables.hosts, host), lines }];
};

type GroupMove = { vms: Vm[]; to: HostId | null; isLive: boolean };

/**
 * Returns the script that moves one group off a node. The cluster moves a group by the offline action of its virtual
 * machines. An evacuation always keeps their memory, so VMM migrates those that the cluster would not save and restore.
 */
export const leaving = (
  context: ScriptContext,
  cluster: ClusterId,
  { vms, to, isLive }: GroupMove,
): readonly ScriptPart[] => {
  const { tables } = context;
  const isRunning = vms.every(({ phase }) => phase.kind === 'running');
  if (to !== null && !isLive && !(isRunning && vms.every(({ offlineAction }) => offlineAction === 'save')))
    return scriptPartsOf(MACHINE_SCRIPTS.quickMigrate(context, { vm: vms[0].id, to })).map((part) => ({
      ...part,
      lines: part.lines.map((line) => line.replace(/ -RunAsynchronously$/, '')),
    }));
  const [group, node] = [nameOrId(tables.groups, vms[0].group!), to && nameOrId(tables.hosts, to)];
  const cmdlet = isLive ? 'Move-ClusterVirtualMachineRole' : 'Move-ClusterGroup';
  return inCluster(context, cluster, {
    exe: [`group ${atPrompt(group)} /moveto${node === null ? '' : `:${atPrompt(node)}`} /wait:3600`],
    cmdlets: (at) => [
      `${cmdlet} -Name ${quoted(group)}${node === null ? '' : ` -Node ${quoted(node)}`} ${at}`,
    ],
  });
};

/**
 * Pauses the node, then moves each group to the target that the simulation has chosen. Virtual machines that share a
 * LUN are one group.
 */
const evacuate: OnHost = (context, { host }) => {
  const cluster = clusterOfHost(context, host);
  if (cluster === null) return noNode(context, host);
  if (can(context.tables.clusters.get(cluster)?.os, 'drain'))
    return onNode('/pause', 'Suspend-ClusterNode -Drain -Wait')(context, { host });
  const moves = new Map<GroupId, GroupMove>();
  for (const { vm: id, to, stays, isLive } of context.destinations ?? []) {
    const vm = context.tables.vms.get(id);
    if (!vm?.group || stays) continue;
    if (!moves.has(vm.group)) moves.set(vm.group, { vms: [], to, isLive });
    moves.get(vm.group)!.vms.push(vm);
  }
  return [
    ...scriptPartsOf(onNode('/pause', 'Suspend-ClusterNode')(context, { host })),
    ...[...moves.values()].flatMap((move) => leaving(context, cluster, move)),
  ];
};

/** Aliases from `powercfg -aliases`. SCHEME_MIN means minimum power saving, which is High performance. */
const SCHEMES: Record<PowerPlan, string> = { balanced: 'SCHEME_BALANCED', highPerformance: 'SCHEME_MIN' };

const shutdown =
  (how: '/s' | '/r'): ScriptWriter<'shutDownHost' | 'restartHost'> =>
  ({ tables }, { host }) => [
    {
      shell: 'prompt',
      on: null,
      lines: [`shutdown ${how} /t 0 /m ${atPrompt(`\\\\${nameOrId(tables.hosts, host)}`)}`],
    },
  ];

export const NODE_SCRIPTS = {
  pauseNode: onNode('/pause', 'Suspend-ClusterNode'),
  resumeNode: (context, { host, failback }) =>
    onNode('/resume', `Resume-ClusterNode${failback ? ' -Failback Immediate' : ''}`)(context, { host }),
  configureRoles,
  stopClusterService: stop,
  startClusterService: start(false),
  forceQuorum: start(true),
  evictNode: onNode('/evict', 'Remove-ClusterNode -Force'),
  clearNode: ({ tables }, { host }) => {
    const name = nameOrId(tables.hosts, host);
    return can(newestVersionOf(tables.clusters.values()), 'clearsEvictedNode')
      ? [
          {
            shell: 'failoverClusters',
            on: name,
            lines: [MODULE, `Clear-ClusterNode -Name ${quoted(name)} -Force`],
          },
        ]
      : { none: 'Before Windows Server 2012 R2, Failover Lab clears a host when it is added to a cluster.' };
  },
  evacuateNode: evacuate,
  addNode: (context, { cluster, host, noStorage }) => {
    const name = nameOrId(context.tables.hosts, host);
    return inCluster(context, cluster, {
      exe: [`/addnodes:${atPrompt(name)}`],
      cmdlets: (at) => [`Add-ClusterNode -Name ${quoted(name)}${noStorage ? ' -NoStorage' : ''} ${at}`],
    });
  },
  shutDownHost: shutdown('/s'),
  restartHost: shutdown('/r'),
  changePowerPlan: ({ tables }, { host, plan }) => [
    { shell: 'prompt', on: nameOrId(tables.hosts, host), lines: [`powercfg -setactive ${SCHEMES[plan]}`] },
  ],
} satisfies { [N in CommandName]?: ScriptWriter<N> };
