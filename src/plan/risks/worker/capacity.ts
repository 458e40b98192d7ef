/**
 * Calculates what each imported cluster needs and has without its largest host, from the engine's records and the
 * measured use.
 */
import { vmsLackingCapacity, type ImportEvidence } from '../../../simulation/domain/import/evidence.ts';
import { guaranteedMB, parentMB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import type { Cluster, Node } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { priorityOf } from '../../../simulation/domain/roles/settings.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { VERSIONS, can } from '../../../simulation/domain/versions/versions.ts';
import type { ClusterCapacity } from '../model/analysis.ts';
import { isPossibleOwner, startsAfter } from '../../../simulation/engine/cluster/groups/failover-policy.ts';
import { isActiveNode } from '../../../simulation/engine/cluster/resources/resource.ts';
import { freeMemoryMB } from '../../../simulation/engine/hardware/free-memory.ts';
import { hasProcessorsFor } from '../../../simulation/engine/hyperv/processors.ts';
import { runningLimit } from '../../../simulation/engine/hyperv/virtual-machine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sum, sumOf } from '../../../lib/format/numbers.ts';
import type { Origins } from './imported.ts';
import { moreMachines, type TargetNode } from './more-machines.ts';
import { processorsWithout } from './processors.ts';

type Member = { node: Node; host: Host; receives: boolean; vms: Vm[] };

/** Restores the exported memory demand, on which the margin is based. The simulation varies it hourly. */
const withDemandOf = (designed: Scenario['vms'], vm: Vm): Vm => {
  const designedDemandMB = designed[Number(vm.id.split(':')[1]) - 1]?.dynamicMemory?.demandMB;
  return vm.dynamicMemory && designedDemandMB
    ? { ...vm, dynamicMemory: { ...vm.dynamicMemory, demandMB: [designedDemandMB] } }
    : vm;
};

/** Returns a machine's memory. With Dynamic Memory, that follows its mean demand, in Hyper-V's steps of 2 MB. */
const assignedMB = (vm: Vm): number => {
  if (vm.dynamicMemory === null) return guaranteedMB(vm);
  const { demandMB, bufferPercent, maximumMB } = vm.dynamicMemory;
  const wantedMB = (sum(demandMB) / demandMB.length) * (1 + bufferPercent / 100);
  return Math.max(guaranteedMB(vm), Math.min(maximumMB, 2 * Math.round(wantedMB / 2)));
};

const takesMB = (vm: Vm): number => vmMemoryMB(assignedMB(vm));
const grownMB = (vm: Vm): number => takesMB(vm) - vmMemoryMB(guaranteedMB(vm));
const usableMBOf = ({ host }: Member): number => host.ramMB - parentMB(host);

const takerOf = (world: World, own: Member, members: readonly Member[]): TargetNode => {
  const others = members.filter((it) => it.receives && it !== own);
  const { randomizeOwners } = world.clusters[own.node.cluster];
  const movers = own.vms.flatMap((vm) => {
    if (vm.group === null) return [];
    const group = world.groups[vm.group];
    const owners = others.filter(({ node }) => isPossibleOwner(world, group.id, node.id));
    // Without another owner, the machine stays down however much memory is free, and the verdict says so.
    if (owners.length === 0) return [];
    const able = owners.filter(({ host }) => hasProcessorsFor(host, vm));
    const isSteered =
      group.preferredOwners.length + group.antiAffinity.length > 0 || group.role?.affinityRule;
    return {
      takesMB: takesMB(vm),
      priority: priorityOf(group),
      to: able.length < others.length ? able.map((it) => members.indexOf(it)) : null,
      takesRoomiest: randomizeOwners && !isSteered && able.length === others.length,
      isPlain: !isSteered && able.length === others.length && startsAfter(group, 'nodeLoss'),
    };
  });
  return {
    freeMB: freeMemoryMB({ world }, own.host.id) - sumOf(own.vms, grownMB),
    receives: own.receives,
    running: own.vms.length,
    movers,
    isPlain: randomizeOwners && movers.every(({ isPlain }) => isPlain),
  };
};

/**
 * Whether memory alone decides a failover. Before 2012 R2, nodes are tried regardless of memory. Hard rules can forbid
 * a node that has enough.
 */
const isUpToMemory = ({ groups }: World, { os, groups: own, roleSettings }: Cluster): boolean =>
  can(os, 'failoverByMemory') &&
  own.every((id) => {
    const { antiAffinity, role } = groups[id];
    return !role?.affinityRule?.hard && !(roleSettings?.hardAntiAffinity && antiAffinity.length > 0);
  });

/** Returns how many more machines fit, each of the running machines' median size. */
const moreIn = (world: World, cluster: Cluster, members: readonly Member[]): ClusterCapacity['more'] => {
  if (!isUpToMemory(world, cluster)) return null;
  const sizes = members.flatMap(({ vms }) => vms.map(assignedMB)).toSorted((a, b) => a - b);
  const sizeMB = sizes[Math.floor(sizes.length / 2)];
  const added = {
    takesMB: vmMemoryMB(sizeMB),
    priority: priorityOf({}),
    to: null,
    takesRoomiest: cluster.randomizeOwners,
  };
  const max = Math.min(...members.map(({ host }) => runningLimit(world, host)));
  const takers = members.map((it) => takerOf(world, it, members));
  const { count, isExact } = moreMachines(takers, added, max);
  // A machine that has grown restarts with less, so more may fit.
  return { count, isExact: isExact && members.every(({ vms }) => sumOf(vms, grownMB) === 0), sizeMB };
};

const capacityOf = (
  world: World,
  cluster: Cluster,
  evidence: readonly ImportEvidence[],
  origins: Origins,
): ClusterCapacity | [] => {
  const { vms: designed = [] } = origins;
  const members = cluster.nodes.map((id): Member => {
    const [node, host] = [world.nodes[id], world.hosts[world.nodes[id].host]];
    const vms = host.vms
      .map((vm) => withDemandOf(designed, world.vms[vm]))
      .filter(({ phase }) => isActive(phase));
    // A failover takes groups of equal priority in the cluster's order.
    const placeOf = ({ group }: Vm) => cluster.groups.indexOf(group!);
    return {
      node,
      host,
      receives: isActiveNode(world, id) && !node.paused,
      vms: vms.toSorted((a, b) => placeOf(a) - placeOf(b)),
    };
  });
  const running = members.flatMap(({ vms }) => vms);
  const staying = (it: Member) => sumOf(it.vms, (vm) => (vm.group === null ? takesMB(vm) : 0));
  const [lost, ...left] = members
    .filter(({ receives }) => receives)
    .toSorted((a, b) => usableMBOf(b) - usableMBOf(a) || staying(a) - staying(b));
  if (left.length === 0 || running.length === 0) return [];
  const withoutRoom = vmsLackingCapacity(evidence);
  const waiting = Object.values(world.vms).filter(
    ({ name, phase }) => withoutRoom.has(name) && !isActive(phase),
  );
  const all = [...running, ...waiting];
  const more = moreIn(world, cluster, members);
  const uses = evidence.filter(({ topic }) => topic === 'host-use');
  const { share = null, moreHosts = 0 } = processorsWithout(world, cluster, origins, 1) ?? {};
  const largestMB = left[0].host.ramMB;
  const usedMB = uses.find(({ host }) => host === lost.host.name)?.neededMB ?? 0;
  const minUseOf = (vm: Vm) => usedMB - sumOf(lost.vms, (it) => (it === vm ? 0 : takesMB(it)));
  return {
    cluster: cluster.name,
    host: lost.host.name,
    machines: all.length,
    assigned: { neededMB: sumOf(all, takesMB) - staying(lost), leftMB: sumOf(left, usableMBOf) },
    largestMB,
    oversized: all.flatMap((vm) =>
      vm.group !== null && vm.ramMB > largestMB
        ? { name: vm.name, ramMB: vm.ramMB, usesMore: minUseOf(vm) > largestMB }
        : [],
    ),
    processors: share,
    ...(moreHosts > 0 && members.length + moreHosts <= VERSIONS[cluster.os].nodes && { moreHosts }),
    more: more && waiting.length > 0 ? { ...more, count: 0, isExact: true } : more,
  };
};

/** Returns each cluster's capacity. Clusters without a running machine or a second usable host are left out. */
export const capacitiesIn = (
  world: World,
  evidence: readonly ImportEvidence[],
  origins: Origins,
): ClusterCapacity[] =>
  Object.values(world.clusters).flatMap((cluster) => {
    const own = evidence.filter((it) => it.cluster === cluster.name);
    return capacityOf(world, cluster, own, origins);
  });
