import type { SimEvent } from '../../domain/events.ts';
import type { Ctx } from './context.ts';
import { eventOf } from './history.ts';
import { invariant } from './invariant.ts';

/** Returns the event that caused the current rule to be queued. */
export const triggeringEvent = (ctx: Ctx): SimEvent => {
  const event = eventOf(ctx.world.history, ctx.cause);
  invariant(event !== null, 'a rule that hears a fact finds it in the history');
  return event;
};
