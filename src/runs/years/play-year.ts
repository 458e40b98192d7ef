/**
 * Plays one year of a datacenter on the engine. A failure that is refused counts as hitting something that is already
 * down.
 */
import type { FaultId, VmId } from '../../domain/ids.ts';
import { ratesOf } from '../../domain/money/figures.ts';
import { DAY, HOUR, type SimMs } from '../../domain/units.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import { YEAR_MS } from '../../domain/years/outlook.ts';
import { withSeed, type Engine } from '../../engine/engine.ts';
import type { World } from '../../engine/kernel/world.ts';
import { moneyIn } from '../../engine/business/money/figures.ts';
import { createPlayer, type Step } from '../play/player.ts';
import { Administrator } from './administrator.ts';
import { availableIn } from './at-rest.ts';
import { book, emptyYear, type Year } from './books.ts';
import { failuresOf, type Blow, type Failure } from './failures.ts';

/** Virtual machines that are still down so long after the last repair count as back: by then, someone has found a way. */
const DEADLOCK_MS = DAY;
/** Outages are booked long before the datacenter drops them from its list. */
const MOST_UNBOOKED = 400;

/** Returns how to undo a blow, or null if it hit something that is already down. */
const strike = (engine: Engine, blow: Blow, { overlooked }: Administrator): (() => void) | null => {
  if ('fault' in blow) {
    const reply = engine.order('injectFault', { fault: blow.fault });
    const heal = (fault: FaultId | null) => void (fault && engine.order('healFault', { fault }));
    return reply.ok ? () => heal(reply.value.fault) : null;
  }
  const { power, vms } = engine.world.hosts[blow.turnsOff];
  const isHit = (vm: VmId) => isServing(engine.world.vms[vm]) && engine.order('turnOffVm', { vm }).ok;
  const hit = vms.slice().filter(isHit);
  for (const vm of hit) overlooked.add(vm);
  return power.kind === 'on' ? () => hit.forEach((vm) => overlooked.delete(vm)) : null;
};

const stepsOf = ({ name, blows }: Failure, administrator: Administrator, year: Year): Step[] =>
  blows.flatMap((blow, i): Step[] => {
    let undo: ReturnType<typeof strike> = null;
    const begin = (engine: Engine) => {
      undo = strike(engine, blow, administrator);
      if (undo === null && i === 0) year.overlapped[name] += 1;
    };
    const end = () => {
      undo?.();
      administrator.repaired();
    };
    return [
      { at: blow.at, take: begin },
      { at: blow.until, take: end },
    ];
  });

type Part = {
  base: World;
  seed: string;
  failures: readonly Failure[];
  from: SimMs;
  year: Year;
  check?: Check;
};

/** Plays the failures from an instant on, on a new copy. Returns the instant of a deadlock, or null at the end of the year. */
const playPart = ({ base, seed, failures, from, year, check }: Part): SimMs | null => {
  const engine = withSeed(base, seed);
  const { world } = engine;
  const administrator = new Administrator(engine, availableIn(base));
  const coming = failures.filter(({ at }) => at >= from);
  const steps = coming.flatMap((it) => stepsOf(it, administrator, year)).sort((a, b) => a.at - b.at);
  const player = createPlayer(engine, steps, { afterInstant: check && (() => check(world)) });
  let booked = from;
  const bookUntilNow = () => {
    book(year, { world, begin: base.now, from: booked, failures });
    booked = world.now;
  };
  const nextAt = () => Math.min(steps.at(player.taken)?.at ?? Infinity, administrator.looksAt);
  for (let at = nextAt(); at < Infinity; at = nextAt()) {
    player.runUntil(at);
    engine.takeChanges();
    if (at >= administrator.looksAt) administrator.look();
    const isWaiting = administrator.looksAt < Infinity && at - administrator.repairedAt >= DEADLOCK_MS;
    if (isWaiting && !coming.some((it) => it.at <= at && at < it.until)) return (bookUntilNow(), at + 1);
    if ((world.outages.past.at(-MOST_UNBOOKED)?.to ?? 0) > booked) bookUntilNow();
  }
  // Services follow their machines a little later.
  player.runUntil(Math.max(base.now + YEAR_MS, world.now + HOUR));
  bookUntilNow();
  return null;
};

/** Called at every settled instant. */
type Check = (world: World) => void;

/** `base` is a datacenter at rest, and stays unchanged. A failure belongs in full to the year in which it begins. */
export const playYear = (base: World, seed: string, check?: Check): Year => {
  const failures = failuresOf(base, ratesOf(moneyIn(base)), seed);
  const year = emptyYear();
  for (const { name } of failures) year.failures[name] += 1;
  let from: SimMs | null = base.now;
  while ((from = playPart({ base, seed, failures, from, year, check })) !== null) year.deadlocks += 1;
  return year;
};
