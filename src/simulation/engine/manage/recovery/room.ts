/** Finds a host with the memory and the space for a machine that is restored or reinstalled (R-2109). */
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { HostId, LunId } from '../../../domain/ids.ts';
import { keepsDataElsewhere } from '../../../domain/machines/encryption.ts';
import { isLocalDisks } from '../../../domain/storage/local-disks.ts';
import { checkNewLun, planLun } from '../../checks/lun-checks.ts';
import { checkRunsVersionOf } from '../../checks/vm-version.ts';
import { isEligible } from '../../cluster/groups/failover-policy.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import { lunsOfOwner } from '../../cluster/storage/presentation.ts';
import { answers, isController, needsDirectory } from '../../hardware/directory.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import { freeSpaceMB } from '../../hardware/lun-space.ts';
import { unallocatedMB, type NewLun } from '../../hardware/new-lun.ts';
import { isOnDamagedStorage } from '../../hyperv/lost-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { Machine } from '../moving/route.ts';
import { checkSpaceAtTarget, defaultLunMB, isSharedVolume, ownerAt, storedMB } from '../moving/storage.ts';
import { checkHostInService, whyTooLimited } from '../moving/target.ts';
import { hostsAtLocation } from '../replica/ends.ts';
import type { QueueJob } from './queues.ts';
import { cachedIn } from '../../../../lib/cached-in.ts';

/** Where a machine's files go: to its own LUNs, to another LUN, or to a new one. */
export type RebuildPlace = { host: HostId; to: 'home' | LunId | NewLun };

export const memoryFor = (vm: Machine): number => (vm.loss!.resumes ? vmMemoryMB(guaranteedMB(vm)) : 0);

/** Whether a machine is a domain controller whose cluster cannot start without one (R-1302). */
const isLockedOut = (world: ReadWorld, vm: Machine): boolean => {
  const cluster = vm.group && world.groups[vm.group].cluster;
  if (!cluster || world.clusters[cluster].component !== null || !needsDirectory(world, cluster)) return false;
  return isController(world, vm.id) && !answers(world, 'directory');
};

/** The hosts that could run a machine from its own LUNs. A group with other machines stays where it is. */
const homeHostsOf = (world: ReadWorld, { group, lastHost }: Machine): IteratorObject<HostId> => {
  if (group === null) return [lastHost].values();
  const { cluster, owner } = world.groups[group];
  const nodes = owner !== null && vmsOf(world, group).length > 1 ? [owner] : world.clusters[cluster].nodes;
  return nodes.values().map((node) => world.nodes[node].host);
};

const isHome = (world: ReadWorld, { group, lastHost }: Machine, host: HostId): boolean => {
  if (group === null) return host === lastHost;
  const { cluster, owner } = world.groups[group];
  const isTied = owner !== null && vmsOf(world, group).length > 1;
  return isTied ? world.nodes[owner].host === host : world.hosts[host].cluster === cluster;
};

/** Whether a machine's own place will not return before new hardware has arrived. */
export const lacksHome = (world: ReadWorld, vm: Machine): boolean =>
  isOnDamagedStorage(world, vm) || homeHostsOf(world, vm).every((host) => world.hosts[host].damage);

/** A host's storage for the machines of others: its emptiest LUN, and the size of the largest LUN that it could get. */
type Offer = { lun: LunId | null; largestMB: number };

/** The room of a datacenter at one instant, less the memory and space that are promised to the machines under way. */
export class Room {
  readonly #world: ReadWorld;
  readonly #promised = new Map<HostId, number>();
  readonly #forStates = new Map<LunId, number>();
  readonly #offers = new Map<HostId, Offer>();
  readonly #free = new Map<HostId, number>();
  #hosts: HostId[] | undefined;
  #hasHosts: boolean | undefined;

  constructor(world: ReadWorld, jobs: readonly QueueJob[]) {
    this.#world = world;
    for (const { queue } of jobs)
      for (const vm of queue.running) {
        const { host, lun } = world.vms[vm].loss!.rebuild!.work!;
        this.take(world.vms[vm], host, lun);
      }
  }

  take(vm: Machine, host: HostId | null, lun: LunId | null): void {
    if (host === null || vm.fromStore?.host === host) return;
    // Its files have their space already, but its saved state gets its own only when it starts.
    if (lun) this.#forStates.set(lun, (this.#forStates.get(lun) ?? 0) + vm.ramMB);
    this.#promised.set(host, (this.#promised.get(host) ?? 0) + memoryFor(vm));
    this.#offers.clear();
  }

