/** Real engines with a planted bug. Each bug depends only on the world, so a replay hits it again. */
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

/** Makes this action change the world and then throw. */
export const throwsIn = (action: CommandName) =>
  everyEngine((engine) => ({
    order: (name, args) => {
      const reply = engine.order(name, args);
      if (name === action) throw new Error(BUG);
      return reply;
    },
  }));

/** Makes the engine corrupt the world at this time and then throw. */
export const throwsAt = (time: SimMs) =>
  everyEngine((engine) => ({
    runUntil: (at) => {
      engine.runUntil(Math.min(at, time));
      if (at < time) return;
      engine.world.datacenter.name = 'Half changed';
      throw new Error(BUG);
    },
  }));

/** Makes an invariant fail in the worlds that match. */
export const falseWhen = (isFalse: (world: World) => boolean): Partial<EngineParts> => ({
  checkInvariants: (world) => (isFalse(world) ? [BUG] : parts.checkInvariants(world)),
});
