/** Why a host gets zero stars. The conditions are those of VMM; the sentences are our own. */
import { hostOs } from '../../../domain/versions/cluster-os.ts';
import type { ClusterId, HostId, VmId } from '../../../domain/ids.ts';
import type { HostRating, PlannedVm, RatedResource, ZeroStarReason } from '../../../domain/load/placement.ts';
import { refusalText } from '../../../domain/refusals.ts';
import { reasonAndNext } from '../../../domain/refusals/refusal-info.ts';
import { limitedRefusal } from '../../../domain/vmware/limits.ts';
import type { Load } from '../../../domain/load/utilization.ts';
import { can } from '../../../domain/versions/versions.ts';
import { adapterObstacle, lacksIso } from '../../../domain/machines/vm-devices.ts';
import { formatCount, formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { hasSubnetOf } from '../../hardware/network.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { runningLimit } from '../../hyperv/virtual-machine.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkGroupTarget } from '../../checks/cluster-checks.ts';
import { checkProcessorsFit } from '../../checks/live-checks.ts';
import { checkVmotionTarget, checkSameHypervisor } from '../vmware/vmotion-checks.ts';
import { reservesOf } from './score.ts';
import type { PlacementContext } from './context.ts';
import { checkRunsVersionOf } from '../../checks/vm-version.ts';

/** A virtual machine that is to be placed. `id` and `cluster` are null for one that is only planned. */
export type PlacementCandidate = PlannedVm & { id: VmId | null; name: string; cluster: ClusterId | null };

type Placement = {
  site: PlacementContext;
  host: ReadWorld['hosts'][string];
  machines: readonly PlacementCandidate[];
  demand: Load;
  use: HostRating['use'];
};
type Reasons = (ZeroStarReason | false)[];
type Kind = ZeroStarReason['kind'];

const blocks = (kind: Kind, text: string): ZeroStarReason => ({ kind, text, blocks: true });
const warns = (kind: Kind, text: string): ZeroStarReason => ({ kind, text, blocks: false });

export const availableMB = (world: ReadWorld, host: HostId): number =>
  Math.max(0, freeMemoryMB({ world }, host) - reservesOf(world, host).memoryMB);

/** A host that is unavailable needs no further reason. */
const unavailable = ({ site: { world }, host, machines }: Placement): ZeroStarReason | null => {
  const { name, node } = host;
  if (host.power.kind !== 'on' || host.vmms === 'stopped')
    return blocks('notResponding', `${name} does not respond.`);
  if (host.maintenance !== null) return blocks('maintenance', `${name} is in maintenance mode.`);
  if (host.goingDown !== null) return blocks('notAccepting', `${name} is shutting down.`);
  if (node === null || !machines.some(({ highlyAvailable }) => highlyAvailable)) return null;
  if (!isActiveNode(world, node) || world.nodes[node].leaving !== null)
    return blocks('notAccepting', `${name} is not an active node of its cluster.`);
  return world.nodes[node].paused ? blocks('notAccepting', `${name} is paused.`) : null;
};

/** A planned virtual machine has no hypervisor yet, but most library items are for Hyper-V. */
const otherHypervisor = ({ site: { world }, host, machines }: Placement): ZeroStarReason | null => {
  for (const { id } of machines) {
    const refusal = id && checkSameHypervisor(world.vms[id], host);
    if (refusal) return blocks('hypervisor', reasonAndNext(refusalText(refusal)));
  }
  if (host.esx === null || machines[0].id !== null) return null;
  return host.esx.credentials
    ? warns('hypervisor', `${host.name} runs VMware ESX, and takes only blank disks and copies from ESX.`)
    : blocks('hypervisor', refusalText(limitedRefusal(host.name, 'host')).reason);
};

const RESERVED: readonly [RatedResource, string][] = [
  ['cpu', 'use its CPU reserve'],
  ['disk', 'exceed its maximum disk I/O'],
  ['network', 'use its network reserve'],
];

const capacity = ({ site: { world }, host, machines, demand, use }: Placement): Reasons => {
  const freeMB = availableMB(world, host.id);
  const who = machines.length === 1 ? `${machines[0].name} needs` : 'the virtual machines need';
  const limit = runningLimit(world, host);
  return [
    demand.memoryMB > freeMB &&
      blocks(
        'memory',
        `${host.name} has ${formatCount(freeMB)} MB of memory available; ${who} ${formatCount(demand.memoryMB)} MB.`,
      ),
    host.vms.length + host.shells.length + machines.length > limit &&
      blocks('tooManyVms', `${host.name} can run at most ${limit} virtual machines.`),
    ...RESERVED.map(([it, what]) => use[it] > 1 && warns('reserve', `${host.name} would ${what}.`)),
  ];
};

