/**
 * The cmdlets that build a Hyper-V Replica Broker: a role with a name, its resource, and their dependency. The simulation
 * has no other role of this kind, so the role is a draft until it gets that resource.
 */
import { nameKey } from '../../domain/names.ts';
import { cmdlet } from '../connection/definitions.ts';
import { drafts } from '../connection/drafts.ts';
import { NotSimulated } from '../language/errors.ts';
import { change } from './acting.ts';
import { MODULE, notFound } from './items.ts';
import { Cluster, piped } from './parameters.ts';
import { clusterIn, named } from './scope.ts';

const BROKER = 'Virtual Machine Replication Broker';
const COME_ONLINE_MS = 60_000;

/** By cluster and name. */
const serverRoles = drafts<string>();
const keyOf = (cluster: { id: string }, name: string): string => `${cluster.id} ${nameKey(name)}`;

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
    StaticAddress: { type: 'string', list: true, help: 'Not stored. Without it, Windows asks DHCP.' },
    ...IN_CLUSTER,
  },
  notSimulated: ['Storage', 'IgnoreNetwork', 'Wait'],
  changes: true,
  async run(args, call) {
    const key = keyOf(await clusterIn(call, args), args.Name);
    if (await call.shouldProcess(args.Name)) serverRoles(call.context).set(key, args.Name);
  },
});

const addResource = cmdlet({
  name: 'Add-ClusterResource',
  module: MODULE,
  summary:
    'Adds a Hyper-V Replica Broker to a role of Add-ClusterServerRole, and unlike in Windows, starts it.',
  example: `Add-ClusterResource -Name '${BROKER} BROKER1' -Group BROKER1 -ResourceType '${BROKER}'`,
  parameters: {
    Name: {
      ...text(0),
      help: 'The resource is always named after its type and its role.',
    },
    Group: text(1),
    ResourceType: { ...text(2), aliases: ['Type', 'ResType'] },
    ...IN_CLUSTER,
  },
  notSimulated: ['SeparateMonitor'],
  changes: true,
  async run(args, call) {
    const c = call.context;
    if (nameKey(args.ResourceType) !== nameKey(BROKER))
      throw new NotSimulated(`Add-ClusterResource is simulated only for the type '${BROKER}'.`);
    const cluster = await clusterIn(call, args);
    const name = serverRoles(c).get(keyOf(cluster, args.Group));
    if (name === undefined)
      throw notFound(
        `There is no empty role named '${args.Group}'. Create it with Add-ClusterServerRole.`,
        args.Group,
      );
    if (!(await call.shouldProcess(name))) return;
    await change(c, 'addReplicaBroker', { cluster: cluster.id, name });
    serverRoles(c).delete(keyOf(cluster, name));
    const hasSettled = async () => named(await c.list('groups'), name)?.work.kind !== 'comingOnline';
    await c.until(name, hasSettled, COME_ONLINE_MS);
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
    const { id } = await clusterIn(call, args);
    const brokers = (await call.context.list('groups')).filter(
      (it) => it.cluster === id && it.kind === 'broker',
    );
    if (!named(brokers, args.Provider))
      throw new NotSimulated(
        'Only the dependency of a Hyper-V Replica Broker on the name of its role is simulated.',
      );
  },
});

export const BROKER_CMDLETS = [addRole, addResource, addDependency];
