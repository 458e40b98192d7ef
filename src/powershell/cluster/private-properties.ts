/** The private properties of resources, which depend on their type. */
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { ResourceType } from '../../simulation/domain/records/groups.ts';
import { sharePath } from '../../simulation/domain/clusters/witness-share.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated } from '../language/errors.ts';
import type { PsObject } from '../language/object-type.ts';
import type { Value } from '../language/values.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { runClusterAction } from './acting.ts';
import { ACCESS_RESOURCE } from './broker.ts';
import {
  currentRecord,
  invalidClusterArgument,
  itemById,
  groupMachinesOf,
  MODULE,
  NAMESPACE,
  runningCluster,
  type ClusterObject,
} from './items.ts';
import { Cluster } from './parameters.ts';
import { applyGroupChanges } from './types/group.ts';
import { toChoice, type ClusterProperty } from './types/properties.ts';
import { RESOURCE } from './types/resource.ts';
import { roleOf, type Role } from '../../simulation/domain/roles/settings.ts';
import { can, type Capability } from '../../simulation/domain/versions/versions.ts';

type ResourceItem = ClusterObject<'resources'>;
type Private = ClusterProperty<ResourceItem> & { name: string; needs?: Capability };

const vmOf = async (c: Connection, item: ResourceItem) =>
  (await c.table('vms')).get((await currentRecord(c, item)).vm!)!;

const OFFLINE_ACTIONS = ['turnOff', 'save', 'shutDown', 'shutDownForced'] as const;

/** A group's settings apply to all of its virtual machines, so one machine among several is configured individually. */
const setOfflineAction = async (item: ResourceItem, value: Value, c: Connection): Promise<void> => {
  const offlineAction = toChoice(value, OFFLINE_ACTIONS);
  const vm = await vmOf(c, item);
  const others = (await groupMachinesOf(c, (await c.table('groups')).get(vm.group!)!)).filter(
    ({ id }) => id !== vm.id,
  );
  if (vm.offlineAction === offlineAction) return;
  if (others.some((other) => other.offlineAction !== offlineAction))
    return runClusterAction(c, 'configureVm', { vm: vm.id, offlineAction });
  return applyGroupChanges(c, await itemById(c, item.of, 'groups', vm.group!), { offlineAction });
};

/** The default move type, which leaves the choice to the cluster. The cluster live migrates. */
const BY_CLUSTER = 4_294_967_295;
const MOVE_TYPES: Partial<Record<string, Role['moveType']>> = {
  1: 'quick',
  4: 'live',
  [-1]: 'live',
  [BY_CLUSTER]: 'live',
};

const groupOf = async (c: Connection, item: ResourceItem) =>
  (await c.table('groups')).get((await currentRecord(c, item)).group)!;

const DEFAULT_MOVE_TYPE: Private = {
  name: 'DefaultMoveType',
  needs: 'drain',
  get: async (item, c) => (roleOf(await groupOf(c, item)).moveType === 'quick' ? 1 : BY_CLUSTER),
  set: async (item, value, c) => {
    const [moveType, group] = [MOVE_TYPES[toText(value)], await groupOf(c, item)];
    if (moveType === undefined)
      throw new NotSimulated(
        `DefaultMoveType ${toText(value)} is not simulated. Use 1 for quick migration, or 4 for live migration.`,
      );
    if (moveType !== roleOf(group).moveType)
      await applyGroupChanges(c, await itemById(c, item.of, 'groups', group.id), { moveType });
  },
};

const VM_ID: Private = { name: 'VmID', get: async (item, c) => guidOf((await vmOf(c, item)).id) };

const PRIVATE: Partial<Record<ResourceType, Private[]>> = {
  'Virtual Machine': [
    VM_ID,
    {
      name: 'OfflineAction',
      get: async (item, c) => OFFLINE_ACTIONS.indexOf((await vmOf(c, item)).offlineAction),
      set: setOfflineAction,
    },
    { name: 'CheckHeartbeat', get: async (item, c) => Number((await vmOf(c, item)).checkHeartbeat) },
    DEFAULT_MOVE_TYPE,
  ],
  'Virtual Machine Configuration': [VM_ID],
  'File Share Witness': [
    { name: 'SharePath', get: async ({ of }, c) => sharePath((await runningCluster(c, of)).share!.name) },
  ],
  'Network Name': [
    { name: 'Name', get: ({ of }) => of.name },
    { name: 'DnsName', get: ({ of }) => of.name },
  ],
};

