/** Real engines with a planted bug. Each bug follows from the world alone, so a replay meets it again. */
import type { SimMs } from '../../domain/units.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import type { CommandName } from '../../protocol/commands.ts';
import type { EngineParts } from '../environment.ts';
import { parts } from './parts.ts';

export const BUG = 'a planted bug';

const everyEngine = (change: (engine: Engine) => Partial<Engine>): Partial<EngineParts> => {
  const changed = (engine: Engine) => ({ ...engine, ...change(engine) });
  return {
    createEngine: (...args) => changed(parts.createEngine(...args)),
    reopenEngine: (...args) => changed(parts.reopenEngine(...args)),
    *createInSlices(scenario) {
      return changed(yield* parts.createInSlices(scenario));
    },
  };
};

/** This action changes the world, and then throws. */
export const throwsIn = (action: CommandName) =>
  everyEngine((engine) => ({
    order: (name, args) => {
      const reply = engine.order(name, args);
      if (name === action) throw new Error(BUG);
      return reply;
    },
  }));

/** A rule damages the world at this time, and then throws. */
export const throwsAt = (time: SimMs) =>
  everyEngine((engine) => ({
    runUntil: (at) => {
      engine.runUntil(Math.min(at, time));
      if (at < time) return;
      engine.world.datacenter.name = 'Half changed';
      throw new Error(BUG);
    },
  }));

/** An invariant is false in these worlds. */
export const falseWhen = (isFalse: (world: World) => boolean): Partial<EngineParts> => ({
  checkInvariants: (world) => (isFalse(world) ? [BUG] : parts.checkInvariants(world)),
});
