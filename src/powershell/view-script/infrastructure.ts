/**
 * Scripts that set up hosts, host groups and clusters. VMM 2008 only manages a cluster that exists, so clusters are
 * configured with the tools of Windows.
 */
import { clusterResiliencyProperties } from './resiliency.ts';
import type { CommandName } from '../../console/api-hooks/run-action.tsx';
import type { ScriptArgs } from '../../api/client/script-action.ts';
import { HEARTBEAT_FIELDS, HEARTBEAT_SETTINGS } from '../../simulation/domain/clusters/cluster-networks.ts';
import { DEFAULT_OS } from '../../simulation/domain/versions/cluster-os.ts';
import { witnessKind } from '../../simulation/domain/clusters/quorum.ts';
import type { Cluster, QuorumModel } from '../../simulation/domain/records/failover-cluster.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { CREDENTIAL, groupLines, HOST_SETUP_SCRIPTS } from './host-setup.ts';
import { inCluster, MODULE } from './in-cluster.ts';
import { inVmm } from './machines.ts';
import { changeQuorum } from './quorum.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import {
  nameOrId,
  scriptPartsOf,
  scriptUnless,
  type ScriptContext,
  type ScriptPart,
  type ScriptWriter,
} from './script.ts';
import { BARE_SCRIPTS } from './bare.ts';

const configureHeartbeat: ScriptWriter<'configureHeartbeat'> = (context, args) => {
  const changes = HEARTBEAT_FIELDS.flatMap((field) =>
    args[field] === undefined ? [] : [{ property: HEARTBEAT_SETTINGS[field].property, value: args[field] }],
  );
  changes.push(...clusterResiliencyProperties(args));
  const cluster = quoted(nameOrId(context.tables.clusters, args.cluster));
  return inCluster(context, args.cluster, {
    exe: changes.map(({ property, value }) => `/prop ${property}=${value}`),
    cmdlets: () =>
      changes.map(({ property, value }) => `(Get-Cluster -Name ${cluster}).${property} = ${value}`),
  });
};

const changeNetworkRole: ScriptWriter<'changeNetworkRole'> = (context, { network, role }) => {
  const name = nameOrId(context.tables.networks, network);
  const clusters = [...context.tables.clusters.values()].filter(({ networks }) => networks.includes(network));
  if (clusters.length === 0)
    return { none: `No cluster has a node on ${name}, and only a cluster stores the role of a network.` };
  return clusters.flatMap(({ id }) =>
    inCluster(context, id, {
      exe: [`network ${atPrompt(name)} /prop Role=${role}`],
      cmdlets: (at) => [`(Get-ClusterNetwork -Name ${quoted(name)} ${at}).Role = ${role}`],
    }),
  );
};

type NewCluster = ScriptArgs<'createCluster'>;

/** Returns the script that sets the quorum after the cluster was created without a witness. */
const quorumParts = (context: ScriptContext, args: NewCluster, model: QuorumModel, os: Cluster['os']) => {
  // A stand-in for the new cluster. `changeQuorum` needs only these fields.
  const cluster: Pick<Cluster, 'id' | 'name' | 'os' | 'coreGroup' | 'nodes'> = {
    id: 'cluster:0',
    name: args.name,
    os,
    coreGroup: 'group:0',
    nodes: [],
  };
  const clusters = new Map([[cluster.id, cluster as Cluster]]);
  return changeQuorum(
    { ...context, tables: { ...context.tables, clusters } },
    { cluster: cluster.id, model, lun: args.lun, share: args.share },
  );
};

const creation = (name: string, nodes: readonly string[], os: Cluster['os']): ScriptPart => {
  if (!can(os, 'clusterCmdlets'))
    return {
      shell: 'prompt',
      on: null,
      lines: [
        'rem Run the Validate a Configuration Wizard first: Windows Server 2008 has no command for it.',
        `cluster /cluster:${atPrompt(name)} /create /nodes:${atPrompt(nodes.join(' '))}`,
      ],
    };
  const list = `-Node ${nodes.map(quoted).join(', ')}`;
  const create = `New-Cluster -Name ${quoted(name)} ${list} -NoStorage`;
  return { shell: 'failoverClusters', on: null, lines: [MODULE, `Test-Cluster ${list}`, create] };
};

/** New-Cluster would choose its disks automatically, so the witness is set afterward. */
const createCluster: ScriptWriter<'createCluster'> = (context, args) => {
  const { hosts } = context.tables;
  const names = args.nodes.map((host) => nameOrId(hosts, host));
  const os = args.nodes.map((host) => hosts.get(host)?.os).find(Boolean) ?? DEFAULT_OS;
  const hasCmdlets = can(os, 'clusterCmdlets');
  const suitsDisk = names.length % 2 === 0 || can(os, 'dynamicQuorum');
  const model =
    args.model ?? (args.share === null ? (args.lun !== null || suitsDisk ? 'NDM' : 'NM') : 'NFSM');
  const lacksDisk = witnessKind(model) === 'disk' && args.lun === null;
  const quorum = model === 'NM' || lacksDisk ? [] : quorumParts(context, args, model, os);
  const manage = `Add-VMHostCluster -VMMServer $VMMServer -Name ${quoted(args.name)} -VMHostGroup $HostGroup -Credential $Credential`;
  const group = groupLines(context, hosts.get(args.nodes[0])?.hostGroup ?? null);
  const reasons = [
    'none' in quorum && quorum.none,
    lacksDisk && 'No command creates the witness disk. For a script, choose a LUN that exists.',
    names.length === 1 &&
      model !== 'NM' &&
      !can(os, 'dynamicQuorum') &&
      'A single node loses quorum until its new witness is online. For a script, choose Node Majority.',
    !hasCmdlets &&
      names.some((name) => name.includes(' ')) &&
      'A node with a space in its name cannot be named to cluster.exe.',
  ].filter((reason) => typeof reason === 'string');
  const parts = [
    creation(args.name, names, os),
    ...scriptPartsOf(quorum),
    ...inVmm(context, CREDENTIAL, group, manage),
  ];
  return scriptUnless(reasons, parts);
};

export const INFRASTRUCTURE_SCRIPTS = {
  ...HOST_SETUP_SCRIPTS,
  ...BARE_SCRIPTS,
  createCluster,
  configureHeartbeat,
  changeNetworkRole,
} satisfies { [N in CommandName]?: ScriptWriter<N> };
