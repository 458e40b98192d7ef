/** How the virtual machines of a node leave it for its updates, and where they go. */
import type { CauseId, GroupId, HostId, JobId, NodeId, VmId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import { can } from '../../../domain/versions/versions.ts';
import { isActive, isServing } from '../../../domain/machines/vm-status.ts';
import { rivals } from '../../cluster/groups/failover-policy.ts';
import { beginMove } from '../../cluster/groups/move.ts';
import { setState, vmsOf } from '../../cluster/resources/resource.ts';
import { moveApplication } from '../../guests/application.ts';
import { isHeard, nextNode } from '../../guests/member.ts';
import { settleGuestCluster } from '../../guests/membership.ts';
import { beginLive } from '../../hyperv/live-migration.ts';
import { assignedMB } from '../../hyperv/memory.ts';
import { vmsMovingWith } from '../../hyperv/migration-forecast.ts';
import { startShutdown } from '../../hyperv/power.ts';
import { beginMigration } from '../../hyperv/quick-migration.ts';
import { startSave } from '../../hyperv/saved-state.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { placeVm } from '../placement/targets.ts';
import { checkCanShutDown } from '../../checks/vm-checks.ts';
import { leavesQuickly } from '../roles/drain.ts';

/** `why` is a clause. `passes` marks a temporary blocker, which is waited out. */
export type MoveBlocker = { why: string; passes: boolean };
type Target = { to: HostId } | MoveBlocker;

/** What a plan has sent to other nodes so far: memory in MiB, and groups. */
type Placed = { taken: Map<HostId, number>; moved: Map<GroupId, NodeId> };
const nothingPlaced = (): Placed => ({ taken: new Map(), moved: new Map() });

export const runsDomainController = (world: ReadWorld, vm: VmId): boolean =>
  world.vms[vm].app === 'domain-controller';

export const movesLive = (world: ReadWorld, vm: VmId): boolean => {
  const { group, phase } = world.vms[vm];
  const isLive = can(world.clusters[world.groups[group!].cluster].os, 'liveMigration');
  return isLive && phase.kind === 'running' && vmsOf(world, group!).length === 1 && !leavesQuickly(world, vm);
};

const memoryOf = (world: ReadWorld, vms: readonly VmId[]): number =>
  vms.reduce((sum, vm) => sum + vmMemoryMB(assignedMB(world, vm)), 0);

/**
 * Returns one virtual machine for each group that runs on a host. The largest group comes first, while the most memory
 * is free.
 */
export const leaversOf = (world: ReadWorld, host: HostId): VmId[] => {
  const byGroup = new Map(world.hosts[host].vms.toReversed().map((vm) => [world.vms[vm].group, vm]));
  return [...byGroup]
    .flatMap(([group, vm]) => (group === null ? [] : { vm, mb: memoryOf(world, vmsMovingWith(world, vm)) }))
    .toReversed()
    .toSorted((a, b) => b.mb - a.mb)
    .map(({ vm }) => vm);
};

/**
 * Returns why these virtual machines cannot be stopped together: a domain controller is never saved, and the last one
 * is never stopped.
 */
export const domainControllerBlocker = (world: ReadWorld, vms: readonly VmId[]): MoveBlocker | null => {
  const controllers = vms.filter((vm) => runsDomainController(world, vm));
  for (const vm of controllers) {
    const { name, phase } = world.vms[vm];
    const refusal = checkCanShutDown(world, vm);
    if (refusal === null && phase.kind === 'running') continue;
    const passes = refusal === null ? phase.kind !== 'paused' : refusal.because === 'guest-not-ready';
    return { why: `the domain controller ${name} cannot be shut down, and must not be saved`, passes };
  }
  if (controllers.length === 0) return null;
  const others = allOf(world.vms).filter(({ id }) => runsDomainController(world, id) && !vms.includes(id));
  if (others.length === 0 || others.some(isServing)) return null;
  return {
    why: `${world.vms[controllers[0]].name} is the only domain controller that is available`,
    passes: others.some(({ phase }) => isActive(phase)),
  };
};

/** A member of a guest cluster is saved only while the other members can do without it. */
const guestBlocker = (world: ReadWorld, vm: VmId): MoveBlocker | null => {
  const { guestCluster } = world.vms[vm];
  if (guestCluster === null) return null;
  const { members, application, name } = world.guestClusters[guestCluster];
  const isJoining = members.some((one) => one.vm !== vm && one.state !== 'up' && isHeard(world, one));
  const isBusy = application.kind === 'starting' || (isJoining && application.kind === 'online');
  return isBusy ? { why: `the guest cluster ${name} has not settled`, passes: true } : null;
};

const blockerOf = (world: ReadWorld, vm: VmId): MoveBlocker | null => {
  if (movesLive(world, vm)) return null;
  const all = vmsMovingWith(world, vm);
  return all.reduce((found, one) => found ?? guestBlocker(world, one), domainControllerBlocker(world, all));
};

/** Runs the normal placement among some nodes only, by treating the memory of the others as taken. */
const placeAmong = (world: ReadWorld, vm: VmId, among: readonly HostId[] | null, placed: Placed) => {
  const alongMB = memoryOf(world, vmsMovingWith(world, vm).slice(1));
  const takenOn = (host: HostId) =>
    among?.includes(host) === false ? Infinity : alongMB + (placed.taken.get(host) ?? 0);
  return placeVm(world, vm, movesLive(world, vm), takenOn);
};

export const meetsRival = (world: ReadWorld, vm: VmId, host: HostId, { moved } = nothingPlaced()): boolean =>
  rivals(world, world.vms[vm].group!, world.hosts[host].node!, moved).length > 0;

const BUSY = 'other operations did not finish in time';

/** Picks the first `preferred` node with enough memory and no anti-affinity conflict, or else the best of all nodes. */
export const drainTargetOf = (
  world: ReadWorld,
  vm: VmId,
  preferred: readonly HostId[],
  placed = nothingPlaced(),
): Target => {
  const blocker = blockerOf(world, vm);
  if (blocker?.passes === false) return blocker;
  const to = preferred.find(
    (host) => !meetsRival(world, vm, host, placed) && 'to' in placeAmong(world, vm, [host], placed),
  );
  const place = to === undefined ? placeAmong(world, vm, null, placed) : { to };
  if ('why' in place) return { why: place.why, passes: false };
  return blocker ?? ('to' in place ? { to: place.to } : { why: BUSY, passes: true });
};

/** Returns `host` as the target if the virtual machine can move back there now, or else the blocker. */
export const targetAt = (world: ReadWorld, vm: VmId, host: HostId): Target => {
  const place = placeAmong(world, vm, [host], nothingPlaced());
  if ('why' in place) return { why: `${world.hosts[host].name} cannot take it back`, passes: false };
  return blockerOf(world, vm) ?? ('to' in place ? { to: host } : { why: BUSY, passes: true });
};

/** The first virtual machine that could not leave a host if it were emptied now. */
export const firstToStay = (
  world: ReadWorld,
  host: HostId,
  preferred: readonly HostId[],
): { vm: VmId; why: string } | null => {
  const placed = nothingPlaced();
  for (const vm of leaversOf(world, host)) {
    const target = drainTargetOf(world, vm, preferred, placed);
    if ('to' in target) {
      const { to } = target;
      placed.taken.set(to, (placed.taken.get(to) ?? 0) + memoryOf(world, vmsMovingWith(world, vm)));
      placed.moved.set(world.vms[vm].group!, world.hosts[to].node!);
    } else if (!target.passes) return { vm, why: cannotMove(world, vm, target) };
  }
  const local = world.hosts[host].vms.filter((vm) => world.vms[vm].group === null);
  const blocker = domainControllerBlocker(world, local);
  if (blocker?.passes !== false) return null;
  const vm = local.find((one) => runsDomainController(world, one))!;
  return { vm, why: cannotMove(world, vm, blocker) };
};

export const cannotMove = (world: ReadWorld, vm: VmId, { why }: MoveBlocker): string =>
  `${world.vms[vm].name} cannot move: ${why}`;

/** Moves the application of a guest cluster off a member that is about to be saved; false if there is nothing to move. */
const handOverApplication = (ctx: Ctx, vm: VmId, cause: CauseId): boolean => {
  const { guestCluster: id } = ctx.world.vms[vm];
  if (id === null) return false;
  const { application } = ctx.world.guestClusters[id];
  if (application.kind !== 'online' || application.on !== vm) return false;
  const to = nextNode(ctx.world, ctx.world.guestClusters[id], vm);
  if (to === null || ctx.world.vms[to].group === ctx.world.vms[vm].group) return false;
  const cluster = ctx.edit('guestClusters', id);
  moveApplication(ctx, cluster, to, cause);
  settleGuestCluster(ctx, cluster, true);
  return true;
};

/**
 * A planned move of the group in which domain controllers shut down and the others are saved, whatever their offline
 * actions say. The resources stay wanted, so the cluster starts them on the target even if the job ends meanwhile.
 */
const moveWithShutdown = (ctx: Ctx, vms: readonly VmId[], to: HostId, cause: CauseId): void => {
  beginMove(ctx, ctx.world.vms[vms[0]].group!, ctx.world.hosts[to].node!, 'move', cause);
  for (const vm of vms) {
    setState(ctx, ctx.world.vms[vm].resource!, 'OfflinePending', cause);
    (runsDomainController(ctx.world, vm) ? startShutdown : startSave)(ctx, vm, cause);
  }
};

/** Begins the move. Returns false, moving nothing yet, if an application had to fail over inside the guests first. */
export const beginUpdateMove = (
  ctx: Ctx,
  { vm, to }: { vm: VmId; to: HostId },
  { job, because }: { job: JobId; because: CauseId },
): boolean => {
  const all = vmsMovingWith(ctx.world, vm);
  if (movesLive(ctx.world, vm)) beginLive(ctx, vm, to, job, because);
  else if (all.some((one) => handOverApplication(ctx, one, because))) return false;
  else if (all.some((one) => runsDomainController(ctx.world, one))) moveWithShutdown(ctx, all, to, because);
  else beginMigration(ctx, vm, to, job, because);
  return true;
};

/** Whether a move is still under way, or its guest is still starting. */
export const isOnItsWay = (world: ReadWorld, vm: VmId): boolean => {
  const { migration, group, phase, resource } = world.vms[vm];
  if (group === null) return false;
  if (migration !== null || world.groups[group].work.kind !== 'none') return true;
  if (phase.kind === 'running') return ['booting', 'applicationStarting'].includes(phase.guest.kind);
  return phase.kind !== 'paused' && world.resources[resource!].wanted;
};
