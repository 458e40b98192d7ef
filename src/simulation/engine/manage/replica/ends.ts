/** The two ends of a replication: which hosts hold its copies, and the connection between them (R-1800, R-1801, R-1806). */
import { hasManagementLink, managementPorts } from '../../../domain/hosts/adapters.ts';
import type { ClusterId, HostId, LunId } from '../../../domain/ids.ts';
import { outgrownDisks, replicatedDisks } from '../../../domain/replica/disks.ts';
import {
  type Replica,
  type ReplicaObstacle,
  type ReplicaServer,
  hasFormerPrimary,
} from '../../../domain/replica/replica.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { isServed } from '../../hardware/lun-access.ts';
import { isCutBetween } from '../../hardware/network.ts';
import { owningHostOf, lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { DeepReadonly, ReadWorld } from '../../kernel/context.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { timingOf } from '../../kernel/timing.ts';

export type Machine = ReadWorld['vms'][string];
export type ReadReplica = DeepReadonly<Replica>;
export type Replicated = Machine & { readonly replica: ReadReplica };

export const isReplicated = (vm: Machine): vm is Replicated => vm.replica !== undefined;

const replicated = indexBy('vms', isReplicated);

export const replicasIn = (world: ReadWorld): Replicated[] => replicated.records(world) as Replicated[];

export const hasReplicas = (world: ReadWorld): boolean => replicated.sum(world) > 0;

/** Where a copy is, or will be. */
export type ReplicaLocation = {
  host: HostId;
  cluster: ClusterId | null;
  machine: { luns: readonly LunId[] };
};

/** Returns a host's replica server settings. The nodes of a cluster share theirs. */
export const replicaServerOf = (
  { hosts, clusters }: ReadWorld,
  id: HostId,
): DeepReadonly<ReplicaServer> | undefined => {
  const { cluster, replicaServer } = hosts[id];
  return cluster === null ? replicaServer : clusters[cluster].replicaServer;
};

export const serverName = (
  { hosts, clusters }: ReadWorld,
  { host, cluster }: Omit<ReplicaLocation, 'machine'>,
): string => (cluster === null ? hosts[host] : clusters[cluster]).name;

export const hostsAtLocation = (
  { clusters, nodes }: ReadWorld,
  { host, cluster }: Omit<ReplicaLocation, 'machine'>,
): HostId[] => (cluster === null ? [host] : clusters[cluster].nodes.map((node) => nodes[node].host));

const opens = (world: ReadWorld, id: HostId, luns: readonly LunId[]): boolean => {
  const { power, vmms } = world.hosts[id];
  return (
    power.kind === 'on' &&
    vmms === 'running' &&
    lunOutOfReach(world, luns, id) === null &&
    luns.every((lun) => isServed(world, world.luns[lun]))
  );
};

/** Whether a host can hold a copy now. A plain LUN must still belong to the copy's cluster, or to none. */
export const canHold = (
  world: ReadWorld,
  id: HostId,
  { cluster, machine: { luns } }: ReplicaLocation,
): boolean => {
  const host = world.hosts[id];
  if (cluster !== null) {
    const { component } = world.clusters[cluster];
    if (host.cluster !== cluster || component === null || !isActiveNode(world, host.node)) return false;
    if (!world.components[component].members.includes(host.node)) return false;
  }
  return (
    opens(world, id, luns) &&
    luns.every((it) => world.luns[it].kind !== 'plain' || world.luns[it].cluster === cluster)
  );
};

const isPaused = ({ hosts, nodes }: ReadWorld, host: HostId): boolean => {
  const { node } = hosts[host];
  return node !== null && nodes[node].paused;
};

/**
 * Returns the host that holds the other copy. In a cluster the copy is highly available, so any node that can open its
 * files will do. A paused node is the last choice.
 */
export const holderOf = (world: ReadWorld, location: ReplicaLocation): HostId | null => {
  if (location.cluster !== null && world.clusters[location.cluster].component === null) return null;
  if (!location.machine.luns.every((lun) => isServed(world, world.luns[lun]))) return null;
  const stays = Object.hasOwn(world.hosts, location.host) && canHold(world, location.host, location);
  if (stays && !isPaused(world, location.host)) return location.host;
  const able = hostsAtLocation(world, location).filter((host) => canHold(world, host, location));
  return able.find((host) => !isPaused(world, host)) ?? (stays ? location.host : (able.at(0) ?? null));
};

/** Logs cross the management network, and the link between the sites. */
export const areConnected = (world: ReadWorld, a: HostId, b: HostId): boolean => {
  const [near, far] = [world.hosts[a].nics, world.hosts[b].nics];
  const network = managementPorts(near).at(0)?.network ?? null;
  return (
    a === b || (hasManagementLink(near) && hasManagementLink(far) && !isCutBetween(world, a, b, network))
  );
};

/** A sending cluster only needs to have a broker. A receiving cluster needs it online, to find the replica. */
const lacksBroker = (world: ReadWorld, host: HostId, receives: boolean): boolean => {
  const { cluster } = world.hosts[host];
  if (cluster === null) return false;
  const { replicaBroker } = world.clusters[cluster];
  if (replicaBroker === undefined) return true;
  return receives && world.resources[world.groups[replicaBroker].resources[0]].state !== 'Online';
};

/** The size of the replicated disks, MB (10^6 bytes). The logs may take at most half of it. */
export const replicatedDisksMB = (world: ReadWorld, vm: Replicated): number =>
  replicatedDisks(vm, vm.replica.machine).reduce((sum, { sizeMB }) => sum + sizeMB, 0) *
  timingOf(world).megabytesPerMiB;

/** The host that sends the logs of a virtual machine, if any can. */
export const senderOf = (world: ReadWorld, vm: Machine): HostId | null => {
  const host = owningHostOf(world, vm.id);
  return host !== null && !vm.loss && opens(world, host, vm.luns) ? host : null;
};

/** Whether the copy that took over is lost, while the former primary has not been given up (R-1813). */
export const mayReturn = (world: ReadWorld, vm: Replicated): boolean =>
  hasFormerPrimary(vm.replica) && senderOf(world, vm) === null;

/** Returns the first obstacle that a host would meet in sending to a location, or null. */
export const obstacleTo = (
  world: ReadWorld,
  sender: HostId | null,
  location: ReplicaLocation,
): ReplicaObstacle | null => {
  if (sender === null) return 'primary';
  const holder = holderOf(world, location);
  const responds = (host: HostId) =>
    world.hosts[host].power.kind === 'on' && areConnected(world, sender, host);
  if (holder === null) return hostsAtLocation(world, location).some(responds) ? 'replica' : 'network';
  if (!responds(holder)) return 'network';
  if (lacksBroker(world, sender, false) || lacksBroker(world, holder, true)) return 'broker';
  if (replicaServerOf(world, holder) === undefined) return 'server';
  return location.machine.luns.some((lun) => world.luns[lun].space === 'critical') ? 'space' : null;
};

export const replicaObstacleOf = (world: ReadWorld, vm: Replicated): ReplicaObstacle | null =>
  (vm.replica.removedAt && 'removed') ??
  obstacleTo(world, senderOf(world, vm), vm.replica) ??
  (outgrownDisks(vm, vm.replica.machine).length > 0 ? 'disk' : null);

/** Why `senderOf` finds no host. Drills show this text, so it says no more than an administrator could see. */
const senderText = (world: ReadWorld, { id, name, lastHost, group }: Machine): string => {
  const owner = owningHostOf(world, id);
  const host = world.hosts[owner ?? lastHost];
  if (host.power.kind !== 'on') return `the host ${host.name} does not respond`;
  if (owner === null) {
    const cluster = world.clusters[world.groups[group!].cluster];
    return cluster.component === null ? `${cluster.name} is not running` : `no node owns ${name}`;
  }
  return host.vmms === 'running'
    ? `${host.name} cannot read the files of ${name}`
    : `the Virtual Machine Management service is not running on ${host.name}`;
};

/** An obstacle as a clause. */
export const replicaObstacleText = (
  world: ReadWorld,
  vm: Machine,
  why: ReplicaObstacle,
  location: ReplicaLocation,
): string => {
  if (why === 'primary') return senderText(world, vm);
  const server = serverName(world, location);
  return {
    network: `${server} cannot be reached`,
    replica: `${server} cannot open the files of the other copy`,
    broker: lacksBroker(world, location.host, true)
      ? `no Replica Broker is online in ${server}`
      : `the cluster of ${vm.name} has no Replica Broker`,
    server: `${server} does not accept replicas`,
    space: 'the volume of the replica is full',
    disk: 'a disk of the replica is smaller than that of the primary',
    removed: 'its replication was removed',
  }[why];
};