const hardware = ({ site: { world }, host }: Placement, vm: PlacementCandidate): Reasons => {
  const unfit = vm.id !== null && checkProcessorsFit(world, vm.id, host.id);
  const cluster = host.cluster === null ? null : world.clusters[host.cluster];
  const otherVersion = vm.id !== null && checkRunsVersionOf(world, vm.id, host.id);
  const has = formatQuantity(host.logicalCpus, 'logical processor');
  return [
    vm.vcpus > host.logicalCpus &&
      blocks('processors', `${host.name} has ${has}; ${vm.name} needs ${vm.vcpus}.`),
    unfit ? blocks('processors', refusalText(unfit).reason) : false,
    otherVersion ? blocks('configurationVersion', reasonAndNext(refusalText(otherVersion))) : false,
    vm.dynamicMemory === true &&
      !can(hostOs(host, cluster), 'dynamicMemory') &&
      blocks('dynamicMemory', `${host.name} does not support Dynamic Memory, which ${vm.name} uses.`),
    vm.id !== null &&
      lacksIso(world.vms[vm.id], host.id) &&
      blocks('isoImage', `${host.name} cannot open the ISO image in the DVD drive of ${vm.name}.`),
  ];
};

const network = ({ site: { world }, host }: Placement, { id, name }: PlacementCandidate): Reasons => {
  if (id !== null && adapterObstacle(world.vms[id]) === 'disconnected') return [];
  if (id !== null && !hasSubnetOf(world, host, world.vms[id]))
    return [warns('virtualNetwork', `${host.name} is not on the subnet ${world.vms[id].subnet} of ${name}.`)];
  if (host.guestNetwork && host.guestLink) return [];
  const which = host.guestNetwork ? 'working' : 'virtual';
  return [warns('virtualNetwork', `${host.name} has no ${which} network for ${name}.`)];
};

const staysInCluster = ({ cluster }: PlacementCandidate, host: Placement['host']): boolean =>
  cluster !== null && cluster === host.cluster;

/** Inside its cluster, a virtual machine keeps its disks and follows the rules of its group. */
const storage = ({ site, host }: Placement, vm: PlacementCandidate): Reasons => {
  const { world } = site;
  if (host.esx !== null) {
    const refusal = checkVmotionTarget(world, world.vms[vm.id!], host);
    return refusal ? [blocks('notAccepting', refusalText(refusal).reason)] : [];
  }
  if (staysInCluster(vm, host)) {
    const refusal = checkGroupTarget(world, world.vms[vm.id!].group!, host.id, vm.name);
    return refusal ? [blocks('notAccepting', refusalText(refusal).reason)] : [];
  }
  const needMB = vm.diskMB + reservesOf(world, host.id).diskSpaceMB;
  return [
    site.spaceMB(host.id, vm.highlyAvailable) < needMB &&
      blocks(
        'diskSpace',
        `No volume on ${host.name} has ${formatMB(needMB)} free, and no LUN of that size can be added.`,
      ),
  ];
};

/** A move inside a cluster adds nothing to the cluster's load. */
const availability = ({ site, host, machines }: Placement): Reasons => {
  const added = machines.filter((vm) => vm.highlyAvailable && !staysInCluster(vm, host));
  if (added.length === 0) return [];
  if (host.cluster === null)
    return [
      warns(
        'notClustered',
        `${host.name} is not in a cluster, so ${added[0].name} would not be highly available there.`,
      ),
    ];
  const { name, os, reserveNodes } = site.world.clusters[host.cluster];
  const why = can(os, 'overcommitChecks')
    ? 'no check of VMM proves that it could'
    : 'counted in slots, it could not';
  const failures = formatQuantity(reserveNodes, 'node failure');
  return [
    site.wouldOverCommit(
      host.id,
      added.map(({ ramMB }) => ramMB),
    ) &&
      warns(
        'overCommitted',
        `${name} would be over-committed: ${why} restart all virtual machines after ${failures}.`,
      ),
  ];
};

/** Each kind of reason is given once, for the first virtual machine to which it applies. Those that block come first. */
export const zeroStarReasons = (placement: Placement): ZeroStarReason[] => {
  const { host, machines } = placement;
  if (machines.length === 0) return [blocks('currentHost', `${host.name} is the current host.`)];
  const other = otherHypervisor(placement);
  const only = other?.blocks ? other : (unavailable(placement) ?? other);
  if (only !== null) return [only];
  const ofEach = machines.flatMap((vm) => [hardware, storage, network].flatMap((it) => it(placement, vm)));
  return [...capacity(placement), ...ofEach, ...availability(placement)]
    .filter((reason) => reason !== false)
    .filter(({ kind }, i, all) => kind === 'reserve' || all.findIndex((it) => it.kind === kind) === i)
    .sort((a, b) => Number(b.blocks) - Number(a.blocks));
};
