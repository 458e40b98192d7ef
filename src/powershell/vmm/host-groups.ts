/** Host groups, and clusters as VMM sees them. */
import { ROOT_GROUP } from '../../simulation/domain/hosts/host-groups.ts';
import type { HostGroupId } from '../../simulation/domain/ids.ts';
import { PRO_LEVELS } from '../../simulation/domain/terms/vmm-names.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { Value } from '../language/values.ts';
import { runVmmActions, cmdletAction, type CmdletAction, type WaitOptions } from './change.ts';
import {
  A_CLUSTER,
  A_HOST_GROUP,
  CREDENTIAL,
  FIRST,
  JOB,
  NAME,
  SERVER,
  vmmCmdlet,
  type CmdletCall,
} from './define.ts';
import { onHost, THE_HOST } from './hosts.ts';
import {
  folderOf,
  hostGroupOf,
  invalidVmmArgument,
  matchingNames,
  resolveRecord,
  unqualifiedName,
  type ObjectOrName,
} from './inventory.ts';
import { hostsOfCluster, hostsUnder } from './objects/hosts.ts';
import { HostCluster, HostGroup, Vmm } from './objects/types.ts';
import { settingFor, allowedValuesOf } from './values.ts';

const THE_GROUP = { VMHostGroup: { ...A_HOST_GROUP, ...FIRST }, ...JOB } as const;
const THE_CLUSTER = { VMHostCluster: { ...A_CLUSTER, ...FIRST }, ...JOB } as const;
const PARENT = { ParentHostGroup: { ...A_HOST_GROUP, mandatory: true } } as const;

const groupObject = async (c: Connection, id: HostGroupId | null): Promise<Value> =>
  HostGroup.of(await folderOf(c, id));

async function ownGroup(c: Connection, input: ObjectOrName) {
  const id = await hostGroupOf(c, input);
  if (id === null) throw invalidVmmArgument(`${ROOT_GROUP} cannot be renamed or deleted.`);
  return (await c.table('hostGroups')).get(id)!;
}

async function onCluster(
  call: CmdletCall,
  args: WaitOptions & { VMHostCluster: ObjectOrName },
  make: (cluster: ApiRecord<'clusters'>) => CmdletAction[],
) {
  const cluster = await resolveRecord(call.context, 'clusters', 'cluster', args.VMHostCluster);
  const outcome = await runVmmActions(call, args, ...make(cluster));
  return outcome === 'declined' ? undefined : HostCluster.of(call.context.ref('clusters', cluster));
}

const GROUP_CMDLETS = [
  vmmCmdlet({
    name: 'Get-VMHostGroup',
    summary: 'Lists the host groups, beginning with All Hosts.',
    example: 'Get-VMHostGroup | Format-Table Path, Hosts',
    parameters: { Name: { ...NAME, completes: 'hostGroups' }, ...SERVER },
    outputs: [HostGroup],
    async run({ Name }, { context: c }) {
      const all = [{ id: null, name: ROOT_GROUP }, ...(await c.list('hostGroups'))];
      return Promise.all(matchingNames(all, Name).map(({ id }) => groupObject(c, id)));
    },
  }),
  vmmCmdlet({
    name: 'New-VMHostGroup',
    summary: 'Creates a host group.',
    example: 'New-VMHostGroup Berlin',
    parameters: {
      Name: { type: 'string', position: 0, mandatory: true },
      ParentHostGroup: { ...A_HOST_GROUP, pipeline: 'value' },
      ...SERVER,
      ...JOB,
    },
    changes: true,
    outputs: [HostGroup],
    async run(args, call) {
      const c = call.context;
      const parent = await hostGroupOf(c, args.ParentHostGroup ?? ROOT_GROUP);
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(args.Name, 'createHostGroup', { name: args.Name, parent }),
      );
      return outcome === 'declined' ? undefined : groupObject(c, (await c.list('hostGroups')).at(-1)!.id);
    },
  }),
  vmmCmdlet({
    name: 'Set-VMHostGroup',
    summary: 'Renames a host group.',
    example: 'Set-VMHostGroup Berlin -Name Hamburg',
    parameters: { ...THE_GROUP, Name: { type: 'string', mandatory: true } },
    changes: true,
    outputs: [HostGroup],
    async run(args, call) {
      const { id, name } = await ownGroup(call.context, args.VMHostGroup);
      const outcome = await runVmmActions(
        call,
        args,
        cmdletAction(name, 'renameHostGroup', { hostGroup: id, name: args.Name }),
      );
      return outcome === 'declined' ? undefined : groupObject(call.context, id);
    },
  }),
  vmmCmdlet({
    name: 'Remove-VMHostGroup',
    summary: 'Deletes a host group without hosts, and the host groups in it.',
    example: 'Remove-VMHostGroup Berlin',
    parameters: THE_GROUP,
    changes: true,
    outputs: [],
    async run(args, call) {
      const { id, name } = await ownGroup(call.context, args.VMHostGroup);
      await runVmmActions(call, args, cmdletAction(name, 'deleteHostGroup', { hostGroup: id }));
    },
  }),
  vmmCmdlet({
    name: 'Move-VMHost',
    summary: 'Moves a host that is in no cluster to another host group.',
    example: 'Move-VMHost NODE5 -ParentHostGroup Berlin',
    parameters: { ...THE_HOST, ...PARENT },
    changes: true,
    outputs: [Vmm.host],
    async run(args, call) {
      const to = await hostGroupOf(call.context, args.ParentHostGroup);
      return onHost(call, args, ({ id, name }) => [cmdletAction(name, 'moveHost', { host: id, to })]);
    },
  }),
];

