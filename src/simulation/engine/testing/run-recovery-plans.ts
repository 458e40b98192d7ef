import { HOUR } from '../../domain/units.ts';
import { answer } from '../answers/queries.ts';
import type { Engine } from '../wiring/core.ts';

/** Runs recovery plans until none is left, and returns the names of their steps. */
export const runRecoveryPlans = (engine: Engine): string[] => {
  const taken: string[] = [];
  for (let plans = 0; plans < 4; plans += 1) {
    const { stages, mendedAt } = answer(engine, 'recoveryPlan', {});
    if (stages.length === 0) return taken;
    for (const { at, name, args } of stages.flatMap(({ steps }) => steps)) {
      engine.runUntil(at);
      if (!engine.order(name, args as never).ok) throw new Error(`The step ${name} was refused.`);
      taken.push(name);
    }
    engine.runUntil(Math.max(mendedAt, engine.world.now) + HOUR);
  }
  throw new Error(`The plans do not end: ${taken.join(', ')}.`);
};
