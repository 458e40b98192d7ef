/** Checks the time shown as left for a start or a migration by running the simulation on. */
import { SIM_EVENTS, type SimEvent } from '../../../simulation/domain/events.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { recoveryOf } from '../../../console/view-models/outages/recovery.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { skipped } from '../counts.ts';

/** A countdown says "about", and jitter varies each remaining step. */
export const toleranceMs = (leftMs: number): number => Math.max(15 * SECOND, leftMs / 3);

/**
 * Whether an event can invalidate a countdown: later work shares processors, disks and links, and a failure can stop
 * anything.
 */
export const disturbs = ({ kind }: SimEvent): boolean =>
  SIM_EVENTS[kind].level !== 'info' ||
  ['vmStarting', 'vmShuttingDown', 'vmSaving', 'vmRestoring'].includes(kind);

/** Checks that a countdown holds if nothing else happens, in one of five calls at random. */
export const untrueCountdown = (engine: Engine, dice: Dice): string[] => {
  const { world } = engine;
  const busy = Object.values(world.vms).filter(
    (vm) => vm.migration !== null || (!isServing(vm) && vm.phase.kind !== 'off'),
  );
  if (busy.length === 0) return skipped('nothing is in progress');
  if (dice.below(5) > 0) return skipped('not drawn');
  const { id, name, migration } = dice.pick(busy);
  const state = consoleOf(engine).state();
  const leftMs = recoveryOf(state.tables.vms.get(id)!, state, world.now)?.leftMs ?? null;
  if (leftMs === null) return skipped('no time is shown');
  const copy = fork(engine);
  const isOver = ({ [id]: vm } = copy.world.vms) => (migration ? vm.migration !== migration : isServing(vm));
  const until = world.now + leftMs + toleranceMs(leftMs);
  while (!isOver() && (copy.nextAt() ?? Infinity) <= until) copy.runUntil(copy.nextAt()!);
  const tookMs = isOver() ? copy.world.now - world.now : Infinity;
  if (Math.abs(tookMs - leftMs) <= toleranceMs(leftMs)) return [];
  if (eventsSince(copy.world.history, world.nextFact).some(disturbs))
    return skipped('later work or a failure changes the time');
  return [`time left: ${name} is to need ${Math.round(leftMs)} ms, and needs ${tookMs}`];
};
