/** The steps that an administrator can take now after a disaster (R-2111). `disaster-play.ts` takes them as time passes. */
import { recoveryTime } from '../../hardware/recovery-times.ts';
import { guaranteedMB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { isLocalDisks } from '../../../domain/storage/local-disks.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { attackIn, disastersIn, type ReadFault } from '../../hardware/disasters.ts';
import { freeMemoryMB } from '../../hardware/free-memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf, readAll } from '../../kernel/small-tables.ts';
import { CopyChoice } from '../../manage/recovery/choice.ts';
import { checkedAt } from '../../manage/recovery/waits.ts';
import { unorderedIn } from '../../manage/recovery/replace.ts';
import { rebuildWayOf, wayBackOf } from '../../manage/recovery/way-back.ts';
import { hostsAtLocation, serverName, isReplicated } from '../../manage/replica/ends.ts';
import { failoverFrom } from '../diagnosis/site-copies.ts';
import { forceOf } from './moves.ts';
import { inRebuildOrder } from './rebuild-order.ts';
import { restoreOf } from './to-copy.ts';
import { blockingMs } from '../../../domain/failures/runbook.ts';
import type { World } from '../../kernel/world.ts';
import { type FailoverDecision, copiedIn, siteFailoverOf } from './failover-decision.ts';
import { arrayFlaws, replicaFlaws } from '../../manage/copy-loss.ts';
import { stepToReplica } from './replica-steps.ts';

type Machine = ReadWorld['vms'][string];

/** Whether a recovery from a disaster has anything left to do. A machine without a way back leaves nothing. */
export const isInDisaster = (world: ReadWorld): boolean =>
  world.nextId.recovery !== undefined &&
  (disastersIn(world).length > 0 ||
    checkedAt(world) > world.now ||
    allOf(world.servers).some(({ loss }) => loss) ||
    readAll(world.vms).some(
      (vm) => vm.loss && (vm.loss.rebuild ?? (!vm.testOf && wayBackOf(world, vm).way !== 'none')),
    ));

const blockedMs = ({ runbook }: ReadWorld, { fault, attack }: ReadFault): SimMs =>
  blockingMs(runbook, attack ? 'ransomware' : fault.kind === 'arrayDestroyed' ? 'array' : 'site');

/** Returns when the user's own blocking steps are over, which begin when a disaster is noticed; 0 without any. */
export const unblockedAt = (world: ReadWorld): SimMs =>
  Math.max(
    0,
    ...disastersIn(world)
      .filter((it) => blockedMs(world, it) > 0)
      .map((it) => (it.attack?.noticedAt ?? it.since) + blockedMs(world, it)),
  );

const decidedAt = (world: ReadWorld, active: ReadFault): SimMs => {
  const { fault, since } = active;
  const isOfHost = fault.kind === 'arrayDestroyed' && isLocalDisks(world.arrays[fault.array]);
  return since + blockedMs(world, active) + recoveryTime(world, isOfHost ? 'decideForHost' : 'decideForSite');
};

/** The copies that an administrator does not use: replicas, where a backup can take their place, and all since the break-in. */
export type CopyRule = { skipsReplicas?: boolean | undefined; isBeforeBreakIn?: boolean | undefined };

/** When an administrator may begin, fail over, and repair the faults that are no disaster. */
export type Schedule = {
  beginsAt: SimMs;
  decidedAt: SimMs;
  repairedAt: SimMs;
  /** After an everyday failure: the copies to fail over to, because the repair takes longer. */
  decision?: FailoverDecision | null;
  /** Is called once, just before the repairs, with the machines that wait for them. */
  onWaiting?: ((world: World, vms: VmId[]) => void) | undefined;
};

/** Returns the schedule for a host that fails now. What its cluster does not restart waits for a failover or the repair. */
export const hostScheduleIn = (world: ReadWorld): Schedule => {
  const beginsAt = world.now + blockingMs(world.runbook, 'host');
  return {
    beginsAt,
    decidedAt: beginsAt + recoveryTime(world, 'decideForHost'),
    repairedAt: beginsAt + recoveryTime(world, 'repairHost'),
  };
};

/** Returns when an administrator has decided to fail over. After an attack, that took no longer than the containment. */
export const failoversFrom = (world: ReadWorld): SimMs =>
  Math.max(0, ...disastersIn(world).flatMap((it) => (it.attack ? [] : decidedAt(world, it))));

/** A failover that is still refused after this long gives way to a restore. */
export const FAILOVER_PATIENCE_MS = 30 * MINUTE;

/** The steps that no machine's copy decides: ordering hardware, containing, and recovering the directory. */
export const firstStepsIn = (world: ReadWorld): PlanAction[] => {
  const active = attackIn(world);
  const isDue = active !== undefined && !active.work && world.now >= active.attack.noticedAt;
  const names = [
    unorderedIn(world).length > 0 && 'replaceHardware',
    isDue && (active.attack.containedAt === null ? 'containAttack' : 'recoverDirectory'),
  ] as const;
  return names.flatMap((name) => (name ? { name, args: {} } : []));
};

/** Returns the machines that need files and have no job yet, in the order of the recovery. */
const unorderedMachinesIn = (world: ReadWorld, before: SimMs): Machine[] => {
  const needsFiles = (vm: Machine) => !vm.testOf && (vm.loss ? !vm.loss.rebuild : isEncrypted(vm));
  const all = readAll(world.vms).filter(needsFiles);
  const choice = new CopyChoice(world, before);
  const ways = new Map(all.map((vm) => [vm.id, wayBackOf(world, vm, choice)]));
  const waiting = new Set(all.flatMap(({ id }) => (ways.get(id)!.way === 'none' ? [] : id)));
  const isComing = (vm: VmId) => (ways.has(vm) ? ways.get(vm)!.way === 'failover' : !isDown(world.vms[vm]));
  return inRebuildOrder(world, waiting, isComing).map((vm) => world.vms[vm]);
};

const isDown = (vm: Machine): boolean => !isServing(vm) && !vm.loss?.rebuild && vm.phase.kind === 'off';

/** Returns a function that takes the memory of a replica from what its host or cluster has free, if that is enough. */
const memoryAtReplicas = (world: ReadWorld) => {
  const left = new Map<string, number>();
  return ({ replica }: Machine): boolean => {
    const server = serverName(world, replica!);
    const hosts = hostsAtLocation(world, replica!).filter((host) => world.hosts[host].power.kind === 'on');
    const freeMB = left.get(server) ?? sumOf(hosts, (host) => freeMemoryMB({ world }, host));
    const needMB = vmMemoryMB(guaranteedMB({ ...replica!.machine, heldMB: null }));
    left.set(server, needMB <= freeMB ? freeMB - needMB : freeMB);
    return needMB <= freeMB;
  };
};

/**
 * Returns the next steps toward the copies of machines whose data is only out of reach. A copy that lacks a disk, or the
 * memory to run, is worse than waiting for the repair.
 */
export const decidedStepsIn = (
  world: World,
  { site, replicas }: FailoverDecision,
  down: ReadonlySet<VmId>,
): PlanAction[] => {
  const fits = memoryAtReplicas(world);
  const arrays = copiedIn(world, site);
  const isWhole = arrays.every((array) => !arrayFlaws(world, array).missingDisks);
  const args = isWhole && siteFailoverOf(world, site) && failoverFrom(world, arrays[0]);
  const waiting = new Set(replicas.filter((vm) => down.has(vm)));
  const ofReplicas = inRebuildOrder(world, waiting).flatMap((id): PlanAction | [] => {
    const vm = world.vms[id];
    const step = isReplicated(vm) && !replicaFlaws(world, vm).missingDisks && stepToReplica(world, id);
    if ((step !== 'turnOffVm' && step !== 'failOverVm') || !fits(vm)) return [];
    return step === 'turnOffVm'
      ? { name: step, args: { vm: id } }
      : { name: step, args: { vm: id, point: 0 } };
  });
  return args ? [{ name: 'failOverSite', args }, ...ofReplicas] : ofReplicas;
};

/** A cluster that has lost its majority for weeks is forced to start, or nothing could be restored to its nodes. */
export const forcedStartsIn = (world: ReadWorld): PlanAction[] =>
  allOf(world.clusters)
    .filter(
      ({ component, nodes }) =>
        component === null && nodes.some((it) => world.hosts[world.nodes[it].host].damage),
    )
    .flatMap(({ id }) => forceOf(world, id) ?? []);

/**
 * Returns the failovers, and the orders for all machines that have none. A replica without memory to run gives way to a
 * restore, and so does any once `isPatient` is false. With `before`, each restore names its point.
 */
export const copyStepsIn = (world: ReadWorld, isPatient: boolean, before: SimMs = Infinity) => {
  const fits = memoryAtReplicas(world);
  const failovers: PlanAction[] = [];
  const queued = { restore: [] as VmId[], install: [] as VmId[] };
  const arrays = new Set<string>();
  const choice = new CopyChoice(world, before).withQueues();
  const named: PlanAction[] = [];
  for (const vm of unorderedMachinesIn(world, before)) {
    const best = wayBackOf(world, vm, choice);
    const isStuck = best.way === 'failover' && vm.loss && (!isPatient || !fits(vm));
    const other = isStuck ? rebuildWayOf(world, vm, choice) : best;
    const back = other.way === 'none' ? best : other;
    if (back.way === 'restore') choice.take(vm, back.point);
    if (back.way === 'restore' && before < Infinity) named.push(restoreOf(vm, back.point));
    else if (back.way === 'restore' || back.way === 'install') queued[back.way].push(vm.id);
    // The usual steps lead an encrypted machine to its replica or checkpoint, since it must be turned off first.
    if (back.way === 'failover' && vm.loss?.resumes) failovers.push(restoreOf(vm, back.copy));
    if (back.way !== 'copyBack' || arrays.has(back.array)) continue;
    arrays.add(back.array);
    const args = failoverFrom(world, back.array);
    if (args) failovers.unshift({ name: 'failOverSite', args });
  }
  const orders: PlanAction[] = [
    { name: 'restoreMachines', args: { vms: queued.restore } },
    { name: 'installAnew', args: { vms: queued.install } },
  ];
  return {
    failovers,
    orders: [...named, ...orders.filter(({ args }) => 'vms' in args && args.vms.length > 0)],
    isOpen: failovers.length + arrays.size > 0,
  };
};
