/** The cmdlets that list resources, and bring them Online or take them Offline. */
import type { JobId, ResourceId } from '../../simulation/domain/ids.ts';
import type { Connection } from '../connection/connection.ts';
import { cmdlet } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { NotSimulated } from '../language/errors.ts';
import { changeEach, finish, start } from './acting.ts';
import { ACCESS_RESOURCE, accessResource } from './broker.ts';
import {
  currentRecord,
  MODULE,
  groupResourcesOf,
  runningCluster,
  type ClusterCall,
  type ClusterObject,
} from './items.ts';
import { Cluster, name, namesParameter, piped, VMId, Wait } from './parameters.ts';
import { selectItems, targets, type ItemSelection } from './select.ts';
import { RESOURCES, RESOURCES_AND_VOLUMES } from './sources.ts';
import { RESOURCE } from './types/resource.ts';

type Resource = ApiRecord<'resources'>;

const OFFLINE_ACTIONS = {
  save: 'saveVm',
  shutDown: 'shutDownVm',
  shutDownForced: 'shutDownVm',
  turnOff: 'turnOffVm',
} as const;

const dependsOn = (all: readonly Resource[], one: Resource, other: ResourceId): boolean =>
  one.id === other || all.some((next) => one.dependsOn.includes(next.id) && dependsOn(all, next, other));

/**
 * Switches a resource through its group, because the simulation has actions only for virtual machines, the witness and
 * whole groups. Throws unless that changes only what Windows would: the resource's dependencies (Online) or its
 * dependents (Offline).
 */
const switchGroup = async (c: Connection, resource: Resource, isOnline: boolean): Promise<JobId | null> => {
  const group = (await c.table('groups')).get(resource.group)!;
  const all = await groupResourcesOf(c, group);
  const { witness } = (await c.table('clusters')).get(group.cluster)!;
  const isAffected = (other: Resource) =>
    isOnline ? dependsOn(all, resource, other.id) : dependsOn(all, other, resource.id);
  const stays = (other: Resource) =>
    other.id === witness || other.state === (isOnline ? 'Online' : 'Offline');
  if (resource.id !== witness && all.every((other) => stays(other) || isAffected(other)))
    return start(c, isOnline ? 'onlineGroup' : 'offlineGroup', { group: group.id });
  throw new NotSimulated(
    isOnline
      ? `Bringing only ${resource.name} Online is not simulated. Use Start-ClusterGroup for all of ${group.name}.`
      : `Taking only ${resource.name} Offline is not simulated. Use Stop-ClusterGroup for all of ${group.name}.`,
  );
};

const begin = async (
  c: Connection,
  item: ClusterObject<'resources'>,
  isOnline: boolean,
): Promise<JobId | null> => {
  const resource = await currentRecord(c, item);
  if (isOnline ? resource.state === 'Online' : resource.state === 'Offline' && !resource.wanted) return null;
  if (isOnline && resource.id === (await runningCluster(c, item.of)).witness)
    return start(c, 'bringWitnessOnline', { cluster: item.of.id });
  if (resource.type !== 'Virtual Machine') return switchGroup(c, resource, isOnline);
  const { id: vm, offlineAction } = (await c.table('vms')).get(resource.vm!)!;
  if (isOnline) return start(c, 'startVm', { vm });
  // A machine that is only waiting to start has nothing to save.
  return start(c, resource.state === 'Offline' ? 'turnOffVm' : OFFLINE_ACTIONS[offlineAction], { vm });
};

export const switchResource = async (
  call: ClusterCall,
  item: ClusterObject<'resources'>,
  isOnline: boolean,
  seconds?: number,
): Promise<void> => finish(call, [await begin(call.context, item, isOnline)], seconds);

const switching =
  (isOnline: boolean) => async (args: ItemSelection & { Wait: number | undefined }, call: ClusterCall) =>
    changeEach(call, await targets(call, RESOURCES_AND_VOLUMES, args), async (item) => {
      await switchResource(call, item, isOnline, args.Wait);
      await call.write(RESOURCE.of(item));
    });

const ON_RESOURCE = { Name: name('resources'), Wait, Cluster, InputObject: piped('resources') };

const get = cmdlet({
  name: 'Get-ClusterResource',
  module: MODULE,
  summary: 'Gets the resources of a cluster, a node or a group, whose properties are their policies.',
  example: 'Get-ClusterGroup VM-SQL01 | Get-ClusterResource',
  parameters: {
    Name: namesParameter('resources'),
    VMId,
    Cluster,
    InputObject: piped('nodes', 'groups', 'resources', 'vms'),
  },
  outputs: [RESOURCE],
  async run(args, call) {
    const draft = args.Name?.length === 1 && (await accessResource(call, args, args.Name[0]));
    return draft
      ? ACCESS_RESOURCE.of(draft)
      : (await selectItems(call, RESOURCES, args)).map((item) => RESOURCE.of(item));
  },
});

const startResource = cmdlet({
  name: 'Start-ClusterResource',
  module: MODULE,
  summary: 'Brings a resource Online, with the resources that it depends on.',
  example: 'Get-ClusterResource | Where-Object State -eq Failed | Start-ClusterResource',
  parameters: ON_RESOURCE,
  changes: true,
  outputs: [RESOURCE],
  run: switching(true),
});

const stop = cmdlet({
  name: 'Stop-ClusterResource',
  module: MODULE,
  summary: 'Takes a resource Offline, with the resources that depend on it.',
  example: 'Stop-ClusterResource VM-SQL01',
  parameters: ON_RESOURCE,
  changes: true,
  outputs: [RESOURCE],
  run: switching(false),
});

export const RESOURCE_CMDLETS = [get, startResource, stop];
