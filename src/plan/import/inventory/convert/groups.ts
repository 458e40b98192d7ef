/** Sorts the hosts and machines of an inventory into clusters, and one group of stand-alone hosts. */
import { OS_KEYS, OS_NAMES, type ClusterOs } from '../../../../simulation/domain/versions/cluster-os.ts';
import type { Inventory, InventoryCluster, InventoryHost, InventoryMachine, Platform } from '../inventory.ts';
import type { ConversionNotes } from './notes.ts';

export type InventoryGroup = {
  key: string;
  title: string;
  isCluster: boolean;
  /** null if the files do not name the cluster. */
  cluster: InventoryCluster | null;
  hosts: InventoryHost[];
  machines: InventoryMachine[];
  /** The user's answer, where the files name no platform. */
  platform?: Platform;
};

const UNNAMED = 'HVCLUSTER01';

export const newInventoryGroup = (
  key: string,
  title: string,
  cluster: InventoryCluster | null = null,
): InventoryGroup => ({
  key,
  title,
  isCluster: key !== 'stand-alone',
  cluster,
  hosts: [],
  machines: [],
});

const largestFirst = (groups: readonly InventoryGroup[]): InventoryGroup[] =>
  groups.toSorted((a, b) => b.machines.length - a.machines.length || b.hosts.length - a.hosts.length);

/**
 * Returns the groups, largest first. Hosts with no cluster in the files form one cluster, unless none of their machines
 * is clustered. A machine without host and cluster joins the largest cluster that has hosts.
 */
export const inventoryGroupsOf = (
  { clusters, hosts, machines }: Inventory,
  notes: ConversionNotes,
): InventoryGroup[] => {
  const named = new Map(
    clusters.map((it) => [it.name, newInventoryGroup(`cluster ${it.name}`, it.name, it)]),
  );
  const [unnamed, alone] = [
    newInventoryGroup('unnamed', UNNAMED),
    newInventoryGroup('stand-alone', 'Stand-alone hosts'),
  ];
  const byHost = Map.groupBy(machines, ({ host }) => host);
  const receivers = new Set(machines.map(({ replica }) => replica?.host));
  for (const host of hosts) {
    const own = byHost.get(host.name) ?? [];
    const isAlone =
      host.standalone ||
      ((own.length > 0 || receivers.has(host.name)) && own.every(({ clustered }) => clustered === false));
    const group = (host.cluster !== null && named.get(host.cluster)) || (isAlone ? alone : unnamed);
    group.hosts.push(host);
  }
  const all = [...named.values(), unnamed, alone];
  const ofHost = new Map<string | null, InventoryGroup>(
    all.flatMap((it) => it.hosts.map(({ name }) => [name, it] as const)),
  );
  const own = machines.map(
    ({ host, cluster }) => ofHost.get(host) ?? (cluster === null ? undefined : named.get(cluster)),
  );
  machines.forEach((machine, i) => own[i]?.machines.push(machine));
  const candidates = largestFirst(all.filter(({ isCluster }) => isCluster));
  const home =
    candidates.find((it) => it.hosts.length > 0) ??
    (alone.hosts.length > 0 ? alone : named.size > 0 ? candidates.find(({ cluster }) => cluster)! : unnamed);
  machines.forEach((machine, i) => own[i] ?? home.machines.push(machine));
  const isEmpty = (group: InventoryGroup) => group.hosts.length + group.machines.length === 0;
  for (const group of named.values()) if (isEmpty(group)) notes.find('empty-cluster', group.title);
  return largestFirst(all.filter((group) => !isEmpty(group)));
};

/** The version that the files give for a group: that of the cluster, or else of its oldest host. */
export const knownOs = ({ cluster, hosts }: InventoryGroup): ClusterOs | undefined =>
  cluster?.os ?? OS_KEYS.find((os) => hosts.some((host) => host.os === os || host.product === OS_NAMES[os]));

/** Returns null if neither the files nor the user name the platform, as with a plain list. */
export const groupPlatformOf = ({ cluster, hosts, machines, platform }: InventoryGroup): Platform | null =>
  cluster?.platform ??
  hosts.find((it) => it.platform)?.platform ??
  (machines.some(({ isOfVmware }) => isOfVmware) ? 'vmware' : (platform ?? null));

/**
 * Asks for the platform if the files name none. Nothing is suggested, because a wrong guess would leave the renewal or
 * the migration out of every price.
 */
export const withPlatform = (groups: readonly InventoryGroup[], notes: ConversionNotes): InventoryGroup[] => {
  const isOpen = groups.some((it) => it.hosts.length > 0 && groupPlatformOf(it) === null);
  const platform = notes.option('platform', {}, isOpen);
  return groups.map((it) => (platform === 'unknown' ? it : { ...it, platform }));
};
