/** The steps that take virtual machines home after a failover to their replicas, until replication is Normal in the first direction (R-1824). */
import { aboutText, machinesText, sentences, type Words } from '../../../domain/diagnosis/wording.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isActive, isServing } from '../../../domain/machines/vm-status.ts';
import type { PlanAction, PlanStep } from '../../../domain/outages/recovery-plan.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { needsWayHome } from '../../../domain/replica/replica.ts';
import { leftBehindText } from '../../../domain/replication/loss.ts';
import type { Sliced } from '../../../domain/slices.ts';
import { DAY, MINUTE, type SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';
import { missingDisks } from '../../manage/copy-loss.ts';
import { isReplicated } from '../../manage/replica/ends.ts';
import { replicatedIn } from '../../manage/replica/record.ts';
import { disksLeft } from '../../manage/replica/stakes.ts';
import { Rehearsal } from './rehearsal.ts';

/** Comparing all blocks of large disks takes days. */
const LONGEST_MS = 7 * DAY;
const MOST_WORK = 100_000;

export type WayHome = { vms: VmId[]; steps: PlanStep[]; normalAt: SimMs; disks: string[]; downtimeMs: SimMs };

const STEPS_BEFORE: readonly ((vm: VmId) => PlanAction)[] = [
  (vm) => ({ name: 'markAsReplica', args: { vm } }),
  (vm) => ({ name: 'reverseVmReplication', args: { vm, start: true } }),
  (vm) => ({ name: 'startInitialReplication', args: { vm } }),
];

/** Whether it makes progress without help. */
const isUnderWay = ({ replica, phase, job }: Vm): boolean =>
  replica!.work !== null ||
  job !== null ||
  replica!.addressAt !== null ||
  (phase.kind === 'running' && ['booting', 'applicationStarting'].includes(phase.guest.kind)) ||
  (replica!.obstacle === null &&
    ['firstCopy', 'resynchronizing', 'old', 'missed'].includes(replica!.trouble ?? ''));

/** Returns the way of those that get home. All fail back together, so that users are interrupted once. */
function* tried(world: World, ids: readonly VmId[]): Sliced<WayHome> {
  const play = new Rehearsal(world, new Set());
  const steps: PlanStep[] = [];
  const all = () => ids.map((id) => play.world.vms[id]);
  const take = (action: PlanAction) => {
    const step = { ...action, at: play.world.now };
    if (play.take(step)) steps.push(step);
  };
  function* wait(): Sliced<void> {
    while (all().some(isUnderWay) && play.world.now < world.now + LONGEST_MS && play.work < MOST_WORK)
      yield play.runUntil(play.world.now + MINUTE);
  }
  for (const stepFor of STEPS_BEFORE) for (const vm of ids) take(stepFor(vm));
  yield* wait();
  const leftAt = play.world.now;
  for (const { id: vm, replica, phase } of all())
    if (replica!.isAway)
      take({
        name: 'plannedFailover',
        args: { vm, shutDown: true, reverse: true, start: phase.kind === 'running' },
      });
  yield* wait();
  const home = all().filter(
    (vm) =>
      !vm.replica!.isAway &&
      vm.replica!.health === 'Normal' &&
      (isServing(vm) || !isActive(world.vms[vm.id].phase)),
  );
  const downtimeMs = home.reduce(
    (most, { pastOutages }) => Math.max(most, (pastOutages.at(0)?.to ?? 0) - leftAt),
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
export function* wayHomeIn(world: World): Sliced<WayHome | null> {
  if (world.nextId.replica === undefined) return null;
  let ids = Object.values(world.vms).flatMap((vm) =>
    isReplicated(vm) && needsWayHome(vm.replica) && missingDisks(vm).length === 0 ? vm.id : [],
  );
  while (ids.length > 0) {
    const way = yield* tried(world, ids);
    if (way.vms.length === ids.length) return way.steps.length > 0 ? way : null;
    ids = way.vms;
  }
  return null;
}

export const wayHomeText = ({ vms, disks, normalAt, downtimeMs }: WayHome, words: Words): string =>
  sentences(
    `${machinesText(vms, words)} will be home and replicated again within ${aboutText(normalAt - words.now)}.`,
    leftBehindText(disks),
    downtimeMs > 0 && `The planned failover interrupts users for about ${aboutText(downtimeMs)}.`,
  );
