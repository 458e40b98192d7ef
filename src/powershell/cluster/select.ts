/** Finds the nodes, groups, resources or networks that a command names or gets from the pipeline. */
import { guidOf } from '../../simulation/domain/text/guid.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import { nameKey } from '../../simulation/domain/names.ts';
import type { Connection } from '../connection/connection.ts';
import type { ApiRecord } from '../connection/records.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated } from '../language/errors.ts';
import { hasWildcard, wildcard } from '../language/wildcard.ts';
import { forEach } from './acting.ts';
import {
  clusterItem,
  forcedSide,
  invalidClusterArgument,
  itemById,
  itemIn,
  clusterObjectNotFound,
  runningCluster,
  type ClusterCall,
  type ClusterItem,
  type ClusterObject,
  type ItemKind,
} from './items.ts';
import { settleNames } from './names.ts';
import { clustersIn, computerNamed, whichCluster, type ClusterScope } from './scope.ts';
import { NODES, type ItemSource } from './sources.ts';

export type ItemSelection = ClusterScope & {
  Name?: string | readonly string[] | undefined;
  VMId?: string | undefined;
  /** Also selects while the cluster is down, for the commands that start it. */
  evenIfDown?: boolean;
};

type Entry<K extends ItemKind> = { name: string; item: ClusterObject<K> };

/** `inConsole` indexes the same objects by the names that the console shows. */
type Found<K extends ItemKind> = {
  entries: Entry<K>[];
  byName: Map<string, Entry<K>[]>;
  inConsole?: () => Found<K>;
};

/** Indexes entries by name, and sorts them by name as Windows does. */
const indexed = <K extends ItemKind>(entries: Entry<K>[]): Found<K> => {
  const byName = Map.groupBy(entries, ({ name }) => nameKey(name));
  return { byName, entries: [...byName.keys()].sort().flatMap((key) => byName.get(key)!) };
};

const candidates = async <K extends ItemKind>(
  c: Connection,
  source: ItemSource<K>,
  of: ClusterItem,
  { InputObject: piped }: ClusterScope,
): Promise<Found<K>> => {
  const cluster = await c.record(of);
  if (source.kind === 'resources') await settleNames(c, of.id);
  const found = (records: (ApiRecord<K> & { name: string })[]): Found<K> => {
    const items = records.map((record) => itemIn(c, of, source.kind, record));
    const by = (key: 'name' | 'shownName') => indexed(items.map((item) => ({ name: item[key], item })));
    let others: Found<K> | undefined;
    return { ...by('name'), inConsole: () => (others ??= by('shownName')) };
  };
  if (piped && piped.reference?.kind !== 'clusters') return found(await source.of(c, cluster, piped));
  return c.keep(`${source.noun}s of ${of.id} via ${of.via}`, async () => found(await source.all(c, cluster)));
};

const fitting = <K extends ItemKind>({ entries, byName }: Found<K>, name: string): Entry<K>[] => {
  const exact = byName.get(nameKey(name));
  if (exact) return exact;
  if (hasWildcard(name)) {
    const fits = wildcard(name);
    return entries.filter((entry) => fits(entry.name));
  }
  return (entries[0]?.item.kind === 'nodes' && byName.get(nameKey(name.split('.')[0]))) || [];
};

const matching = <K extends ItemKind>(found: Found<K>, name: string): ClusterObject<K>[] => {
  const own = fitting(found, name);
  return (own.length === 0 && found.inConsole ? fitting(found.inConsole(), name) : own).map(
    ({ item }) => item,
  );
};

