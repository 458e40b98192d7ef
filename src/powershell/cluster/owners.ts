/** The preferred owners of groups, and the possible owners of resources. */
import type { HostId, NodeId } from '../../simulation/domain/ids.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { toText } from '../language/convert.ts';
import { runClusterAction, changeEach } from './acting.ts';
import {
  currentRecord,
  currentGroup,
  MODULE,
  NAMESPACE,
  runningCluster,
  type ClusterCall,
  type ClusterObject,
} from './items.ts';
import { Cluster, piped } from './parameters.ts';
import type { ClusterScope } from './scope.ts';
import { hostOfNodeName, targets } from './select.ts';
import { GROUPS, RESOURCES_AND_VOLUMES } from './sources.ts';
import { applyGroupChanges, GROUP } from './types/group.ts';
import { nodeObject } from './types/node.ts';
import { RESOURCE } from './types/resource.ts';

type Owned = ClusterObject<'groups'> | ClusterObject<'resources'>;

export const ownerNodesOf = async (c: Connection, item: Owned): Promise<NodeId[]> =>
  item.kind === 'groups'
    ? (await currentGroup(c, item)).preferredOwners
    : ((await currentRecord(c, item)).possibleOwners ?? (await runningCluster(c, item.of)).nodes);

/** Sets a group's preferred owners or a resource's possible owners. An empty name means no owner. */
export const setOwners = async (c: Connection, item: Owned, names: readonly string[]): Promise<void> => {
  const hosts: HostId[] = [];
  for (const name of names.filter(Boolean)) hosts.push(await hostOfNodeName(c, item.of, name));
  if (item.kind === 'groups') return applyGroupChanges(c, item, { preferredOwners: hosts });
  // Stores null for all nodes, so that a node that joins later can own the resource too, as in Windows.
  const isEveryNode = new Set(hosts).size === (await runningCluster(c, item.of)).nodes.length;
  const { id: resource } = await currentRecord(c, item);
  return runClusterAction(c, 'configureResource', { resource, possibleOwners: isEveryNode ? null : hosts });
};

const OWNER_LIST = objectType<Owned>({
  name: `${NAMESPACE}.ClusterOwnerNodeList`,
  module: MODULE,
  properties: {
    ClusterObject: (item) => (item.kind === 'groups' ? GROUP.of(item) : RESOURCE.of(item)),
    OwnerNodes: async (item, c) =>
      Promise.all((await ownerNodesOf(c, item)).map((id) => nodeObject(c, item.of, id))),
  },
  table: ['ClusterObject', 'OwnerNodes'],
});

const ON_OWNED = {
  Group: { type: 'string', completes: 'groups', help: 'The group, for its preferred owners.' },
  Resource: { type: 'string', completes: 'resources', help: 'The resource, for its possible owners.' },
  Cluster,
  InputObject: piped('groups', 'resources', 'vms'),
} as const;

type Named = ClusterScope & { Group: string | undefined; Resource: string | undefined };

const owned = (call: ClusterCall, args: Named): Promise<Owned[]> =>
  args.Resource !== undefined || args.InputObject?.reference?.kind === 'resources'
    ? targets(call, RESOURCES_AND_VOLUMES, { ...args, Name: args.Resource })
    : targets(call, GROUPS, { ...args, Name: args.Group });

const get = cmdlet({
  name: 'Get-ClusterOwnerNode',
  module: MODULE,
  summary: 'Gets the preferred owners of a group, or the possible owners of a resource.',
  example: 'Get-ClusterGroup | Get-ClusterOwnerNode',
  parameters: ON_OWNED,
  exclusive: [['Group', 'Resource']],
  outputs: [OWNER_LIST],
  run: async (args, call) => (await owned(call, args)).map((item) => OWNER_LIST.of(item)),
});

const set = cmdlet({
  name: 'Set-ClusterOwnerNode',
  module: MODULE,
  summary: 'Sets the preferred owners of a group, or the possible owners of a resource.',
  example: 'Set-ClusterOwnerNode -Group VM-SQL01 -Owners HVNODE02, HVNODE03',
  parameters: {
    ...ON_OWNED,
    Owners: {
      type: 'any',
      list: true,
      position: 0,
      mandatory: true,
      completes: 'nodes',
      help: "The nodes in order; '' for none.",
    },
  },
  exclusive: [['Group', 'Resource']],
  changes: true,
  outputs: [],
  run: async (args, call) =>
    changeEach(call, await owned(call, args), (item) =>
      setOwners(call.context, item, args.Owners.map(toText)),
    ),
});

export const OWNER_CMDLETS = [get, set];
