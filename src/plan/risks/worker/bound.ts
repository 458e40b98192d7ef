/**
 * Proves, without a play, that all machines restart after the loss of two hosts of a cluster. The proof covers only
 * what it lists; any other case must be played. `bound.test.ts` compares it with the plays.
 */
import { guaranteedMB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { longestMs, staysDown, type CaseCell } from '../model/analysis.ts';
import { roleOf } from '../../../simulation/domain/roles/settings.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { obstacleOn } from '../../../simulation/engine/checks/obstacles.ts';
import { isPossibleOwner } from '../../../simulation/engine/cluster/groups/failover-policy.ts';
import { isActiveNode } from '../../../simulation/engine/cluster/resources/resource.ts';
import { freeMemoryMB } from '../../../simulation/engine/hardware/free-memory.ts';
import { freeSpaceMB } from '../../../simulation/engine/hardware/lun-space.ts';
import { accessOf } from '../../../simulation/engine/hardware/shared-volume.ts';
import { runningLimit } from '../../../simulation/engine/hyperv/virtual-machine.ts';
import { readEach } from '../../../simulation/engine/kernel/small-tables.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf } from '../../../lib/format/numbers.ts';

/** The pairs among this many of the slowest hosts, and as many of the fullest, are played for their times. */
const SAMPLED_HOSTS = 3;

/** What a node's connections depend on. */
const wiringOf = ({ site, nics, cuts, jitters, guestNetwork, guestLink }: Host): string =>
  JSON.stringify([
    site,
    cuts,
    jitters,
    guestNetwork,
    guestLink,
    nics.map((it) => [it.network, it.link, it.subnet]),
  ]);

/** Whether no group is moving, or waiting for a start that would take memory. */
const isAtRest = (world: World, { groups, updateRun }: Cluster): boolean =>
  updateRun === null &&
  readEach(world.groups, groups).every(
    (it) => it.work.kind === 'none' && it.retryAt === null && !it.parked && !it.stranded,
  );

/** Whether any node can take over the volumes and the core group, and none differs in what it reaches. */
const isUniform = (world: World, cluster: Cluster, hosts: readonly Host[]): boolean =>
  can(cluster.os, 'failoverByMemory') &&
  cluster.quorumModel !== 'DO' &&
  cluster.forced === null &&
  Object.keys(world.faults).length === 0 &&
  Object.values(world.jobs).every(({ state }) => state !== 'running') &&
  new Set(hosts.map(wiringOf)).size === 1 &&
  readEach(world.luns, cluster.volumes).every(
    (lun) =>
      lun.kind === 'csv' && !lun.inPool && hosts.every(({ id }) => accessOf(lun, id)?.how === 'direct'),
  ) &&
  cluster.groups.every(
    (id) => world.groups[id].kind === 'vm' || hosts.every(({ node }) => isPossibleOwner(world, id, node!)),
  );

/** Whether only memory decides where a machine restarts, and nothing else depends on the machine. */
const restartsAnywhere = (world: World, vm: Vm, hosts: readonly Host[]): boolean => {
  if (vm.group === null || vm.guestCluster !== null || vm.replica) return false;
  const group = world.groups[vm.group];
  const { inSet, needsSets, affinityRule } = roleOf(group);
  return (
    [group.preferredOwners, group.antiAffinity, group.failoverTimes, needsSets].every(
      (it) => it.length === 0,
    ) &&
    (inSet ?? affinityRule) === null &&
    group.resources.every((id) => world.resources[id].vm === vm.id) &&
    vm.luns.every((id) => world.luns[id].kind === 'csv' && world.luns[id].growth === null) &&
    Object.values(world.servers).every((server) => server.vm !== vm.id) &&
    hosts.every(
      ({ id, node }) =>
        isPossibleOwner(world, group.id, node!) && (obstacleOn(world, vm, id)?.kind ?? 'memory') === 'memory',
    )
  );
};

/** Whether the loss of a host stops only its own machines, and no application for good. */
const isContained = ({ vms }: World, host: Host, { verdict, machines, applications }: CaseCell): boolean => {
  const own = new Set(host.vms.map((id) => vms[id].name));
  return (
    verdict !== 'unknown' && machines.every(({ name }) => own.has(name)) && !applications.some(staysDown)
  );
};

export class LossBound {
  /** The hosts whose pairs are played in any case. */
  readonly sample: ReadonlySet<HostId>;
  readonly #cluster: Cluster;
  /** The machines that restart after the loss of their own host, and could do so on any node. */
  readonly #movable = new Set<VmId>();
  readonly #isAtRest = new WeakMap<World, boolean>();

  /** `alone` returns the played loss of one host. */
  constructor(world: World, cluster: Cluster, alone: (host: Host) => CaseCell) {
    const hosts = cluster.nodes.flatMap((id) =>
      isActiveNode(world, id) ? world.hosts[world.nodes[id].host] : [],
    );
    const holds = isUniform(world, cluster, hosts) && hosts.every((it) => isContained(world, it, alone(it)));
    const first = (by: (host: Host) => number) =>
      holds ? hosts.toSorted((a, b) => by(b) - by(a)).slice(0, SAMPLED_HOSTS) : [];
    const slowest = first((host) => longestMs(alone(host).machines));
    const fullest = first((host) => sumOf(host.vms, (id) => world.vms[id].ramMB));
    this.sample = new Set([...slowest, ...fullest].map(({ id }) => id));
    this.#cluster = cluster;
    for (const host of holds ? hosts : []) {
      const back = new Set(alone(host).machines.flatMap((it) => (staysDown(it) ? [] : it.name)));
      for (const vm of readEach(world.vms, host.vms))
        if (back.has(vm.name) && restartsAnywhere(world, vm, hosts)) this.#movable.add(vm.id);
    }
  }

  /**
   * Returns the machines that go down with `lost`, if all of them are certain to restart; otherwise null. `world` is the
   * datacenter at the failure, which may be after an evacuation.
   */
  restarting(world: World, lost: readonly Host[]): Vm[] | null {
    const cluster = world.clusters[this.#cluster.id];
    const vms = lost
      .flatMap(({ id }) => readEach(world.vms, world.hosts[id].vms))
      .filter((vm) => isActive(vm.phase));
    if (vms.length === 0 || !vms.every(({ id, outage }) => this.#movable.has(id) && outage === null))
      return null;
    const left = cluster.nodes.filter(
      (id) => isActiveNode(world, id) && !lost.some(({ node }) => node === id),
    );
    const voters = cluster.votes?.voters ?? cluster.nodes;
    // The witness counts as a vote that is lost.
    const hasMajority = 2 * left.filter((id) => voters.includes(id)).length > voters.length + 1;
    const takers = left.flatMap((id) => (world.nodes[id].paused ? [] : world.hosts[world.nodes[id].host]));
    const sizes = vms.map((vm) => vmMemoryMB(Math.max(vm.ramMB, guaranteedMB(vm))));
    const [neededMB, largestMB] = [sumOf(sizes, (it) => it), Math.max(...sizes)];
    // A node is full only with less free memory than the largest machine needs, so at most that much is wasted on each.
    // The cluster chooses a node that is not full. The second `neededMB` is for migrations, which take memory twice.
    const usableMB = sumOf(takers, ({ id }) => freeMemoryMB({ world }, id) - largestMB);
    const fits =
      usableMB >= 2 * neededMB &&
      takers.every((host) => host.vms.length + vms.length <= runningLimit(world, host)) &&
      [...new Set(vms.flatMap(({ luns }) => luns))].every((lun) => freeSpaceMB(world, lun) >= largestMB);
    if (!this.#isAtRest.has(world)) this.#isAtRest.set(world, isAtRest(world, cluster));
    return hasMajority && fits && this.#isAtRest.get(world) ? vms : null;
  }
}