const ofMachine = async <K extends ItemKind>(c: Connection, kind: K, guid: string, among: ClusterItem[]) => {
  const byGuid = await c.keep(
    'virtual machines by GUID',
    async () => new Map((await c.list('vms')).map((vm) => [guidOf(vm.id), vm])),
  );
  const vm = byGuid.get(guid.replaceAll(/[{}]/g, '').toLowerCase());
  const group = vm?.group && (await c.table('groups')).get(vm.group);
  if (!group || !among.some(({ id }) => id === group.cluster))
    throw clusterObjectNotFound(`No clustered virtual machine has the id ${guid}.`, guid);
  const of = clusterItem(c, (await c.table('clusters')).get(group.cluster)!);
  await runningCluster(c, of);
  return itemById(c, of, kind, (kind === 'groups' ? group.id : vm.resource) as ClusterObject<K>['id']);
};

/** Builds the not-found message, which says where the name was searched. */
const whyNone = <K extends ItemKind>(
  { kind, noun }: ItemSource<K>,
  name: string,
  clusters: readonly ClusterItem[],
  { InputObject: piped }: ClusterScope,
): string => {
  if (piped?.reference?.kind === kind)
    return `The piped ${noun} is ${toText(piped)}, not '${name}'. Leave out the name, or put its parameter, such as -Node, before it.`;
  if (clusters.length > 1) return `No cluster has a ${noun} named '${name}'.`;
  return `${piped ? toText(piped) : clusters[0].name} has no ${noun} named '${name}'.`;
};

/** Reports each name that is not found, and returns the rest. A wildcard may match nothing. */
export const selectItems = async <K extends ItemKind>(
  call: ClusterCall,
  source: ItemSource<K>,
  selection: ItemSelection,
): Promise<ClusterObject<K>[]> => {
  const c = call.context;
  const clusters = await clustersIn(call, selection);
  if (source.kind !== 'nodes' && clusters.length === 1 && (await forcedSide(c, clusters[0])))
    throw new NotSimulated(
      `This node runs a second cluster with forced quorum, whose ${source.noun}s are not simulated. Get-ClusterNode shows its nodes.`,
    );
  if (selection.VMId !== undefined) return [await ofMachine(c, source.kind, selection.VMId, clusters)];
  const names = selection.Name === undefined ? ['*'] : [selection.Name].flat();
  if (clusters.length > 1 && names.some(hasWildcard)) throw whichCluster(clusters);
  if (clusters.length === 1 && !selection.evenIfDown) await runningCluster(c, clusters[0]);
  const found = await Promise.all(clusters.map((of) => candidates(c, source, of, selection)));
  const selected = new Set<ClusterObject<K>>();
  await forEach(call, names, async (name) => {
    const hits = found.map((some) => matching(some, name)).filter((some) => some.length > 0);
    if (hits.length > 1) throw whichCluster(hits.map(([{ of }]) => of));
    if (hits.length === 0 && hasWildcard(name)) return;
    if (hits.length === 0) throw clusterObjectNotFound(whyNone(source, name, clusters, selection), name);
    if (!selection.evenIfDown) await runningCluster(c, hits[0][0].of);
    for (const item of hits[0]) selected.add(item);
  });
  return [...selected];
};

/** Like `select`, for an action: naming nothing never means everything. On a node, a node cmdlet defaults to that node. */
export const targets = <K extends ItemKind>(
  call: ClusterCall,
  source: ItemSource<K>,
  selection: ItemSelection,
): Promise<ClusterObject<K>[]> => {
  const { Name, VMId, InputObject } = selection;
  const isPiped = InputObject !== undefined && InputObject.reference?.kind !== 'clusters';
  if (Name !== undefined || VMId !== undefined || isPiped) return selectItems(call, source, selection);
  if (source.kind === 'nodes' && call.computer !== null)
    return selectItems(call, source, { ...selection, Name: call.computer });
  throw invalidClusterArgument(`Name the ${source.noun}, or pipe it to the command.`);
};

/** Returns the host of a node that is named as a target or an owner. */
export const hostOfNodeName = async (c: Connection, of: ClusterItem, name: string): Promise<HostId> => {
  const node = computerNamed(await NODES.all(c, await c.record(of)), name);
  if (!node) throw clusterObjectNotFound(`${of.name} has no node named '${name}'.`, name);
  return node.host;
};
