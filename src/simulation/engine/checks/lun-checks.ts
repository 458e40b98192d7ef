/** Preconditions for creating or presenting a LUN. */
import type { ArrayId, ClusterId, HostId, LunId } from '../../domain/ids.ts';
import { pathsOf } from '../../domain/storage/fabrics.ts';
import { worksInSites } from '../../domain/sites/new-site.ts';
import { isApart } from '../../domain/sites/reach.ts';
import { LUN_SIZES } from '../../domain/storage/volume-limits.ts';
import { can } from '../../domain/versions/versions.ts';
import { fallbackOwnerOf } from '../cluster/groups/group.ts';
import { lunsOfOwner, type LunOwner, ownerName } from '../cluster/storage/presentation.ts';
import { diskOf, isActiveNode } from '../cluster/resources/resource.ts';
import { replicatedLuns } from '../hardware/array-pair.ts';
import { reachesLun, serves } from '../hardware/lun-access.ts';
import { arraysByFreeSpace, freeLunName, unallocatedMB, type NewLun, lunNamed } from '../hardware/new-lun.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { checkClusterIsUp, checkSettled, checkOwnerAnswers } from './cluster-checks.ts';
import { checkInOrder, checkKnownHost, refuse, type CheckResult } from './command-rule.ts';
import { readAll } from '../kernel/small-tables.ts';
import { poolOfCluster, poolOfHost } from '../hardware/pools.ts';
import type { VolumeLayout } from '../../domain/pools/pool.ts';

/** The same limit as in a datacenter file. */
const MAX_LUNS = 4_096;
/** Two ports on each controller, to which hosts connect without a switch. */
const SAS_PORTS = 4;

export const checkKnownLun = (world: ReadWorld, lun: LunId, field = 'lun'): CheckResult =>
  Object.hasOwn(world.luns, lun) ? null : refuse('unknown-lun', field, { id: lun });

export const checkFormatted = (world: ReadWorld, id: LunId): CheckResult =>
  world.luns[id].blank ? refuse('disk-not-formatted', 'lun', { lun: world.luns[id].name }) : null;

export const checkArrayResponds = (world: ReadWorld, id: ArrayId, field: string): CheckResult => {
  const { name, pool } = world.arrays[id];
  if (pool?.hasQuorum === false) return refuse('pool-without-quorum', field, { pool: name });
  return serves(world.arrays[id]) ? null : refuse('array-answers-nobody', field, { array: name });
};

/**
 * The values for a refusal for lack of space. Dialogs ask for GB, and rounding must not make the two amounts look
 * equal.
 */
export const shortage = (needMB: number, freeMB: number) => ({
  needMB,
  freeMB,
  needGB: Math.ceil((needMB * 10) / 1_024) / 10,
  freeGB: Math.floor((freeMB * 10) / 1_024) / 10,
});

export const checkArrayHasCapacity = (
  world: ReadWorld,
  id: ArrayId,
  needMB: number,
  layout?: VolumeLayout,
): CheckResult => {
  const freeMB = unallocatedMB(world, id, layout);
  const { name, pool } = world.arrays[id];
  if (needMB <= freeMB) return null;
  return pool
    ? refuse('pool-lacks-space', 'sizeMB', { pool: name, ...shortage(needMB, freeMB) })
    : refuse('array-full', 'sizeMB', { array: name, ...shortage(needMB, freeMB) });
};

export const checkLunSize = (sizeMB: number): CheckResult => {
  const { min, max } = LUN_SIZES;
  return Number.isInteger(sizeMB) && sizeMB >= min && sizeMB <= max
    ? null
    : refuse('amount-out-of-range', 'sizeMB', {
        what: 'The size in MB',
        value: sizeMB,
        least: min,
        most: max,
      });
};

const checkNewName = (world: ReadWorld, name: string): CheckResult => {
  const other = lunNamed(world, name);
  return other ? refuse('lun-name-taken', 'name', { lun: other.name, free: freeLunName(world, name) }) : null;
};

/** The hosts that have to reach the LUNs of an owner now. A node that is down finds them when it joins. */
const hostsOf = (world: ReadWorld, to: LunOwner): HostId[] =>
  'host' in to
    ? [to.host]
    : world.clusters[to.cluster].nodes
        .filter((it) => isActiveNode(world, it))
        .map((it) => world.nodes[it].host);

const allHostsOf = (world: ReadWorld, cluster: ClusterId): HostId[] =>
  world.clusters[cluster].nodes.map((node) => world.nodes[node].host);

