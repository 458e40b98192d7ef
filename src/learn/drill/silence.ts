/**
 * Simulates what the console shows to a learner who is cut off from the other hosts, on a second engine beside the real
 * one. See `simulation/domain/exercise/seat.ts`.
 */
import { same } from '../../lib/same.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { named } from '../../simulation/engine/checks/names.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { timedActionsOf } from '../../simulation/engine/random-faults.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { createPlayer } from '../../simulation/replay/play/player.ts';
import { hasContact, type Sides } from './evidence.ts';

export type Silence = {
  /** What the console shows. */
  seen: Engine;
  /** The real engine, wrapped to advance `seen` in step with it. */
  both: Engine;
  /**
   * Whether contact is back: a host on the other side answers, or the virtual machines on the learner's hosts differ
   * from those in `seen`, which gives the other side away.
   */
  isBroken: () => boolean;
};

export const silenceBeside = (real: Engine, scenario: Scenario, sides: Sides): Silence => {
  const seen = createEngine(scenario);
  const actions = timedActionsOf(scenario).toSorted((a, b) => a.at - b.at);
  const player = createPlayer(
    seen,
    actions.map((action) => ({ at: action.at, take: () => void runTimedAction(seen, action) })),
  );
  const machinesIn = (world: World) =>
    sides.here.map((name) => world.hosts[named(world, 'hosts', name)?.id ?? '']?.vms.toSorted());
  return {
    seen,
    both: {
      ...real,
      nextAt: () => {
        const times = [real.nextAt(), player.nextAt()].filter((at) => at !== null);
        return times.length > 0 ? Math.min(...times) : null;
      },
      runUntil: (at) => {
        real.runUntil(at);
        player.runUntil(at);
      },
    },
    isBroken: () => hasContact(real.world, sides) || !same(machinesIn(real.world), machinesIn(seen.world)),
  };
};
