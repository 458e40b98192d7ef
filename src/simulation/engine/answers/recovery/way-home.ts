/**
 * Plans the failback of virtual machines after a failover to their replicas or to another site, until replication runs
 * in the original direction (R-1824).
 */
import {
  approximateTimeText,
  machinesText,
  sentences,
  type TextContext,
} from '../../../domain/diagnosis/wording.ts';
import type { VmId, SiteId } from '../../../domain/ids.ts';
import { isActive, isServing } from '../../../domain/machines/vm-status.ts';
import { pastStopsOf } from '../../../domain/outages/freezes.ts';
import { type PlanAction, type PlanStep, type RecoveryStep } from '../../../domain/outages/recovery-plan.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { needsFailback } from '../../../domain/replica/replica.ts';
import { leftBehindText } from '../../../domain/array-replication/loss.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { DAY, MINUTE, type SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { missingDisks } from '../../manage/copy-loss.ts';
import { isReplicated } from '../../manage/replica/ends.ts';
import { replicatedIn } from '../../manage/replica/record.ts';
import { disksLeft } from '../../manage/replica/losses.ts';
import { Rehearsal } from './rehearsal.ts';
import { standInsIn } from './stand-ins.ts';
import { isAwayFromHome } from '../../../domain/array-replication/replication.ts';
import { copySiteOf, sourceArraysOf } from '../../manage/sites/scope.ts';
import { siteWitnessWarnings } from '../diagnosis/warnings/sites.ts';

/** Comparing all blocks of large disks takes days. */
const LONGEST_MS = 7 * DAY;
const MAX_WORK = 100_000;

export type WayHome = { vms: VmId[]; steps: PlanStep[]; normalAt: SimMs; disks: string[]; downtimeMs: SimMs };

const STEPS_BEFORE: readonly ((vm: VmId) => PlanAction)[] = [
  (vm) => ({ name: 'markAsReplica', args: { vm } }),
  (vm) => ({ name: 'reverseVmReplication', args: { vm, start: true } }),
  (vm) => ({ name: 'startInitialReplication', args: { vm } }),
];

/** Whether the machine is making progress without help. */
const isUnderWay = ({ replica, phase, job }: Vm): boolean =>
  replica!.work !== null ||
  job !== null ||
  replica!.addressAt !== null ||
  (phase.kind === 'running' && ['booting', 'applicationStarting'].includes(phase.guest.kind)) ||
  (replica!.obstacle === null &&
    replica!.firstCopy?.step !== 'exported' &&
    ['firstCopy', 'resynchronizing', 'old', 'missed'].includes(replica!.trouble ?? ''));

function* waitWhile(play: Rehearsal, from: SimMs, condition: () => boolean): Sliced<void> {
  while (condition() && play.world.now < from + LONGEST_MS && play.work < MAX_WORK)
    yield play.runUntil(play.world.now + MINUTE);
}

/** Divides the machines into turns. Users are interrupted least if all go together, except those that replace each other. */
const turnsOf = (world: World, ids: readonly VmId[]): VmId[][] => {
  const standInsOf = standInsIn(world);
  const turns: VmId[][] = [];
  for (const vm of ids) {
    const standIns = standInsOf(vm);
    const turn = turns.find((others) => !others.some((other) => standIns.includes(other)));
    if (turn) turn.push(vm);
    else turns.push([vm]);
  }
  return turns;
};

/** Plays the failback, and returns it with the machines that get home. */
function* playFailback(world: World, ids: readonly VmId[]): Sliced<WayHome> {
  const play = new Rehearsal(world, new Set());
  const steps: PlanStep[] = [];
  const machines = (some = ids) => some.map((id) => play.world.vms[id]);
  const take = (action: PlanAction) => {
    const step = { ...action, at: play.world.now };
    if (play.take(step)) steps.push(step);
  };
  const wait = (some = ids) => waitWhile(play, world.now, () => machines(some).some(isUnderWay));
  for (const stepFor of STEPS_BEFORE) for (const vm of ids) take(stepFor(vm));
  yield* wait();
  const leftAt = new Map<VmId, SimMs>();
  for (const turn of turnsOf(world, ids)) {
    for (const { id: vm, replica, phase } of machines(turn)) {
      leftAt.set(vm, play.world.now);
      if (replica!.isAway)
        take({
          name: 'plannedFailover',
          args: { vm, shutDown: true, reverse: true, start: phase.kind === 'running' },
        });
    }
    yield* wait(turn);
  }
  yield* wait();
  const home = machines().filter(
    (vm) =>
      !vm.replica!.isAway &&
      vm.replica!.health === 'Normal' &&
      (isServing(vm) || !isActive(world.vms[vm.id].phase)),
  );
  const downtimeMs = home.reduce(
    (longest, vm) => Math.max(longest, (pastStopsOf(vm).at(0)?.to ?? 0) - leftAt.get(vm.id)!),
    0,
  );
  return {
    vms: home.map(({ id }) => id),
    disks: ids.flatMap((id) => disksLeft(replicatedIn(world, id))),
    steps,
    normalAt: play.world.now,
    downtimeMs,
  };
}