/**
 * Returns the matching private properties. Throws NotSimulated if none matches, because the real resource may well have
 * one.
 */
export const privateProperties = async (
  c: Connection,
  item: ResourceItem,
  pattern = '*',
): Promise<Private[]> => {
  const { type } = await currentRecord(c, item);
  const fits = wildcard(pattern);
  const found = (PRIVATE[type] ?? []).filter(
    ({ name, needs }) => fits(name) && (!needs || can(item.of.os, needs)),
  );
  if (found.length > 0) return found;
  const what = pattern === '*' ? 'The private properties' : `The private property ${pattern}`;
  throw new NotSimulated(
    `${what} of the resource type ${type} ${pattern === '*' ? 'are' : 'is'} not simulated.`,
  );
};

export const setPrivate = async (
  c: Connection,
  item: ResourceItem,
  name: string,
  value: Value,
): Promise<void> => {
  if (hasWildcard(name)) throw invalidClusterArgument(`The name ${name} has a wildcard. Name one property.`);
  const [property] = await privateProperties(c, item, name);
  if (!property.set)
    throw new NotSimulated(`Changing the private property ${property.name} is not simulated.`);
  await property.set(item, value, c);
};

const PARAMETER = objectType<{ item: ResourceItem; name: string; value: Value }>({
  name: `${NAMESPACE}.ClusterParameter`,
  module: MODULE,
  properties: {
    ClusterObject: ({ item }) => RESOURCE.of(item),
    Name: ({ name }) => name,
    ParameterType: ({ value }) => (typeof value === 'string' ? 'String' : 'UInt32'),
    Value: ({ value }) => value,
  },
  table: [
    { label: 'Object', get: ({ item }) => item.name },
    'Name',
    'Value',
    { label: 'Type', get: ({ value }) => (typeof value === 'string' ? 'String' : 'UInt32') },
  ],
});

const InputObject = { type: 'object', pipeline: 'value', mandatory: true, help: 'A resource.' } as const;

const resourceIn = (object: PsObject): ResourceItem => {
  if (object.reference?.kind === 'resources') return object.data as ResourceItem;
  throw new NotSimulated(
    `The private properties of ${toText(object)} are not simulated, only those of resources.`,
  );
};

const get = cmdlet({
  name: 'Get-ClusterParameter',
  module: MODULE,
  summary: 'Gets those private properties of a resource that are simulated.',
  example: 'Get-ClusterResource VM-DC01 | Get-ClusterParameter OfflineAction',
  parameters: { Name: { type: 'string', list: true, position: 0 }, InputObject, Cluster },
  outputs: [PARAMETER],
  run: async ({ Name, InputObject: object }, call) => {
    const item = resourceIn(object);
    if (Name === undefined && !((await currentRecord(call.context, item)).type in PRIVATE))
      return call.warning(`No private property of ${item.name} is simulated.`);
    for (const pattern of Name ?? ['*'])
      for (const property of await privateProperties(call.context, item, pattern))
        await call.write(
          PARAMETER.of({ item, name: property.name, value: await property.get(item, call.context) }),
        );
  },
});

const set = cmdlet({
  name: 'Set-ClusterParameter',
  module: MODULE,
  summary:
    'Sets the OfflineAction of a virtual machine: 0 turn off, 1 save, 2 shut down, 3 shut down (forced). Or its DefaultMoveType in a drain: 1 quick migration, 4 live migration.',
  example: 'Get-ClusterResource VM-DC01 | Set-ClusterParameter OfflineAction 2',
  parameters: {
    Name: { type: 'string', position: 0 },
    Value: { type: 'any', position: 1 },
    Multiple: { type: 'hashtable', help: 'Names and values, instead of one of each.' },
    Create: { type: 'switch', help: 'Only a property that is simulated can be set.' },
    InputObject,
    Cluster,
  },
  exclusive: [['Name', 'Multiple']],
  changes: true,
  outputs: [],
  run: async ({ Name, Value: input, Multiple, InputObject: object }, call) => {
    if (object.type === ACCESS_RESOURCE)
      return call.verbose('The address and the DNS name of a Replica Broker are not stored.');
    const item = resourceIn(object);
    if (!Multiple && (Name === undefined || input === undefined))
      throw invalidClusterArgument('Specify -Name and -Value, or -Multiple.');
    if (!(await call.shouldProcess(item.name))) return;
    for (const { key, value } of Multiple?.entries() ?? [{ key: Name, value: input }])
      await setPrivate(call.context, item, toText(key), value);
  },
});

export const PRIVATE_PROPERTY_CMDLETS = [get, set];
