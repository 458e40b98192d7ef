/** Automatic placement: chooses the node for a virtual machine that must leave its host. */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { RefusalCode } from '../../../domain/refusals.ts';
import { addLoad } from '../../../domain/load/utilization.ts';
import { breaksRule } from '../../cluster/groups/affinity.ts';
import { rivals } from '../../cluster/groups/failover-policy.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import { hasSubnetOf, reachesGuest, whyConnectionRefused } from '../../hardware/network.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import { assignedMB, balloonedMB } from '../../hyperv/memory.ts';
import { vmsMovingWith } from '../../hyperv/migration-forecast.ts';
import { hasProcessorsFor } from '../../hyperv/processors.ts';
import { isFull } from '../../hyperv/virtual-machine.ts';
import { lacksIso } from '../../../domain/machines/vm-devices.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { momentNow } from '../../load/present.ts';
import {
  byRank,
  carriedBy,
  demandOf,
  placementOf,
  reservesOf,
  placementScoreOf,
  utilizationOf,
} from './score.ts';
import { liveLimit, liveNow } from '../../checks/in-flight.ts';
import { busyWith, checkLive, checkProcessorsFit } from '../../checks/live-checks.ts';
import type { CheckResult } from '../../checks/command-rule.ts';
import { whyNotTo, whyStays } from '../../checks/reasons.ts';
import { checkMigration } from '../../checks/vm-checks.ts';

type PlacementResult = { to: HostId } | { wait: true } | { why: string };

/** Refusals that clear up without intervention, so the caller tries again later. */
const TRANSIENT_REFUSALS: ReadonlySet<RefusalCode> = new Set<RefusalCode>([
  'operation-pending',
  'no-quorum',
  'no-directory-to-form',
]);
export const passes = (refusal: CheckResult): boolean =>
  refusal !== null && TRANSIENT_REFUSALS.has(refusal.because);

const seeksNetwork = (world: ReadWorld, vm: ReadWorld['vms'][string]): boolean =>
  vm.queued !== undefined &&
  Object.values(world.hosts).some(
    (host) =>
      host.cluster === world.hosts[vm.lastHost].cluster &&
      host.power.kind === 'on' &&
      reachesGuest(world, host, vm),
  );

/**
 * Why a virtual machine would not run or be reachable on a node, although the cluster would move it there. Completes
 * "It stays, since …"; null if the node is suitable.
 */
export const whyNodeUnfit = (world: ReadWorld, id: VmId, host: HostId): string | null => {
  const target = world.hosts[host];
  const vm = world.vms[id];
  const { name, lastHost } = vm;
  // A dead node counts as Up until the others have missed its heartbeats.
  if (target.power.kind !== 'on') return null;
  if (!vmsMovingWith(world, id).every((one) => hasProcessorsFor(target, world.vms[one])))
    return `${target.name} has too few logical processors`;
  if (vmsMovingWith(world, id).some((one) => lacksIso(world.vms[one], host)))
    return `${target.name} cannot open the ISO image in the DVD drive`;
  // Users who are already cut off lose nothing by the move. But the migration queue of later versions seeks a node with
  // the guest's network.
  const isCutOff = !reachesGuest(world, world.hosts[lastHost], vm);
  if (reachesGuest(world, target, vm) || (isCutOff && !seeksNetwork(world, vm))) return null;
  if (!hasSubnetOf(world, target, vm))
    return `${target.name} is not on the subnet ${vm.subnet}, so users could not reach ${name} there`;
  return `${target.name} has no ${target.guestNetwork ? 'working' : 'virtual'} network for ${name}`;
};

/**
 * Also checks the processors: the cluster would move the virtual machine, but incompatible ones cannot restore its
 * memory, so it would come back (rule R-81).
 */
const checkQuick = (world: ReadWorld, id: VmId, host: HostId): CheckResult =>
  checkMigration(world, id, host) ??
  vmsMovingWith(world, id).reduce<CheckResult>(
    (refusal, vm) => refusal ?? checkProcessorsFit(world, vm, host),
    null,
  );

