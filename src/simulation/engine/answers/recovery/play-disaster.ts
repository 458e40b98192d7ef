/** Plays a disaster and the recovery plan on a copy, and measures what each machine and service has lost (R-2112). */
import type {
  BreakIn,
  DisasterImpact,
  DisasterOutcome,
  MachineOutcome,
  ServiceOutcome,
} from '../../../domain/backup/outcome.ts';
import { intervalOf, lastScheduled, scheduleFor } from '../../../domain/backup/points.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { SimEventId, VmId } from '../../../domain/ids.ts';
import { isEncrypted, encryptedAt, lastEncryptedAt } from '../../../domain/machines/encryption.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { inDependencyOrder } from '../../../domain/services/dependency-order.ts';
import type { MemberId } from '../../../domain/services/service.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { runToCompletion, type Sliced } from '../../../../lib/slices.ts';
import { presentServices, lifeIn } from '../../business/services/defined.ts';
import { expectedIntervals } from '../../business/services/states.ts';
import { checkFault } from '../../faults/inject-and-heal.ts';
import { isController } from '../../hardware/directory.ts';
import { attackIn } from '../../hardware/disasters.ts';
import { bestPointOf } from '../../manage/backup/points.ts';
import { eventsSince } from '../../kernel/history.ts';
import type { RandomSource } from '../../kernel/kernel.ts';
import { allOf, readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { changesLostMs, holdsData } from '../../../domain/backup/disaster.ts';
import { hasFiles, isDirectoryLost } from '../../manage/recovery/controllers.ts';
import { wayBackOf, type WayBack } from '../../manage/recovery/way-back.ts';
import { unavailableIn } from '../diagnosis/diagnose.ts';
import { recoverFromDisaster } from './disaster-play.ts';
import { neededBy, vmsOfMember } from './rebuild-order.ts';
import { Unknowns } from './unknown.ts';
import { Rehearsal, UNNOTICED_MS, type TakenOrder } from './rehearsal.ts';
import { type CopyRule, hostScheduleIn } from './disaster-steps.ts';
import { stopsUsers, runsOf } from '../../../domain/services/intervals.ts';
import { decisionAfter } from './failover-decision.ts';
import { backAfter } from '../../../domain/failures/back-after.ts';

type Machine = World['vms'][string];
type Loss = Omit<MachineOutcome, 'vm' | 'downtimeMs'>;

const NO_POINT = { store: null, pointAt: null };
const NO_COPY_LEFT = { lostWorkMs: null, worstLostWorkMs: null };
const NOTHING: Loss = { by: 'cluster', lostWorkMs: 0, worstLostWorkMs: 0, ...NO_POINT };
const NO_WAY: Loss = { by: null, ...NO_COPY_LEFT, ...NO_POINT };

/** `waitMs`: how much later the disaster could have struck without a newer copy. */
const lossOf = (by: Loss['by'], pointAt: SimMs, lostWorkMs: SimMs, waitMs: SimMs): Loss => ({
  by,
  store: null,
  pointAt,
  lostWorkMs,
  worstLostWorkMs: lostWorkMs + Math.max(0, waitMs),
});

const untilNextPoint = (world: World, vm: VmId, store: MachineOutcome['store'], at: SimMs): SimMs => {
  const schedule = store && scheduleFor(world.stores[store], vm);
  return schedule ? lastScheduled(schedule, world.datacenter.startsAt, at) + intervalOf(schedule) - at : 0;
};

const failoverLossOf = (world: World, { replica, luns }: Machine, failsAt: SimMs): Loss | null => {
  if (replica?.lastFailover && replica.lastFailover.at >= failsAt) {
    const { pointAt, workLostMs } = replica.lastFailover;
    const cycleMs = replica.frequencySeconds * SECOND;
    // A point that is older than two cycles is an hourly one.
    const isHourly = replica.recoveryPoints > 0 && failsAt - pointAt > 2 * cycleMs;
    return lossOf('failover', pointAt, workLostMs, pointAt + (isHourly ? HOUR : cycleMs) - failsAt);
  }
  const { replication } = world.arrays[world.luns[luns[0]].array];
  if (!replication?.takenOver || replication.takenOver.at < failsAt || replication.skipped.includes(luns[0]))
    return null;
  const { currentTo, workLostMs } = replication.takenOver;
  const nextCopyAt =
    replication.kind === 'scheduled' ? currentTo + replication.intervalMinutes * MINUTE : failsAt;
  return lossOf('failover', currentTo, workLostMs, nextCopyAt - failsAt);
};

/** A machine that still waits for its files at the end loses what its copy lacks, whenever it gets them. */
const pendingLossOf = (world: World, vm: Machine, failsAt: SimMs): Loss => {
  const ordered = vm.loss?.rebuild?.point;
  const back: WayBack = ordered ? { way: 'restore', point: ordered } : wayBackOf(world, vm);
  const point = back.way === 'restore' ? back.point : back.way === 'failover' ? back.copy : back;
  if (!('at' in point)) return NO_WAY;
  const store = back.way === 'restore' ? back.point.store : null;
  return {
    ...lossOf(
      null,
      point.at,
      failsAt - point.at + changesLostMs(vm),
      untilNextPoint(world, vm.id, store, failsAt),
    ),
    store,
  };
};

const lossIn = (world: World, vm: Machine, failsAt: SimMs): Loss => {
  if ((vm.loss && !vm.fromStore) || isEncrypted(vm)) return pendingLossOf(world, vm, failsAt);
  const { lastRestore } = vm;
  if (lastRestore === null || lastRestore.at < failsAt) return failoverLossOf(world, vm, failsAt) ?? NOTHING;
  const { point, workLostMs } = lastRestore;
  if (point === null) return { ...NOTHING, by: 'reinstall' };
  const store = point?.store ?? null;
  const waitMs = point?.backup === undefined ? untilNextPoint(world, vm.id, store, failsAt) : 0;
  return { ...lossOf('restore', point?.at ?? failsAt - workLostMs, workLostMs, waitMs), store };
};

/** Adds what a step lost that went back to a checkpoint, since no record keeps that. */
const withCheckpoints = (world: World, steps: DisasterOutcome['steps'], failsAt: SimMs): Map<VmId, Loss> =>
  new Map(
    steps.flatMap(({ name, args }) => {
      if (name !== 'restoreCheckpoint') return [];
      const at = world.vms[args.vm].checkpoints.find((it) => it.name === args.checkpoint)?.at;
      return at !== undefined ? [[args.vm, lossOf('restore', at, failsAt - at, 0)] as const] : [];
    }),
  );

type Losses = Pick<DisasterImpact, 'lostWorkMs' | 'worstLostWorkMs'>;

/** Combines losses by `pick`, for which null, the loss of everything, is the largest. */
const combined = (all: readonly Losses[], pick: (a: number, b: number) => number): Losses => {
  const of = (key: keyof Losses) => {
    const ms = all.length === 0 ? 0 : all.map((it) => it[key] ?? Infinity).reduce((a, b) => pick(a, b));
    return ms === Infinity ? null : ms;
  };
  return { lostWorkMs: of('lostWorkMs'), worstLostWorkMs: of('worstLostWorkMs') };
};

/**
 * A service loses the most that it or anything that it needs loses. The directory passes on no lost work, since each
 * controller has all of it, but without any copy of it nothing that needs it has a way back.
 */
const lossesByService = (
  world: World,
  byVm: ReadonlyMap<VmId, Losses>,
  isLost = isDirectoryLost(world),
): Map<string, Losses> => {
  // Each node of a guest cluster has or reaches all its data.
  const ofMember = (member: MemberId) =>
    combined(
      vmsOfMember(world, member).flatMap((vm) => byVm.get(vm) ?? []),
      Math.min,
    );
  const losses = new Map<string, Losses>();
  for (const { name, role, machines, needs } of inDependencyOrder(presentServices(world))) {
    const own = role ? [] : machines.map(ofMember);
    const needed = needs.flatMap((it) => losses.get(it.service) ?? []);
    losses.set(name, role === 'directory' && isLost ? NO_COPY_LEFT : combined([...own, ...needed], Math.max));
  }
  return losses;
};

/** `restored` has the time of the checkpoint that a machine was taken back to, and when that was done. */
export const lostWorkByService = (
  world: World,
  since: SimMs,
  restored: ReadonlyMap<VmId, { pointAt: SimMs; at: SimMs }>,
): Map<string, Losses> => {
  const lossSince = (vm: Machine): Losses => {
    const damagedAt = encryptedAt(vm) ?? (vm.fromStore ? undefined : vm.loss?.at);
    if (damagedAt !== undefined) return pendingLossOf(world, vm, damagedAt);
    const back = restored.get(vm.id);
    if (!back || back.at < (vm.lastRestore?.at ?? 0)) return lossIn(world, vm, since);
    return lossOf('restore', back.pointAt, Math.max(0, (lastEncryptedAt(vm) ?? back.at) - back.pointAt), 0);
  };
  const used = readAll(world.vms).filter((vm) => lifeIn(world, vm.id) !== null);
  return lossesByService(
    world,
    new Map(used.map((vm) => [vm.id, holdsData(vm) ? lossSince(world.vms[vm.id]) : NOTHING])),
  );
};

/** Returns the names of the directory's services, and of all that need them. */
const needingDirectory = (world: World): Set<string> => {
  const names = new Set<string>();
  for (const { name, role, needs } of inDependencyOrder(presentServices(world)))
    if (role || needs.some(({ service }) => names.has(service))) names.add(name);
  return names;
};

/** A service is down while any of its users cannot work. It is unknown with any machine that it waits for or has data on, unless another loses that data for certain. */
function* servicesAfter(
  world: World,
  machines: readonly MachineOutcome[],
  failsAt: SimMs,
  unknowns: Unknowns,
  isPlanned: boolean,
) {
  const losses = lossesByService(world, new Map(machines.map((it) => [it.vm, it])), unknowns.isDirectoryLost);
  const { stretches } = yield* expectedIntervals(world, failsAt, Infinity, { contention: false });
  const stops = stretches.filter((it) => stopsUsers(it) && (!isPlanned || it.to - it.from > UNNOTICED_MS));
  const downs = Map.groupBy(stops, ({ service }) => service);
  const open = machines.filter(({ unknown }) => unknown);
  const needed = open.length > 0 ? neededBy(world) : null;
  const ofDirectory = needingDirectory(world);
  const known = new Map(machines.flatMap((it) => (it.unknown ? [] : [[it.vm, it] as const])));
  const sure = lossesByService(world, known, unknowns.isDirectoryLost && !unknowns.ofDirectory);
  return presentServices(world).map(({ name, machines: own, role }): ServiceOutcome => {
    const ms = sumOf(downs.get(name) ?? [], ({ from, to }) => to - from);
    const runs = runsOf(downs.get(name) ?? [], () => true);
    const back = backAfter(
      runs.map((run) => ({ ...run.at(-1)!, from: run[0].from })),
      failsAt,
    );
    const [last, backMs] = isPlanned ? [downs.get(name)?.at(-1), ms] : [back.last, back.ms];
    // A cluster of 2008 needs the directory, too.
    const lacksDirectory = unknowns.isDirectoryLost && ms === Infinity;
    const loss = lacksDirectory ? NO_COPY_LEFT : losses.get(name)!;
    const decides = ({ vm, downtimeMs }: MachineOutcome) =>
      needed!.get(name)!.has(vm) &&
      ((downtimeMs ?? Infinity) <= backMs ||
        (holdsData(world.vms[vm]) && !role && (own.includes(vm) || !isController(world, vm))));
    const needsDirectory = lacksDirectory || ofDirectory.has(name);
    const isSurelyLost = sure.get(name)!.lostWorkMs === null || (lacksDirectory && !unknowns.ofDirectory);
    const unknown = isSurelyLost
      ? undefined
      : (open.find(decides)?.unknown ?? (needsDirectory ? unknowns.ofDirectory : undefined));
    return {
      name,
      downtimeMs: ms === Infinity ? null : ms,
      backAfterMs: ms === Infinity ? null : backMs,
      ...loss,
      ...(last?.cause.kind === 'down' && { awaited: { member: last.cause.member, through: last.through } }),
      ...(unknown && { unknown }),
    };
  });
}

const applicationsAfter = ({ guestClusters }: World, failsAt: SimMs): DisasterOutcome['applications'] =>
  allOf(guestClusters).map(({ id, outage, pastOutages }) => ({
    guestCluster: id,
    downtimeMs: outage ? null : Math.max(failsAt, pastOutages.at(0)?.to ?? 0) - failsAt,
  }));

const withoutCopyIn = (world: World): Set<VmId> =>
  new Set(
    world.nextId.recovery === undefined
      ? []
      : readAll(world.vms).flatMap((vm) =>
          !vm.testOf && !hasFiles(vm) && wayBackOf(world, vm).way === 'none' ? vm.id : [],
        ),
  );

/** Returns the domain controllers whose promotion has begun since an event. */
export const promotedIn = (world: World, since: SimEventId): Set<VmId> =>
  new Set(
    (world.nextId.recovery === undefined ? [] : eventsSince(world.history, since)).flatMap(
      ({ kind, ids: { vm } }) =>
        kind === 'controllerPromoting' || (kind === 'installBegan' && isController(world, vm!)) ? vm! : [],
    ),
  );

const sparesIn = (world: World, since: SimEventId): Set<VmId> => {
  const promoted = promotedIn(world, since);
  if (promoted.size === 0) return promoted;
  return promoted.difference(new Set(presentServices(world).flatMap((it) => (it.role ? [] : it.machines))));
};

/** `struck` is the world just after an attack. Only backups reach back as far as a break-in. */
const breakInOf = (struck: World): BreakIn => {
  const { now } = struck;
  const { breakInAt } = attackIn(struck)!.attack;
  const lossBefore = (vm: Machine): Losses => {
    if (hasFiles(vm) || !holdsData(vm)) return NOTHING;
    const point = bestPointOf(struck, vm, breakInAt);
    if (!point) return NO_COPY_LEFT;
    const waitMs = point.backup === undefined ? untilNextPoint(struck, vm.id, point.store, now) : 0;
    return lossOf('restore', point.at, now - point.at, waitMs);
  };
  const losses = lossesByService(struck, new Map(readAll(struck.vms).map((vm) => [vm.id, lossBefore(vm)])));
  return {
    beforeMs: now - breakInAt,
    lostWorkMs: Object.fromEntries(Array.from(losses, ([name, it]) => [name, it.worstLostWorkMs])),
  };
};

const mountedIn = (world: World, since: SimEventId): Set<VmId> =>
  new Set(
    allOf(world.stores).some(({ runsMachines }) => runsMachines)
      ? eventsSince(world.history, since).flatMap(({ kind, ids }) =>
          kind === 'vmRunsFromStore' ? ids.vm! : [],
        )
      : [],
  );

/** A machine is down until it is back for good. In planned work, it waits for its turn while it runs, so its stops are added up. */
const downtimesIn = (play: Rehearsal, failsAt: SimMs, isPlanned: boolean): ((vm: VmId) => SimMs) => {
  if (isPlanned) {
    const stops = Map.groupBy(play.interruptions(), ({ vm }) => vm);
    return (vm) => sumOf(stops.get(vm) ?? [], ({ ms }) => ms);
  }
  const ended = play.endedStops(failsAt);
  return (vm) => backAfter(ended.get(vm) ?? [], failsAt).ms;
};

const hostSchedule = (before: World, fault: Fault | null) =>
  fault?.kind === 'nodePowerLoss'
    ? { ...hostScheduleIn(before), decision: decisionAfter(before, fault) }
    : undefined;

export type DisasterOptions = {
  chance?: RandomSource | undefined;
  copies?: CopyRule | undefined;
  /** The ids of the domain controllers that the user has not named as such. */
  guessed?: ReadonlySet<string> | undefined;
  /** Reads the copy just after the disaster, before the recovery changes it. */
  onStruck?: ((struck: World) => void) | undefined;
  /** Plays what follows an everyday failure, in place of the recovery from a disaster. */
  recover?: ((play: Rehearsal) => Sliced<void>) | undefined;
};
/** `orders` has every action after the fault, also those that are no step of a recovery. */
export type PlayedDisaster = { outcome: DisasterOutcome; world: World; orders: TakenOrder[] };

/**
 * Strikes with a fault at the present time of `before`, which is only read. The returned world is the copy at the end of
 * the play. Without a fault, `recover` does planned work, of which only the stops count that users notice.
 */
function* playDisasterInSlices(
  before: World,
  fault: Fault | null,
  { chance, copies: rule, guessed, onStruck, recover }: DisasterOptions = {},
): Sliced<PlayedDisaster | Refusal> {
  const refusal = fault && checkFault(before, fault);
  if (refusal) return refusal;
  const { now: failsAt } = before;
  const play = new Rehearsal(before, new Set(unavailableIn(before)), { chance, fault: fault ?? undefined });
  const unknowns = new Unknowns(before, play.world, fault, guessed);
  const breakIn = fault?.kind === 'ransomwareAttack' && breakInOf(play.world);
  onStruck?.(play.world);
  yield* recover?.(play) ?? recoverFromDisaster(play, hostSchedule(before, fault), rule);
  const { world } = play;
  const { steps, at: endsAt, down } = play.outcome();
  const downtimeOf = downtimesIn(play, failsAt, fault === null);
  const reverted = withCheckpoints(before, steps, failsAt);
  const [lost, spares] = [withoutCopyIn(world), sparesIn(world, before.nextFact)];
  const mounted = mountedIn(world, before.nextFact);
  const machines = readAll(before.vms)
    .filter(isServing)
    .map(({ id }): MachineOutcome => {
      const vm = world.vms[id];
      const loss = reverted.get(id) ?? lossIn(world, vm, failsAt);
      const downtimeMs = (fault ? down : play.down).has(id) ? null : downtimeOf(id);
      const work = holdsData(vm) || lost.has(id) ? loss : { ...loss, lostWorkMs: 0, worstLostWorkMs: 0 };
      const unknown = unknowns.ofMachine(before.vms[id], loss);
      return {
        vm: id,
        downtimeMs,
        ...work,
        by: downtimeMs ? loss.by : null,
        ...(spares.has(id) && { isSpare: true }),
        ...(mounted.has(id) && { ranFromStore: true }),
        ...(unknown && { unknown }),
      };
    });
  const withoutCopy = Array.from(lost, (vm) => ({ vm, unknown: unknowns.ofMachine(before.vms[vm], NO_WAY) }));
  const services = yield* servicesAfter(world, machines, failsAt, unknowns, fault === null);
  const copies = allOf(world.disasters).findLast(({ at }) => at === failsAt)?.copies ?? [];
  const applications = applicationsAfter(world, failsAt);
  const directory = { isLost: unknowns.isDirectoryLost, unknown: unknowns.ofDirectory };
  const outcome = {
    failsAt,
    endsAt,
    steps,
    machines,
    withoutCopy,
    directory,
    applications,
    services,
    copies,
    ...(breakIn && { breakIn }),
  };
  return { outcome, world, orders: play.orders };
}

export const playDisasterOn = (
  world: World,
  fault: Fault | null,
  options?: DisasterOptions,
): PlayedDisaster | Refusal => runToCompletion(playDisasterInSlices(world, fault, options));

export const playDisaster = (
  world: World,
  fault: Fault,
  options?: DisasterOptions,
): DisasterOutcome | Refusal => {
  const played = playDisasterOn(world, fault, options);
  return 'outcome' in played ? played.outcome : played;
};
