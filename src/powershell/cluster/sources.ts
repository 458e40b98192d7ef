/** Lists the objects of each kind in a cluster, and those that belong to a piped object. */
import type { NodeId } from '../../simulation/domain/ids.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import type { PsObject } from '../language/object-type.ts';
import {
  availableStorageGroup,
  currentGroup,
  groupResourcesOf,
  type ClusterObject,
  type ItemKind,
} from './items.ts';
import { pipedRecordOf } from './scope.ts';

export type ItemSource<K extends ItemKind> = {
  kind: K;
  noun: string;
  all(c: Connection, cluster: ApiRecord<'clusters'>): Promise<ApiRecord<K>[]>;
  /** For a piped object other than a cluster. */
  of(c: Connection, cluster: ApiRecord<'clusters'>, object: PsObject): Promise<ApiRecord<K>[]>;
};

const kindOf = (object: PsObject) => object.reference!.kind;

/** The cast is safe, because only this module outputs nodes, groups, resources and networks. */
const own = <K extends ItemKind>(object: PsObject) => object.data as ClusterObject<K>;

const nodeOf = async (c: Connection, object: PsObject): Promise<NodeId> =>
  kindOf(object) === 'hosts'
    ? (await pipedRecordOf(c, 'hosts', object)).node!
    : (await c.record(own<'nodes'>(object))).id;

const isNode = (object: PsObject): boolean => kindOf(object) === 'nodes' || kindOf(object) === 'hosts';

const groupsIn = async (c: Connection, cluster: ApiRecord<'clusters'>): Promise<ApiRecord<'groups'>[]> => {
  const groups = await c.table('groups');
  return cluster.groups.map((id) => groups.get(id)!);
};

export const NODES: ItemSource<'nodes'> = {
  kind: 'nodes',
  noun: 'node',
  all: async (c, { id }) => (await c.list('nodes')).filter(({ cluster }) => cluster === id),
  of: async (c, _, object) => [(await c.table('nodes')).get(await nodeOf(c, object))!],
};

/** As in Windows, the groups of Cluster Shared Volumes are not listed. */
export const GROUPS: ItemSource<'groups'> = {
  kind: 'groups',
  noun: 'group',
  all: async (c, cluster) => [
    ...(await groupsIn(c, cluster)).filter(
      ({ kind }) => kind === 'vm' || kind === 'core' || kind === 'broker',
    ),
    await availableStorageGroup(c, cluster),
  ],
  of: async (c, cluster, object) => {
    if (kindOf(object) === 'groups') return [await currentGroup(c, own(object))];
    if (isNode(object)) {
      const node = await nodeOf(c, object);
      return (await GROUPS.all(c, cluster)).filter(({ owner }) => owner === node);
    }
    const { group } =
      kindOf(object) === 'vms'
        ? await pipedRecordOf(c, 'vms', object)
        : await c.record(own<'resources'>(object));
    return [(await c.table('groups')).get(group!)!];
  },
};

const resources = (noun: string, ...kinds: ApiRecord<'groups'>['kind'][]): ItemSource<'resources'> => {
  const within = async (c: Connection, cluster: ApiRecord<'clusters'>, node?: NodeId) => {
    const table = await c.table('resources');
    return (await groupsIn(c, cluster))
      .filter(({ kind, owner }) => kinds.includes(kind) && (node === undefined || owner === node))
      .flatMap((group) => group.resources.map((id) => table.get(id)!));
  };
  return {
    kind: 'resources',
    noun,
    all: (c, cluster) => within(c, cluster),
    of: async (c, cluster, object) => {
      if (isNode(object)) return within(c, cluster, await nodeOf(c, object));
      if (kindOf(object) === 'groups') return groupResourcesOf(c, await currentGroup(c, own(object)));
      if (kindOf(object) === 'resources') return [await c.record(own<'resources'>(object))];
      return [(await c.table('resources')).get((await pipedRecordOf(c, 'vms', object)).resource!)!];
    },
  };
};

export const RESOURCES = resources('resource', 'core', 'storage', 'vm', 'broker');
export const VOLUMES = resources('Cluster Shared Volume', 'csv');
export const RESOURCES_AND_VOLUMES = resources(
  'resource or volume',
  'core',
  'storage',
  'vm',
  'broker',
  'csv',
);

export const NETWORKS: ItemSource<'networks'> = {
  kind: 'networks',
  noun: 'network',
  all: async (c, { networks }) => (await c.list('networks')).filter(({ id }) => networks.includes(id)),
  of: async (c, _, object) => [await c.record(own<'networks'>(object))],
};