/** No step is offered for a machine that would not get all the way, or that would leave a disk behind. */
function* fromReplicas(world: World): Sliced<WayHome | null> {
  if (world.nextId.replica === undefined) return null;
  let ids = Object.values(world.vms).flatMap((vm) =>
    isReplicated(vm) && needsFailback(vm.replica) && missingDisks(vm).length === 0 ? vm.id : [],
  );
  while (ids.length > 0) {
    const way = yield* playFailback(world, ids);
    if (way.vms.length === ids.length) return way.steps.length > 0 ? way : null;
    ids = way.vms;
  }
  return null;
}

/**
 * Waits for a usable copy, then makes a planned failover. Returns null unless all machines that are available now still
 * are afterward.
 */
function* fromSite(world: World, site: SiteId, to: SiteId): Sliced<WayHome | null> {
  const play = new Rehearsal(world, new Set());
  const copies = (from: SiteId, at: SiteId) =>
    sourceArraysOf(play.world, from, at).map((id) => play.world.arrays[id].replication!);
  const isCopying = (from: SiteId, at: SiteId) =>
    copies(from, at).some((it) => it.resyncLookAt !== null && !it.interrupted);
  yield* waitWhile(play, world.now, () => isCopying(site, to));
  const step = {
    name: 'failOverSite',
    args: { site, to, forced: false, updateDns: true },
    at: play.world.now,
  } as const;
  if (!play.take(step)) return null;
  const failover = () => play.world.sites[site].failover!;
  yield* waitWhile(play, world.now, () => failover().endedAt === null || isCopying(to, site));
  const { vms, endedAt, failure, downSince, availableAt } = failover();
  const steps: PlanStep[] = [step];
  for (const { action } of siteWitnessWarnings(play.world))
    if (action?.name === 'moveGroup' && play.take(action)) steps.push({ ...action, at: play.world.now });
  const isHome =
    endedAt !== null &&
    failure === null &&
    vms.length > 0 &&
    copies(to, site).every(({ suspended }) => !suspended) &&
    [...play.down].every((vm) => !isServing(world.vms[vm]));
  return isHome
    ? {
        vms: [...vms],
        steps,
        normalAt: play.world.now,
        disks: [],
        downtimeMs: (availableAt ?? endedAt) - (downSince ?? step.at),
      }
    : null;
}

/** A site fails over as a whole, so it fails back only if all its replicated arrays are away from home. */
export function* wayHomeIn(world: World): Sliced<WayHome | null> {
  for (const { id: site, failover } of Object.values(world.sites)) {
    const arrays = sourceArraysOf(world, site, null);
    const isAway =
      arrays.length > 0 && arrays.every((id) => isAwayFromHome(world.arrays[id].replication!, failover));
    const way = isAway && (yield* fromSite(world, site, copySiteOf(world, arrays[0])));
    if (way) return way;
  }
  return yield* fromReplicas(world);
}

export const wayHomeText = (
  { vms, disks, normalAt, downtimeMs }: WayHome,
  textContext: TextContext,
): string =>
  sentences(
    `${machinesText(vms, textContext)} will be home, with a copy in the other site, within ${approximateTimeText(normalAt - textContext.now)}.`,
    leftBehindText(disks),
    downtimeMs > 0 && `The planned failover means about ${approximateTimeText(downtimeMs)} of downtime.`,
  );

/**
 * Describes the failback that follows once the plan's steps are done and the arrays replicate again. Returns an empty
 * string if there is none.
 */
export function* laterWayText(
  world: World,
  steps: readonly RecoveryStep[],
  until: SimMs,
  textContext: TextContext,
): Sliced<string> {
  const play = new Rehearsal(world, new Set());
  for (const step of steps) {
    yield play.runUntil(step.at);
    play.take(step);
  }
  yield play.runUntil(Math.max(until, play.world.now));
  const way = yield* wayHomeIn(play.world);
  return way
    ? `The next plan then takes ${machinesText(way.vms, textContext)} home, with about ${approximateTimeText(way.downtimeMs)} of downtime.`
    : '';
}
