/** Finds the objects that a line of cluster.exe names, and lists their status. */
import { nameKey } from '../../../simulation/domain/names.ts';
import {
  currentRecord,
  currentGroup,
  clusterObjectNotFound,
  runningCluster,
  type ClusterObject,
  type ItemKind,
} from '../../cluster/items.ts';
import { clusterIn, computerNamed, namedItems } from '../../cluster/scope.ts';
import { selectItems } from '../../cluster/select.ts';
import { GROUPS, NETWORKS, NODES, RESOURCES_AND_VOLUMES, type ItemSource } from '../../cluster/sources.ts';
import { stateOfGroup } from '../../cluster/types/group.ts';
import { stateOfNetwork } from '../../cluster/types/network.ts';
import { seenStateOfNode } from '../../cluster/types/node.ts';
import type { Connection } from '../../connection/connection.ts';
import type { ApiRecord } from '../../connection/records.ts';
import { consoleTableLines, type ProgramCall } from '../arguments.ts';
import type { OptionForm, CommandLine } from './line.ts';

export type Listing<K extends ItemKind> = {
  source: ItemSource<K>;
  headings: readonly string[];
  row: (c: Connection, item: ClusterObject<K>) => Promise<string[]>;
};

const ownerName = async (c: Connection, { owner }: ApiRecord<'groups'>): Promise<string> =>
  owner === null ? '' : (await c.table('nodes')).get(owner)!.name;

export const NODE_LIST: Listing<'nodes'> = {
  source: NODES,
  headings: ['Node', 'Node ID', 'Status'],
  row: async (c, item) => [
    item.name,
    `${(await c.record(item)).number}`.padStart(7),
    await seenStateOfNode(c, item),
  ],
};

export const GROUP_LIST: Listing<'groups'> = {
  source: GROUPS,
  headings: ['Group', 'Node', 'Status'],
  row: async (c, item) => [
    item.name,
    await ownerName(c, await currentGroup(c, item)),
    await stateOfGroup(c, item),
  ],
};

export const RESOURCE_LIST: Listing<'resources'> = {
  source: RESOURCES_AND_VOLUMES,
  headings: ['Resource', 'Group', 'Node', 'Status'],
  row: async (c, item) => {
    const { group: id, state } = await currentRecord(c, item);
    const group = (await c.table('groups')).get(id)!;
    return [item.name, group.name, await ownerName(c, group), state.replace('Pending', ' Pending')];
  },
};

export const NETWORK_LIST: Listing<'networks'> = {
  source: NETWORKS,
  headings: ['Network', 'Status'],
  row: async (c, item) => [item.name, await stateOfNetwork(c, item)],
};

/** Returns the named object, or all objects if there is no name. cluster.exe has no wildcards. */
export const selectedObjectsIn = async <K extends ItemKind>(
  call: ProgramCall,
  source: ItemSource<K>,
  { cluster, name }: CommandLine,
  evenIfDown = false,
): Promise<ClusterObject<K>[]> => {
  const of = await clusterIn(call, { Cluster: cluster });
  if (!evenIfDown) await runningCluster(call.context, of);
  const all = await selectItems(call, source, { Cluster: of.name, evenIfDown });
  if (name === undefined) return all;
  const item =
    (source.kind === 'nodes' ? computerNamed : namedItems)(all, name) ??
    all.find(({ shownName }) => nameKey(shownName) === nameKey(name));
  if (!item) throw clusterObjectNotFound(`${of.name} has no ${source.noun} named '${name}'.`, name);
  return [item];
};

export const statusLines = async <K extends ItemKind>(
  c: Connection,
  { headings, row }: Listing<K>,
  items: readonly ClusterObject<K>[],
): Promise<string[]> => [
  ...consoleTableLines(headings, await Promise.all(items.map((item) => row(c, item)))),
  '',
];

export const status = <K extends ItemKind>(listing: Listing<K>, plural: string): OptionForm => ({
  lists: true,
  run: async (call, line) => [
    `Listing status for ${line.name === undefined ? `all available ${plural}` : `'${line.name}'`}:`,
    '',
    ...(await statusLines(call.context, listing, await selectedObjectsIn(call, listing.source, line))),
  ],
});