const CLUSTER_CMDLETS = [
  vmmCmdlet({
    name: 'Get-VMHostCluster',
    summary: 'Lists the clusters, with their reserve and whether they are over-committed.',
    example: 'Get-VMHostCluster | Format-Table Name, ClusterReserve, ClusterReserveState',
    parameters: {
      Name: { ...NAME, completes: 'clusters' },
      VMHostGroup: { ...A_HOST_GROUP, pipeline: 'value' },
      ...SERVER,
    },
    outputs: [HostCluster],
    async run({ Name, VMHostGroup = ROOT_GROUP }, { context: c }) {
      const [hosts, all] = [await hostsUnder(c, await hostGroupOf(c, VMHostGroup)), await c.list('clusters')];
      const found = matchingNames(all, Name && [...Name, ...Name.map(unqualifiedName)]);
      return found.flatMap((one) =>
        hosts.some(({ cluster }) => cluster === one.id) ? HostCluster.of(c.ref('clusters', one)) : [],
      );
    },
  }),
  vmmCmdlet({
    name: 'Add-VMHostCluster',
    summary:
      'Puts a cluster into a host group. VMM manages every cluster here from the moment it is created.',
    example: 'Add-VMHostCluster CLUSTER1',
    parameters: {
      Name: { type: 'string', position: 0, mandatory: true },
      VMHostGroup: A_HOST_GROUP,
      ...CREDENTIAL,
      ...SERVER,
      ...JOB,
    },
    changes: true,
    outputs: [HostCluster],
    async run(args, call) {
      const c = call.context;
      const [{ hostGroup }] = await hostsOfCluster(
        c,
        await resolveRecord(c, 'clusters', 'cluster', args.Name),
      );
      const to = args.VMHostGroup === undefined ? hostGroup : await hostGroupOf(c, args.VMHostGroup);
      return onCluster(call, { ...args, VMHostCluster: args.Name }, ({ id, name }) =>
        to === hostGroup ? [] : [cmdletAction(name, 'moveCluster', { cluster: id, to })],
      );
    },
  }),
  vmmCmdlet({
    name: 'Set-VMHostCluster',
    summary: 'Changes the reserve of a cluster, or which of its PRO tips are implemented automatically.',
    example: 'Set-VMHostCluster CLUSTER1 -ClusterReserve 2',
    parameters: {
      ...THE_CLUSTER,
      ClusterReserve: { type: 'integer' },
      PROAutomationLevel: { type: 'string', values: allowedValuesOf(PRO_LEVELS) },
    },
    changes: true,
    outputs: [HostCluster],
    run(args, call) {
      const [nodes, automatic] = [args.ClusterReserve, settingFor(PRO_LEVELS, args.PROAutomationLevel)];
      return onCluster(call, args, ({ id: cluster, name }) => [
        ...(nodes === undefined ? [] : [cmdletAction(name, 'configureClusterReserve', { cluster, nodes })]),
        ...(automatic === undefined ? [] : [cmdletAction(name, 'configurePro', { cluster, automatic })]),
      ]);
    },
  }),
  vmmCmdlet({
    name: 'Move-VMHostCluster',
    summary: 'Moves a cluster and its nodes to another host group.',
    example: 'Move-VMHostCluster CLUSTER1 -ParentHostGroup Berlin',
    parameters: { ...THE_CLUSTER, ...PARENT },
    changes: true,
    outputs: [HostCluster],
    async run(args, call) {
      const to = await hostGroupOf(call.context, args.ParentHostGroup);
      return onCluster(call, args, ({ id, name }) => [
        cmdletAction(name, 'moveCluster', { cluster: id, to }),
      ]);
    },
  }),
  vmmCmdlet({
    name: 'Refresh-VMHostCluster',
    summary: 'Refreshes the properties of a cluster.',
    example: 'Get-VMHostCluster | Refresh-VMHostCluster',
    parameters: { VMHostCluster: THE_CLUSTER.VMHostCluster, RunAsynchronously: JOB.RunAsynchronously },
    outputs: [HostCluster],
    run: (args, call) => onCluster(call, args, () => []),
  }),
];

export const HOST_GROUP_CMDLETS = [...GROUP_CMDLETS, ...CLUSTER_CMDLETS];