const rankOf = (world: ReadWorld, id: VmId, host: HostId, leftMB: number): number[] => {
  const moment = momentNow(world);
  const use = utilizationOf(
    world,
    host,
    addLoad(carriedBy(world, host, moment), demandOf(world, [id], moment)),
  );
  const [group, node] = [world.vms[id].group!, world.hosts[host].node!];
  // With simultaneous live migrations, an anti-affinity rival may be moving there.
  const coming = liveLimit(world, host) > 1 ? liveNow(world) : [];
  const moved = new Map(coming.map((it) => [it.group, world.hosts[it.to].node!]));
  return [
    Number(rivals(world, group, node, moved).length > 0),
    Number(breaksRule(world, group, node)),
    Number(leftMB < reservesOf(world, host).memoryMB || Math.max(use.cpu, use.disk, use.network) > 1),
    -placementScoreOf(use, placementOf(world)),
  ];
};

const rankByFreeMemory: typeof rankOf = (world, id, host, leftMB) => {
  const { node, ramMB } = world.hosts[host];
  const hasRival = rivals(world, world.vms[id].group!, node!).length > 0;
  return [Number(hasRival) - (leftMB - balloonedMB(world, host)) / ramMB];
};

/**
 * Whether a live migration from the virtual machine's host to a node is known to be refused (R-1964). An evacuation
 * knows only its own attempts. Any other placement knows each failed one, until the cause is removed.
 */
export const hasRefused = (world: ReadWorld, id: VmId, host: HostId): boolean => {
  const { id: source, evacuation, refusesLive } = world.hosts[world.vms[id].lastHost];
  const refusing = [source, host].filter((it) => world.hosts[it].refusesLive);
  if (refusing.length === 0 || (evacuation && refusesLive)) return false;
  return Object.values(world.migrations).some(
    ({ vm, from, to, job, live, phase }) =>
      phase.kind === 'failed' &&
      (evacuation
        ? vm === id && to === host && job === evacuation.job
        : live !== null && (refusing.includes(from) || refusing.includes(to))),
  );
};

type Search = { live: boolean; takenMB: (host: HostId) => number; rank: typeof rankOf };

/** Chooses the best-ranked node that is eligible and has enough memory. Unlike the cluster, VMM checks memory. */
const place = (world: ReadWorld, id: VmId, { live, takenMB, rank }: Search): PlacementResult => {
  const { group, lastHost } = world.vms[id];
  const nodes = world.clusters[world.groups[group!].cluster].nodes.map((node) => world.nodes[node].host);
  const needMB = vmMemoryMB(assignedMB(world, id));
  const reasons: string[] = [];
  let waits = false;
  const suitable: { to: HostId; rank: number[] }[] = [];
  for (const host of nodes) {
    if (host === lastHost) continue;
    if (live && hasRefused(world, id, host)) {
      reasons.push(whyConnectionRefused(world, { from: lastHost, to: host })!);
      continue;
    }
    const refusal = (live ? checkLive : checkQuick)(world, id, host);
    const leftMB = freeMemoryMB({ world }, host) - takenMB(host) - needMB;
    const busy = live && refusal === null && busyWith(world, id, host) !== null;
    // A dead node remains a member until its heartbeats are missed, but VMM gets no answer from it.
    const silent = refusal === null && !isActiveNode(world, world.hosts[host].node);
    const unfit = refusal === null && !silent ? whyNodeUnfit(world, id, host) : null;
    if (unfit !== null) reasons.push(unfit);
    else if (passes(refusal) || busy || silent) waits = true;
    else if (refusal?.field === 'vm') return { why: whyStays(refusal) };
    else if (refusal !== null) reasons.push(whyNotTo(world, host, refusal));
    else if (leftMB < 0) reasons.push(`${world.hosts[host].name} does not have enough memory`);
    else if (isFull(world, world.hosts[host]))
      reasons.push(`${world.hosts[host].name} already runs its maximum number of virtual machines`);
    else suitable.push({ to: host, rank: rank(world, id, host, leftMB) });
  }
  if (suitable.length > 0) return { to: suitable.sort(byRank)[0].to };
  return waits ? { wait: true } : { why: reasons.join('; ') || 'its cluster has no other node' };
};

/**
 * Chooses the node with the best score. Nodes with an anti-affinity rival come last (rule R-87), and a reserve
 * is used only if no other node has capacity. `takenMB`: memory that a plan has promised to other virtual machines.
 */
export const placeVm = (
  world: ReadWorld,
  id: VmId,
  live: boolean,
  takenMB: Search['takenMB'] = () => 0,
): PlacementResult => place(world, id, { live, takenMB, rank: rankOf });

/** Chooses by free memory. Histories stored by versions without ratings use this placement. */
export const placeByFreeMemory = (world: ReadWorld, id: VmId, live: boolean): PlacementResult =>
  place(world, id, { live, takenMB: () => 0, rank: rankByFreeMemory });
