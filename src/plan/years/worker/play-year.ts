/**
 * Plays one year of a datacenter on the engine, or one failure. A failure that is refused counts as hitting something that is already
 * down.
 */
import type { FaultId, VmId } from '../../../simulation/domain/ids.ts';
import { ratesOf } from '../../../simulation/domain/business-figures/figures.ts';
import type { RateName } from '../../../simulation/domain/business-figures/rates.ts';
import { DAY, HOUR, type SimMs, YEAR_MS } from '../../../simulation/domain/units.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { withSeed, type Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { moneyIn } from '../../../simulation/engine/business/figures/figures.ts';
import { createPlayer, type Step } from '../../../simulation/replay/play/player.ts';
import { Administrator } from '../../../simulation/replay/play/repairs/administrator.ts';
import { availableVmsIn } from '../../../simulation/replay/play/repairs/at-rest.ts';
import { book, bookData, type Booking } from './books.ts';
import { playDrawnDisaster } from './disasters.ts';
import { emptyYear, type YearTotals } from './totals.ts';
import { dataLostBy, sinceBackup } from './lost-data.ts';
import { failuresOf, type ScheduledFailure, type DrawnFailure, type YearKey } from './failures.ts';

/**
 * Virtual machines still down this long after the last repair count as recovered: by then, an administrator has found a
 * way.
 */
const DEADLOCK_MS = DAY;
/** Outages are booked long before the datacenter drops them from its list. */
const MAX_UNBOOKED = 400;

/** After a takeover the machines stay in the other site, and the repaired one gets the copies. */
const resynchronize = (engine: Engine): void => {
  for (const { id: array, replication } of Object.values(engine.world.arrays))
    if (replication?.suspended && replication.takenOver) engine.order('resyncReplication', { array });
};

/** Injects a failure and returns a function that undoes it; null if it hit something that is already down. */
const injectFailure = (
  engine: Engine,
  scheduled: ScheduledFailure,
  administrator: Administrator,
): (() => void) | null => {
  const { overlooked } = administrator;
  if ('fault' in scheduled) {
    const reply = engine.order('injectFault', { fault: scheduled.fault });
    const heal = (fault: FaultId | null) => {
      if (fault) engine.order('healFault', { fault });
    };
    return reply.ok ? () => heal(reply.value.fault) : null;
  }
  if ('failsOver' in scheduled) return administrator.failOver(scheduled.failsOver);
  const { power, vms } = engine.world.hosts[scheduled.turnsOff];
  const isHit = (vm: VmId) => isServing(engine.world.vms[vm]) && engine.order('turnOffVm', { vm }).ok;
  const hit = vms.slice().filter(isHit);
  for (const vm of hit) overlooked.add(vm);
  return power.kind === 'on' ? () => hit.forEach((vm) => overlooked.delete(vm)) : null;
};

const stepsOf = (
  { name, scheduledFailures }: DrawnFailure,
  administrator: Administrator,
  { overlapped }: Part,
): Step[] =>
  scheduledFailures.flatMap((scheduled, i): Step[] => {
    let undo: ReturnType<typeof injectFailure> = null;
    const begin = (engine: Engine) => {
      undo = injectFailure(engine, scheduled, administrator);
      if (undo === null && i === 0) overlapped?.(name);
    };
    const end = (engine: Engine) => {
      undo?.();
      resynchronize(engine);
      administrator.repaired();
    };
    return [
      { at: scheduled.at, take: begin },
      { at: scheduled.until, take: end },
    ];
  });

type Part = {
  base: World;
  /** Returns an engine on a new copy of `base`. */
  copied: () => Engine;
  failures: readonly DrawnFailure[];
  from: SimMs;
  /** The earliest end. */
  to: SimMs;
  onBooking: (booking: Booking) => void;
  overlapped?: (name: RateName) => void;
  onDeadlock?: (world: World) => void;
  check?: Check;
};

/**
 * Plays the failures from `from` on a new copy. Returns null at the end, or else the instant at which a new copy takes
 * over: after a deadlock, or after a manual failover, whose failback is planned and not counted.
 */
export const playPart = (part: Part): SimMs | null => {
  const { base, copied, failures, from, to, onBooking, check } = part;
  const engine = copied();
  const { world } = engine;
  const administrator = new Administrator(engine, availableVmsIn(base));
  const coming = failures.filter(({ at }) => at >= from);
  const steps = coming.flatMap((it) => stepsOf(it, administrator, part)).sort((a, b) => a.at - b.at);
  const player = createPlayer(engine, steps, { afterInstant: check && (() => check(world)) });
  let booked = from;
  const bookUntilNow = () => {
    onBooking({ world, begin: base.now, from: booked, failures });
    booked = world.now;
  };
  const nextAt = () => Math.min(steps.at(player.taken)?.at ?? Infinity, administrator.looksAt);
  for (let at = nextAt(); at < Infinity; at = nextAt()) {
    player.runUntil(at);
    engine.takeChanges();
    if (at >= administrator.looksAt) administrator.look();
    const isWaiting = administrator.looksAt < Infinity && at - administrator.repairedAt >= DEADLOCK_MS;
    const isRepairedBy = (end: SimMs) => !coming.some((it) => it.at <= at && end < it.until);
    if (isWaiting && isRepairedBy(at)) {
      bookUntilNow();
      part.onDeadlock?.(world);
      return at + 1;
    }
    const isCalm = administrator.looksAt === Infinity && nextAt() > at + HOUR;
    if (administrator.hasFailedOver && isCalm && isRepairedBy(at + HOUR)) {
      player.runUntil(at + HOUR);
      bookUntilNow();
      return at + HOUR + 1;
    }
    if ((world.outages.past.at(-MAX_UNBOOKED)?.to ?? 0) > booked) bookUntilNow();
  }
  // Services recover a little after their machines.
  player.runUntil(Math.max(to, world.now + HOUR));
  bookUntilNow();
  return null;
};

/** Called at every settled instant. */
type Check = (world: World) => void;

/** `base` is a repaired datacenter, and stays unchanged. A failure belongs in full to the year in which it begins. */
export const playYear = (base: World, of: YearKey, check?: Check): YearTotals => {
  const [money, vms] = [moneyIn(base), availableVmsIn(base)];
  const drawn = failuresOf(base, ratesOf(money), of);
  const failures = drawn.filter(({ disaster }) => !disaster);
  const year = emptyYear();
  for (const failure of drawn) {
    year.failures[failure.name] += 1;
    const played = failure.disaster && playDrawnDisaster(base, failure, failure.disaster);
    if (played) book(year, played.booking);
    bookData(year, base, played?.lost ?? dataLostBy(base, failure, vms), failure);
  }
  const onDeadlock = (world: World) => {
    const isLost = (vm: VmId) => world.vms[vm].luns.some((lun) => world.luns[lun].inPool?.state === 'lost');
    const last = failures.findLast(({ at }) => at <= world.now);
    year.deadlocks += 1;
    if (last) bookData(year, base, sinceBackup(base, vms.filter(isLost)), last);
  };
  let from: SimMs | null = base.now;
  const whole = {
    base,
    copied: () => withSeed(base, `${of.seed}-${of.number}`),
    onDeadlock,
    failures,
    check,
    to: base.now + YEAR_MS,
    onBooking: (booking: Booking) => book(year, booking),
    overlapped: (name: RateName) => void (year.overlapped[name] += 1),
  };
  while (from !== null) from = playPart({ ...whole, from });
  return year;
};
