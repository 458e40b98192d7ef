/**
 * Resolves which cluster a command means. On a node, it is that node's cluster. On the VMM server with several
 * clusters, the command must identify one: by -Cluster, a piped object, Invoke-Command, or a name that only one cluster
 * has.
 */
import { listed } from '../../simulation/domain/text/listed.ts';
import { nameKey } from '../../simulation/domain/names.ts';
import type { Connection } from '../connection/connection.ts';
import type { RecordKind, RecordRef, ApiRecord } from '../connection/records.ts';
import { toText } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { isLocalComputer } from '../language/host.ts';
import type { PsObject } from '../language/object-type.ts';
import {
  clusterItem,
  invalidClusterArgument,
  clusterObjectNotFound,
  type ClusterCall,
  type ClusterItem,
} from './items.ts';

export type ClusterScope = { Cluster?: string | undefined; InputObject?: PsObject | undefined };

export const namedItems = <T extends { name: string }>(all: readonly T[], name: string): T | undefined =>
  all.find((one) => one.name === name) ?? all.find((one) => nameKey(one.name) === nameKey(name));

/** Like `named`, but the name may include a domain. */
export const computerNamed = <T extends { name: string }>(all: readonly T[], name: string): T | undefined =>
  namedItems(all, name) ?? namedItems(all, name.split('.')[0]);

export const hostNamed = async (c: Connection, name: string): Promise<ApiRecord<'hosts'>> => {
  const host = computerNamed(await c.list('hosts'), name);
  if (!host) throw clusterObjectNotFound(`There is no host named '${name}'.`, name);
  return host;
};

const clusterOfHost = async (c: Connection, { name, cluster }: ApiRecord<'hosts'>): Promise<ClusterItem> => {
  if (cluster === null) throw clusterObjectNotFound(`${name} is not a node of a cluster.`, name);
  return { ...clusterItem(c, (await c.table('clusters')).get(cluster)!), via: name };
};

/** Like Windows, this also takes the name of a node. */
export const clusterNamed = async (c: Connection, name: string): Promise<ClusterItem> => {
  const [clusters, hosts] = [await c.list('clusters'), await c.list('hosts')];
  const found = computerNamed([...clusters, ...hosts], name);
  if (found) return 'nodes' in found ? clusterItem(c, found) : clusterOfHost(c, found);
  if (computerNamed(await c.list('guestClusters'), name))
    throw new NotSimulated(
      `${name} is a guest cluster. Only the move of its application is simulated: cluster /cluster:NAME group NAME /moveto.`,
    );
  throw clusterObjectNotFound(`There is no cluster named '${name}'. Get-Cluster lists the clusters.`, name);
};

/** Returns the record of a piped object from any module, since each holds a `RecordRef`. */
export const pipedRecordOf = <K extends RecordKind>(
  c: Connection,
  kind: K,
  object: PsObject,
): Promise<ApiRecord<K>> => c.record({ ...(object.data as RecordRef<K>), kind });

const clusterOfObject = async (c: Connection, object: PsObject): Promise<ClusterItem> => {
  const { of } = object.data as { of?: ClusterItem };
  if (of?.kind === 'clusters') return of;
  const { kind } = object.reference!;
  if (kind === 'clusters') return clusterItem(c, await pipedRecordOf(c, kind, object));
  if (kind === 'hosts') return clusterOfHost(c, await pipedRecordOf(c, kind, object));
  const { name, group, esx } = await pipedRecordOf(c, 'vms', object);
  if (esx)
    throw clusterObjectNotFound(
      `${name} is a virtual machine of VMware ESX, so it has no cluster group.`,
      name,
    );
  if (group === null)
    throw clusterObjectNotFound(`${name} is not highly available, so it has no cluster group.`, name);
  const { cluster } = (await c.table('groups')).get(group)!;
  return clusterItem(c, (await c.table('clusters')).get(cluster)!);
};

/** Returns the clusters that a command may mean: one, unless nothing identifies it and the datacenter has several. */
export const clustersIn = async (
  call: ClusterCall,
  { Cluster, InputObject }: ClusterScope,
): Promise<ClusterItem[]> => {
  const c = call.context;
  const namedCluster =
    Cluster === undefined || isLocalComputer(Cluster) ? null : await clusterNamed(c, Cluster);
  if (InputObject) {
    const piped = await clusterOfObject(c, InputObject);
    if (namedCluster && namedCluster.id !== piped.id)
      throw invalidClusterArgument(
        `${toText(InputObject)} belongs to ${piped.name}, not to ${namedCluster.name}.`,
      );
    return [piped];
  }
  if (namedCluster) return [namedCluster];
  if (call.computer !== null) return [await clusterNamed(c, call.computer)];
  const all = await c.list('clusters');
  if (all.length === 0)
    throw clusterObjectNotFound('This datacenter has no cluster. Create one with New-Cluster.', '');
  return all.map((cluster) => clusterItem(c, cluster));
};

export const whichCluster = (clusters: readonly ClusterItem[]): ShellError =>
  new ShellError(
    `This could mean ${listed(clusters.map(({ name }) => name))}. Name the cluster, or pipe it from Get-Cluster.`,
    { category: 'InvalidArgument', id: 'ClusterNotNamed', exception: 'ClusterCmdletException' },
  );

export const clusterIn = async (call: ClusterCall, scope: ClusterScope): Promise<ClusterItem> => {
  const clusters = await clustersIn(call, scope);
  if (clusters.length > 1) throw whichCluster(clusters);
  return clusters[0];
};