const checkHasSasPorts = (world: ReadWorld, id: ArrayId, to: LunOwner, field: string): CheckResult => {
  const isSas = (host: HostId) => world.hosts[host].fabric === 'sas-3g';
  const wanted = ('host' in to ? [to.host] : allHostsOf(world, to.cluster)).filter(isSas);
  if (wanted.length === 0) return null;
  const { name: array, luns } = world.arrays[id];
  const connected = new Set(
    luns
      .map((lun) => world.luns[lun])
      .flatMap(({ cluster, reservedBy }) =>
        cluster === null ? (reservedBy ?? []) : allHostsOf(world, cluster),
      )
      .filter(isSas),
  );
  const added = wanted.filter((host) => !connected.has(host));
  const ports = [...connected, ...added].reduce((sum, host) => sum + pathsOf(world.hosts[host]).of, 0);
  return added.length === 0 || ports <= SAS_PORTS
    ? null
    : refuse('no-sas-port', field, { array, host: world.hosts[added.at(-1)!].name });
};

const checkClusterTakesDisks = (
  world: ReadWorld,
  to: Extract<LunOwner, { cluster: ClusterId }>,
  id: ArrayId,
): CheckResult => {
  const { name: cluster, os, component } = world.clusters[to.cluster];
  if (to.kind === 'csv' && !can(os, 'sharedVolumes')) return refuse('volume-needs-r2', 'kind', { cluster });
  const { name: array, persistentReservations } = world.arrays[id];
  if (!persistentReservations) return refuse('array-without-reservations', 'cluster', { array, cluster });
  if (component === null) return checkClusterIsUp(world, to.cluster, 'cluster');
  if (world.components[component].phase.kind !== 'stable')
    return refuse('quorum-undecided', 'cluster', { cluster, state: 'regrouping' });
  const owningNode = fallbackOwnerOf(world, to.cluster);
  return isActiveNode(world, owningNode) &&
    !world.nodes[owningNode].paused &&
    world.nodes[owningNode].leaving === null
    ? null
    : refuse('no-node-for-disk', 'cluster', { cluster });
};

const checkKnownOwner = (world: ReadWorld, to: LunOwner): CheckResult => {
  if ('host' in to) return checkKnownHost(world, to.host, 'host');
  return Object.hasOwn(world.clusters, to.cluster)
    ? null
    : refuse('unknown-cluster', 'cluster', { id: to.cluster });
};

type Disk = { array: ArrayId; id?: LunId };

const userOf = (to: LunOwner | null): HostId | undefined => (to && 'host' in to ? to.host : to?.on);

const hasCopyNear = (world: ReadWorld, host: HostId, array: ArrayId, lun: LunId): boolean => {
  const { replication } = world.arrays[array];
  return (
    replication !== null &&
    !isApart(world.hosts[host], world.arrays[replication.to]) &&
    replicatedLuns(world, array).includes(lun)
  );
};

/**
 * Returns a host that would need a disk in another site. The group of a virtual machine stays in the site of its disks
 * (R-1140).
 */
const hostTooFar = (world: ReadWorld, to: LunOwner, { array, id }: Disk): HostId | undefined => {
  const isFar = (host: HostId) => isApart(world.hosts[host], world.arrays[array]);
  const user = userOf(to);
  if (user !== undefined) return isFar(user) ? user : undefined;
  const hosts = hostsOf(world, to);
  if (hosts.every(isFar)) return hosts.at(0);
  return (
    id && hosts.find((host) => isFar(host) && !(usesCopies(world, to) && hasCopyNear(world, host, array, id)))
  );
};

const usesCopies = (world: ReadWorld, to: LunOwner): boolean =>
  'cluster' in to && worksInSites(to.kind ?? 'plain', world.clusters[to.cluster].os);

/** R-1515: the volumes of a pool are shared volumes of its cluster, and its servers have no other disks. */
const checkSuitsPools = (
  world: ReadWorld,
  to: LunOwner | null,
  array: ArrayId,
  field: string,
): CheckResult => {
  const { name, pool } = world.arrays[array];
  if (pool)
    return to && 'cluster' in to && to.cluster === pool.cluster && to.kind === 'csv'
      ? null
      : refuse('pool-volume-is-shared', field, { pool: name, cluster: world.clusters[pool.cluster].name });
  const own = to && poolOfOwner(world, to);
  return own ? refuse('cluster-has-pool', field, { name: ownerName(world, to), pool: own.name }) : null;
};

const poolOfOwner = (world: ReadWorld, to: LunOwner) =>
  'host' in to ? poolOfHost(world, to.host) : poolOfCluster(world, to.cluster);

