/**
 * Plays an administrator after a disaster. The jobs of the engine do the waiting, so there are few steps. Those take
 * weeks and leave no choice, so they are played once, and none is tried without another.
 */
import { isDisaster } from '../../../domain/faults/disaster-faults.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import type { PlanAction } from '../../../domain/outages/recovery-plan.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { attackIn } from '../../hardware/disasters.ts';
import { allOf, readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { queueJobsIn } from '../../manage/recovery/queues.ts';
import { checkedAt } from '../../manage/recovery/waits.ts';
import {
  copyStepsIn,
  FAILOVER_PATIENCE_MS,
  failoversFrom,
  firstStepsIn,
  forcedStartsIn,
  unblockedAt,
  type Schedule,
  type CopyRule,
  decidedStepsIn,
} from './disaster-steps.ts';
import { lastResortsIn, repairsIn } from './moves.ts';
import { helperOf, nextPollAt } from './plays.ts';
import type { Rehearsal } from './rehearsal.ts';

/** How often a failover that was refused is tried again. */
const RETRY_MS = 2 * MINUTE;

class Administrator {
  readonly #play: Rehearsal;
  readonly #world: World;
  readonly #help: ReturnType<typeof helperOf>;
  readonly #schedule: Schedule;
  readonly #skipsReplicas: boolean;
  /** Copies from then on are not trusted. */
  readonly #before: SimMs;
  #repairs: PlanAction[];
  /** What the choice of copies was last made for, and since when failovers have been tried. */
  #chosenFor = '';
  #triedSince: SimMs | null = null;
  /** When to choose copies again even if nothing has happened. */
  #choosesAt = Infinity;
  #actedAt = 0;

  constructor(play: Rehearsal, schedule: Schedule, { skipsReplicas = false, isBeforeBreakIn }: CopyRule) {
    const { world } = play;
    this.#play = play;
    this.#world = world;
    this.#help = helperOf(play, true);
    this.#schedule = schedule;
    this.#skipsReplicas = skipsReplicas;
    this.#before = isBeforeBreakIn ? attackIn(world)!.attack.breakInAt : Infinity;
    this.#repairs = repairsIn(world).filter(({ name, args }) =>
      name === 'healFault'
        ? !isDisaster(world.faults[args.fault].fault)
        : !('vm' in args && world.vms[args.vm].loss),
    );
  }

  /** When to act again even if nothing has happened. Nobody waits for a repair that no machine needs. */
  get looksAt(): SimMs {
    const [{ beginsAt, repairedAt }, actedAt] = [this.#schedule, this.#actedAt];
    if (actedAt < beginsAt) return beginsAt;
    return Math.min(
      this.#choosesAt,
      actedAt < repairedAt && this.#play.down.size > 0 ? repairedAt : Infinity,
    );
  }

  /** When failovers may begin. */
  get #decidedAt(): SimMs {
    return Math.max(this.#schedule.decidedAt, checkedAt(this.#world));
  }

  /** Reports once which machines are still down when the repair is due. */
  #reportWaiting(): void {
    const [{ repairedAt, onWaiting }, world] = [this.#schedule, this.#world];
    if (this.#actedAt < repairedAt && world.now >= repairedAt) onWaiting?.(world, [...this.#play.down]);
    this.#actedAt = world.now;
  }

  *act(): Sliced<void> {
    const [play, world] = [this.#play, this.#world];
    const { beginsAt, repairedAt, decision } = this.#schedule;
    this.#reportWaiting();
    if (world.now < beginsAt) return;
    if (world.now >= repairedAt) this.#repairs = this.#repairs.filter((repair) => !play.take(repair));
    for (const step of firstStepsIn(world)) play.take(step);
    const attack = attackIn(world)?.attack;
    if (attack?.containedAt === null) return;
    // Only the end of a job or of a fault changes which machines need an order.
    const state = [attack === undefined, queueJobsIn(world).length, allOf(world.faults).length].join();
    if (state !== this.#chosenFor || world.now >= this.#choosesAt)
      yield* this.#chooseCopies(attack === undefined);
    this.#chosenFor = [attack === undefined, queueJobsIn(world).length, allOf(world.faults).length].join();
    const isDecided = attack === undefined && world.now >= this.#decidedAt;
    if (decision && isDecided && world.now < Math.min(repairedAt, this.#decidedAt + FAILOVER_PATIENCE_MS))
      for (const step of decidedStepsIn(world, decision, play.down)) yield void play.take(step);
    const lastResortFor = isDecided ? lastResortsIn(world) : () => null;
    // The machines without files are most of those that are down, and looking at each at every poll would be quadratic.
    for (const vm of new Set(play.downWithFiles))
      if ((isDecided && this.#before === Infinity) || !isEncrypted(world.vms[vm]))
        yield this.#help(vm, lastResortFor);
  }

  *#chooseCopies(hasDirectory: boolean): Sliced<void> {
    const [play, { now }] = [this.#play, this.#world];
    const isDue = hasDirectory && now >= this.#decidedAt;
    if (isDue) this.#triedSince ??= now;
    const isPatient = now < (this.#triedSince ?? now) + FAILOVER_PATIENCE_MS;
    const { failovers, orders, isOpen } = copyStepsIn(
      this.#world,
      isPatient && !this.#skipsReplicas,
      this.#before,
    );
    let isDone = true;
    for (const step of isDue ? failovers : []) yield void (isDone = play.take(step) && isDone);
    if (isDue && !allOf(this.#world.sites).some(({ failover }) => failover?.endedAt === null))
      for (const step of forcedStartsIn(this.#world)) play.take(step);
    for (const step of orders) play.take(step);
    const retries = isOpen && isPatient && (!isDone || failovers.length === 0);
    this.#choosesAt = !hasDirectory
      ? Infinity
      : !isDue
        ? this.#decidedAt
        : retries
          ? now + RETRY_MS
          : Infinity;
  }
}

const disasterScheduleIn = (world: World): Schedule => ({
  beginsAt: unblockedAt(world),
  decidedAt: failoversFrom(world),
  repairedAt: 0,
});

export function* recoverFromDisaster(
  play: Rehearsal,
  schedule = disasterScheduleIn(play.world),
  copies: CopyRule = {},
): Sliced<void> {
  const { world } = play;
  const [from, downAtFirst] = [world.now, play.down.size];
  const administrator = new Administrator(play, schedule, copies);
  for (let seenNextEventId = 0; ;) {
    if (world.nextFact !== seenNextEventId || world.now >= administrator.looksAt) {
      seenNextEventId = world.nextFact;
      yield* administrator.act();
    }
    const { looksAt } = administrator;
    const endsAt = looksAt < Infinity ? Math.max(looksAt, play.endsAt) : play.endsAt;
    if (world.now >= endsAt) return;
    const due = world.nextFact === seenNextEventId ? play.nextAt() : world.now;
    play.runUntil(Math.min(nextPollAt(play, from, due), looksAt, endsAt));
    yield 1 - play.down.size / Math.max(1, downAtFirst, play.down.size);
  }
}

/** Returns the machines that a recovery does not start, because they were not meant to run when they lost their files. */
export const leftOffIn = (world: World): VmId[] =>
  readAll(world.vms).flatMap((vm) => (vm.loss?.resumes === false ? vm.id : []));
