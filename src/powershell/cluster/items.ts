/**
 * The data behind the objects of FailoverClusters. They reread their records on each access, as the real objects query
 * the cluster each time.
 */
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import { windowsName } from '../../simulation/domain/clusters/resource-names.ts';
import type { GroupId, LunId, NodeId } from '../../simulation/domain/ids.ts';
import type { ResourceType } from '../../simulation/domain/records/groups.ts';
import type { Connection } from '../connection/connection.ts';
import type { RecordRef, ApiRecord } from '../connection/records.ts';
import type { CommandInvocation } from '../language/cmdlet.ts';
import { ShellError } from '../language/errors.ts';
import { assignedName, settleNames } from './names.ts';

export const MODULE = 'FailoverClusters';
export const NAMESPACE = 'Microsoft.FailoverClusters.PowerShell';

export type ClusterCall = CommandInvocation<Connection>;
export type ItemKind = 'nodes' | 'groups' | 'resources' | 'networks';

/** `via` is the host through which the cluster is queried, if the command named one or runs on one. */
export type ClusterItem = RecordRef<'clusters'> & { readonly os: ClusterOs; readonly via?: string };
/** `shownName` is its name in the console, which parameters also accept until it is renamed. */
export type ClusterObject<K extends ItemKind = ItemKind> = RecordRef<K> & {
  readonly of: ClusterItem;
  readonly shownName: string;
};

export const clusterItem = (c: Connection, cluster: ApiRecord<'clusters'>): ClusterItem => ({
  ...c.ref('clusters', cluster),
  os: cluster.os,
});

type Recorded<K extends ItemKind> = {
  id: RecordRef<K>['id'];
  name: string;
  type?: ResourceType;
  lun?: LunId | null;
};

export const itemIn = <K extends ItemKind>(
  c: Connection,
  of: ClusterItem,
  kind: K,
  record: Recorded<K>,
): ClusterObject<K> => ({
  ...c.ref(kind, record),
  // An object in a variable follows a renaming, so that its text never names another disk.
  get name() {
    return assignedName(c, record) ?? windowsName(record);
  },
  get shownName() {
    return assignedName(c, record) ?? record.name;
  },
  of,
});

export const itemById = async <K extends ItemKind>(
  c: Connection,
  of: ClusterItem,
  kind: K,
  id: RecordRef<K>['id'],
): Promise<ClusterObject<K>> => {
  if (kind === 'resources') await settleNames(c, of.id);
  return itemIn(c, of, kind, { ...(await c.table<ItemKind>(kind)).get(id)!, id });
};

export const clusterObjectNotFound = (message: string, target: string): ShellError =>
  new ShellError(message, {
    category: 'ObjectNotFound',
    id: 'ClusterObjectNotFound',
    exception: 'ClusterCmdletException',
    target,
  });

export const invalidClusterArgument = (message: string): ShellError =>
  new ShellError(message, { category: 'InvalidArgument', exception: 'ClusterCmdletException' });

/** Returns the cluster, or throws if it is down. Like Windows, the error does not say why. */
export const runningCluster = async (c: Connection, of: ClusterItem): Promise<ApiRecord<'clusters'>> => {
  const cluster = await c.record(of);
  if (cluster.component !== null) return cluster;
  throw new ShellError(
    `The cluster service of ${of.name} is not running. Check that its nodes are on, and start it with Start-Cluster or Start-ClusterNode.`,
    {
      category: 'ConnectionError',
      id: 'ClusterNotRunning',
      exception: 'ClusterCmdletException',
      target: of.name,
    },
  );
};

/** Returns the nodes that run a second cluster with forced quorum, if the command queries one of them; otherwise null. */
export const forcedSide = async (c: Connection, of: ClusterItem): Promise<NodeId[] | null> => {
  const { forced, component } = await c.record(of);
  if (forced === null || forced === component) return null;
  const side = (await c.list('nodes')).filter(
    ({ phase }) => phase.kind === 'active' && phase.component === forced,
  );
  return side.some(({ name }) => name === (of.via ?? c.whereabouts.name)) ? side.map(({ id }) => id) : null;
};

export const currentRecord = async <K extends ItemKind>(
  c: Connection,
  item: ClusterObject<K>,
): Promise<ApiRecord<K>> => {
  await runningCluster(c, item.of);
  return c.record(item);
};

/**
 * A placeholder id for Available Storage. Every real cluster has this group, but the simulation creates it only with
 * its first disk.
 */
export const NO_STORAGE: GroupId = 'group:0';

export const availableStorageGroup = async (
  c: Connection,
  cluster: ApiRecord<'clusters'>,
): Promise<ApiRecord<'groups'>> => {
  const groups = await c.table('groups');
  return (
    cluster.groups.map((id) => groups.get(id)!).find(({ kind }) => kind === 'storage') ?? {
      ...groups.get(cluster.coreGroup)!,
      id: NO_STORAGE,
      name: 'Available Storage',
      kind: 'storage',
      resources: [],
      work: { kind: 'none' },
    }
  );
};

export const currentGroup = async (
  c: Connection,
  group: ClusterObject<'groups'>,
): Promise<ApiRecord<'groups'>> =>
  group.id === NO_STORAGE
    ? availableStorageGroup(c, await runningCluster(c, group.of))
    : currentRecord(c, group);

export const groupResourcesOf = async (
  c: Connection,
  group: ApiRecord<'groups'>,
): Promise<ApiRecord<'resources'>[]> => {
  const resources = await c.table('resources');
  return group.resources.map((id) => resources.get(id)!);
};

export const groupMachinesOf = async (
  c: Connection,
  group: ApiRecord<'groups'>,
): Promise<ApiRecord<'vms'>[]> => {
  const vms = await c.table('vms');
  return (await groupResourcesOf(c, group)).flatMap(({ type, vm }) =>
    type === 'Virtual Machine' ? vms.get(vm!)! : [],
  );
};