/** Whether a host or cluster can be given a LUN, or a new LUN of an array. Refuses at `host`, `cluster` or `kind`. */
export const checkOwner = (world: ReadWorld, to: LunOwner, of: Disk): CheckResult => {
  const field = 'host' in to ? 'host' : 'cluster';
  const lun = of.id === undefined ? null : world.luns[of.id];
  const isBlind = (id: HostId): boolean =>
    lun
      ? !reachesLun(world, id, lun)
      : world.hosts[id].power.kind !== 'on' || pathsOf(world.hosts[id]).up === 0;
  return checkInOrder(
    () => checkKnownOwner(world, to),
    () => lun && checkFormatted(world, lun.id),
    () => checkSuitsPools(world, to, of.array, field),
    () => ('host' in to ? null : checkClusterTakesDisks(world, to, of.array)),
    () => checkHasSasPorts(world, of.array, to, field),
    () => {
      const array = world.arrays[of.array];
      const far = hostTooFar(world, to, of);
      const blind = far ?? hostsOf(world, to).find((id) => !isApart(world.hosts[id], array) && isBlind(id));
      const what = `${(lun ?? array).name}${far ? ', which is in another site' : ''}`;
      return blind ? refuse('array-not-reached', field, { host: world.hosts[blind].name, what }) : null;
    },
  );
};

/** Whether the LUN can be created and, unless `to` is null, presented. Refuses at `array`, `name` or `sizeMB`, or as `checkOwner`. */
export const checkNewLun = (
  world: ReadWorld,
  { name, array, sizeMB, inPool }: NewLun,
  to: LunOwner | null,
): CheckResult =>
  checkInOrder(
    () =>
      Object.keys(world.arrays).length === 0 || (array === 'array:0' && arraysByFreeSpace(world).length === 0)
        ? refuse('no-array', 'array', {})
        : null,
    () => (Object.hasOwn(world.arrays, array) ? null : refuse('unknown-array', 'array', { id: array })),
    () => checkNewName(world, name),
    () => checkLunSize(sizeMB),
    () => checkArrayResponds(world, array, 'array'),
    () => checkArrayHasCapacity(world, array, sizeMB, inPool),
    () =>
      world.arrays[array].luns.length < MAX_LUNS
        ? null
        : refuse('too-many-luns', 'array', { array: world.arrays[array].name, most: MAX_LUNS }),
    () => (to ? checkOwner(world, to, { array }) : checkSuitsPools(world, to, array, 'cluster')),
  );

/**
 * Picks a free name resembling `like`, and an array, for a new LUN. Takes the first array that passes the checks,
 * preferring those that the owner already uses, then the others in the site of the host `user`. If none passes, takes
 * the first, so that `checkNewLun` can say why.
 */
export const planLun = (
  world: ReadWorld,
  sizeMB: number,
  to: LunOwner | null,
  like?: string,
  user = userOf(to),
): NewLun => {
  const name = freeLunName(world, like);
  const own = to && poolOfOwner(world, to);
  if (own) return { name, sizeMB, array: own.id };
  const used = new Set(to === null ? [] : lunsOfOwner(world, to).map(({ array }) => array));
  const host = user && Object.hasOwn(world.hosts, user) ? world.hosts[user] : { site: null };
  const rankOf = (id: ArrayId) => (isApart(host, world.arrays[id]) ? 2 : Number(!used.has(id)));
  const arrays = arraysByFreeSpace(world).sort((a, b) => rankOf(a) - rankOf(b));
  const array = arrays.find((it) => checkNewLun(world, { name, array: it, sizeMB }, to) === null);
  return { name, sizeMB, array: array ?? arrays.at(0) ?? 'array:0' };
};

/**
 * Returns the name of a dependent of a LUN: a virtual machine, a guest cluster, the cluster whose witness it is, or a
 * disk mounted on it.
 */
export const dependentOfLun = (world: ReadWorld, id: LunId): string | null => {
  const { vms, incoming, witness, cluster, virtualCenter, replicas } = world.luns[id];
  const vm = vms.at(0) ?? incoming.at(0) ?? replicas?.[0];
  if (vm !== undefined) return world.vms[vm].name;
  if (witness) return world.clusters[cluster!].name;
  const user =
    Object.values(world.guestClusters).find(({ lun }) => lun === id) ??
    readAll(world.luns).find((lun) => lun.mountedUnder === id);
  return user?.name ?? virtualCenter;
};

/** Like `dependentOfLun`, but falls back to the disk that holds the LUN's mount point. */
export const userOfLun = (world: ReadWorld, id: LunId): string | null => {
  const { mountedUnder } = world.luns[id];
  return dependentOfLun(world, id) ?? (mountedUnder && world.luns[mountedUnder].name);
};

/** Whether a cluster can release an unused disk now. */
export const checkMayLeave = (world: ReadWorld, id: LunId): CheckResult => {
  const { cluster } = world.luns[id];
  if (cluster === null) return null;
  const disk = diskOf(world, id);
  return (
    checkClusterIsUp(world, cluster, 'lun') ??
    (disk &&
      (checkSettled(world, world.resources[disk].group, 'lun') ??
        checkOwnerAnswers(world, world.resources[disk].group, 'lun')))
  );
};