  /** A machine goes elsewhere only while its own place is gone. `isReached`: whether a host reaches the store. */
  placeFor(vm: Machine, isReached: (host: HostId) => boolean): RebuildPlace | null {
    const world = this.#world;
    const fits = (host: HostId) =>
      (vm.fromStore?.host === host || this.#freeOn(host) >= memoryFor(vm)) && isReached(host);
    const isOutside = isLockedOut(world, vm);
    // Every host that boots makes all waiting machines look again, long before its cluster has formed.
    this.#hasHosts ??= allOf(world.hosts).some(
      ({ id, power, node }) => power.kind === 'on' && (!node || joinsClusterOn(world, id)),
    );
    if (!this.#hasHosts && !isOutside && vm.group !== null) return null;
    // A machine that runs from its store can wait for its own place.
    if (isOutside || lacksHome(world, vm)) return vm.fromStore ? null : this.#elsewhere(vm, fits, isOutside);
    // Asked first, because the refusal for a stopped cluster diagnoses it, which is slow.
    if (vm.group !== null && world.clusters[world.groups[vm.group].cluster].component === null) return null;
    const isAble = (host: HostId) =>
      fits(host) &&
      checkHostInService(world, vm, host, vm.group !== null) === null &&
      (vm.group === null || isEligible(world, vm.group, world.hosts[host].node!)) &&
      vm.luns.every((lun) => reachesLun(world, host, world.luns[lun]));
    const host =
      isHome(world, vm, vm.lastHost) && isAble(vm.lastHost)
        ? vm.lastHost
        : this.#emptiestFirst([...homeHostsOf(world, vm)]).find(isAble);
    return host ? { host, to: 'home' } : null;
  }

  /** Without this, a machine has no place. */
  hasMemoryFor(vm: Machine): boolean {
    return (
      vm.fromStore !== undefined ||
      allOf(this.#world.hosts).some(
        ({ id, power }) => power.kind !== 'off' && this.#freeOn(id) >= memoryFor(vm),
      )
    );
  }

  /** A machine that runs from a store needs neither storage nor a cluster. */
  hostFor(vm: Machine, isReached: (host: HostId) => boolean): HostId | null {
    const world = this.#world;
    const able = allOf(world.hosts).flatMap(({ id, power, esx, lacks, maintenance, goingDown }) =>
      power.kind === 'on' && !esx === !vm.esx && !lacks && maintenance === null && goingDown === null
        ? id
        : [],
    );
    const isAble = (host: HostId) =>
      this.#freeOn(host) >= memoryFor(vm) &&
      isReached(host) &&
      !whyTooLimited(world, vm, host) &&
      !checkRunsVersionOf(world, vm.id, host);
    return [...able.filter((it) => it === vm.lastHost), ...this.#emptiestFirst(able)].find(isAble) ?? null;
  }

  #freeOn(host: HostId): number {
    return (
      cachedIn(this.#free, host, () => freeMemoryMB({ world: this.#world }, host)) -
      (this.#promised.get(host) ?? 0)
    );
  }

  #emptiestFirst(hosts: readonly HostId[]): HostId[] {
    return hosts.toSorted((a, b) => this.#freeOn(b) - this.#freeOn(a));
  }

  /** `isOutside`: the machine may run on a node without being part of its cluster, which is down. */
  #elsewhere(vm: Machine, fits: (host: HostId) => boolean, isOutside: boolean): RebuildPlace | null {
    const world = this.#world;
    if (vm.esx || keepsDataElsewhere(vm)) return null;
    this.#hosts ??= allOf(world.hosts).flatMap((it) =>
      it.power.kind === 'on' && !it.esx && !it.lacks && it.maintenance === null ? it.id : [],
    );
    const ofReplica = vm.replica ? hostsAtLocation(world, vm.replica) : [];
    for (const host of this.#emptiestFirst(this.#hosts.filter((it) => fits(it) && !ofReplica.includes(it)))) {
      const clustered = joinsClusterOn(world, host);
      const isIdleNode = world.hosts[host].node !== null && !clustered;
      if ((isIdleNode && !isOutside) || checkHostInService(world, vm, host, clustered)) continue;
      const to = this.#storageOn(vm, host, clustered);
      if (to && !whyTooLimited(world, vm, host) && !checkRunsVersionOf(world, vm.id, host))
        return { host, to };
    }
    return null;
  }

  #storageOn(vm: Machine, host: HostId, clustered: boolean): LunId | NewLun | null {
    const world = this.#world;
    const { lun, largestMB } = cachedIn(this.#offers, host, () => offerOf(world, host, clustered));
    const freeMB = lun ? freeSpaceMB(world, lun) - (this.#forStates.get(lun) ?? 0) : 0;
    if (lun && !vm.luns.includes(lun) && !checkSpaceAtTarget(world, vm, '', freeMB)) return lun;
    if (storedMB(vm) > largestMB) return null;
    const owner = ownerAt(world, { to: host, clustered });
    const newLun = planLun(world, defaultLunMB(world, vm), owner, `LUN ${vm.name}`);
    return !checkNewLun(world, newLun, owner) && mayUse(world, host, world.arrays[newLun.array])
      ? newLun
      : null;
  }
}

export const joinsClusterOn = ({ hosts, clusters }: ReadWorld, host: HostId): boolean => {
  const { cluster } = hosts[host];
  return cluster !== null && clusters[cluster].component !== null;
};

/** The disks inside one host are of no use to another. */
const mayUse = (world: ReadWorld, host: HostId, array: ReadWorld['arrays'][string]): boolean =>
  !array.dataLost &&
  !array.pool &&
  array.site === world.hosts[host].site &&
  (!isLocalDisks(array) || array.luns.some((lun) => world.luns[lun].mountedOn === host));

const offerOf = (world: ReadWorld, host: HostId, clustered: boolean): Offer => {
  const own = clustered
    ? world.clusters[world.hosts[host].cluster!].volumes.map((lun) => world.luns[lun]).filter(isSharedVolume)
    : lunsOfOwner(world, { host }).filter((it) => !it.passThrough && !it.blank && it.mountedUnder === null);
  const [emptiest] = own
    .filter((lun) => reachesLun(world, host, lun) && lun.maintenance === null)
    .sort((a, b) => freeSpaceMB(world, b.id) - freeSpaceMB(world, a.id));
  const arrays = allOf(world.arrays).filter((array) => mayUse(world, host, array));
  return {
    lun: emptiest?.id ?? null,
    largestMB: Math.max(0, ...arrays.map(({ id }) => unallocatedMB(world, id))),
  };
};
