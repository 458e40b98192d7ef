/**
 * The cmdlets that build a Hyper-V Replica Broker: a named role, its resource, and their dependency. The simulation has
 * no other role of this kind, so the role is a draft until it gets that resource. Its network name and IP address are
 * not simulated resources, and stay drafts.
 */
import { nameKey } from '../../simulation/domain/names.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { drafts } from '../connection/drafts.ts';
import { NotSimulated } from '../language/errors.ts';
import { checkStaticAddresses, StaticAddress } from '../setup/addresses.ts';
import { runClusterAction } from './acting.ts';
import { MODULE, clusterObjectNotFound, NAMESPACE, type ClusterCall } from './items.ts';
import { Cluster, IgnoreNetwork, piped } from './parameters.ts';
import { clusterIn, namedItems, clustersIn, type ClusterScope } from './scope.ts';

const BROKER = 'Virtual Machine Replication Broker';
const COME_ONLINE_MS = 60_000;

/** Draft roles, keyed by cluster and name. */
const serverRoles = drafts<string>();
const keyOf = (cluster: { id: string }, name: string): string => `${cluster.id} ${nameKey(name)}`;

const ACCESS_TYPES = ['Network Name', 'IP Address'];
type AccessResource = { name: string; type: string; group: string };
/** Draft network names and IP addresses, keyed by cluster and name. */
const accessResources = drafts<AccessResource>();

export const ACCESS_RESOURCE = objectType<AccessResource>({
  name: `${NAMESPACE}.ClusterResource`,
  module: MODULE,
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    OwnerGroup: ({ group }) => group,
    ResourceType: ({ type }) => type,
  },
  table: ['Name', 'OwnerGroup', 'ResourceType'],
});

/** Finds a network name or IP address that this session has added to a broker's role. */
export async function accessResource(
  call: ClusterCall,
  scope: ClusterScope,
  name: string,
): Promise<AccessResource | undefined> {
  const added = accessResources(call.context);
  if (added.size === 0) return undefined;
  return (await clustersIn(call, scope)).map((cluster) => added.get(keyOf(cluster, name))).find(Boolean);
}

const isBroker = async (c: Connection, cluster: { id: string }, name: string): Promise<boolean> =>
  namedItems(
    (await c.list('groups')).filter((it) => it.cluster === cluster.id && it.kind === 'broker'),
    name,
  ) !== undefined;

async function beginRole(args: ClusterScope & { Name: string }, call: ClusterCall): Promise<void> {
  const key = keyOf(await clusterIn(call, args), args.Name);
  if (await call.shouldProcess(args.Name)) serverRoles(call.context).set(key, args.Name);
}

const IN_CLUSTER = { Cluster, InputObject: piped() };
const text = (position: number) => ({ type: 'string', position, mandatory: true }) as const;

const addRole = cmdlet({
  name: 'Add-ClusterServerRole',
  module: MODULE,
  summary:
    'Begins the role of a Hyper-V Replica Broker. It exists once Add-ClusterResource has added the broker.',
  example: 'Add-ClusterServerRole -Name BROKER1',
  parameters: {
    Name: text(0),
    StaticAddress,
    IgnoreNetwork,
    ...IN_CLUSTER,
  },
  changes: true,
  async run(args, call) {
    const { id } = await clusterIn(call, args);
    const hosts = (await call.context.list('hosts')).filter(({ cluster }) => cluster === id);
    await checkStaticAddresses(call, args.StaticAddress, hosts);
    await beginRole(args, call);
  },
});

const addGroup = cmdlet({
  name: 'Add-ClusterGroup',
  module: MODULE,
  summary: addRole.summary,
  example: 'Add-ClusterGroup -Name BROKER1 -GroupType VMReplicaBroker',
  parameters: { Name: text(0), GroupType: { type: 'string', position: 1 }, ...IN_CLUSTER },
  changes: true,
  run(args, call) {
    if (!['vmreplicabroker', '115'].includes(args.GroupType?.toLowerCase() ?? ''))
      throw new NotSimulated('Add-ClusterGroup is simulated only with -GroupType VMReplicaBroker.');
    return beginRole(args, call);
  },
});

const addResource = cmdlet({
  name: 'Add-ClusterResource',
  module: MODULE,
  summary:
    'Adds a Hyper-V Replica Broker to a new role, and unlike in Windows, starts it. Also takes its network name and IP address.',
  example: `Add-ClusterResource -Name '${BROKER} BROKER1' -Group BROKER1 -ResourceType '${BROKER}'`,
  parameters: {
    Name: {
      ...text(0),
      help: 'The broker is always named after its type and its role.',
    },
    Group: text(1),
    ResourceType: { ...text(2), aliases: ['Type', 'ResType'] },
    ...IN_CLUSTER,
  },
  changes: true,
  async run(args, call) {
    const c = call.context;
    const cluster = await clusterIn(call, args);
    const name = serverRoles(c).get(keyOf(cluster, args.Group));
    const type = ACCESS_TYPES.find((it) => nameKey(it) === nameKey(args.ResourceType));
    if (type && (name !== undefined || (await isBroker(c, cluster, args.Group)))) {
      if (await call.shouldProcess(args.Name))
        accessResources(c).set(keyOf(cluster, args.Name), { name: args.Name, type, group: args.Group });
      return;
    }
    if (nameKey(args.ResourceType) !== nameKey(BROKER))
      throw new NotSimulated(
        `Add-ClusterResource is simulated only for the type '${BROKER}', and for the network name and IP address of its role.`,
      );
    if (name === undefined)
      throw clusterObjectNotFound(
        `There is no empty role named '${args.Group}'. Create it with Add-ClusterServerRole.`,
        args.Group,
      );
    if (!(await call.shouldProcess(name))) return;
    await runClusterAction(c, 'addReplicaBroker', { cluster: cluster.id, name });
    serverRoles(c).delete(keyOf(cluster, name));
    const hasSettled = async () => namedItems(await c.list('groups'), name)?.work.kind !== 'comingOnline';
    await c.until(name, hasSettled, COME_ONLINE_MS);
    await call.warning(
      `${name} was started at once. In Windows, the broker stays offline until Start-ClusterGroup.`,
    );
  },
});

const addDependency = cmdlet({
  name: 'Add-ClusterResourceDependency',
  module: MODULE,
  summary: 'Lets a Hyper-V Replica Broker depend on the name of its role, which here it always does.',
  example: `Add-ClusterResourceDependency '${BROKER} BROKER1' BROKER1`,
  parameters: { Resource: text(0), Provider: text(1), ...IN_CLUSTER },
  changes: true,
  async run(args, call) {
    if (await accessResource(call, args, args.Provider)) return;
    if (!(await isBroker(call.context, await clusterIn(call, args), args.Provider)))
      throw new NotSimulated(
        'Only the dependency of a Hyper-V Replica Broker on the name of its role is simulated.',
      );
  },
});

export const BROKER_CMDLETS = [addRole, addGroup, addResource, addDependency];
