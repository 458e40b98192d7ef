/**
 * Plays a copy of the datacenter until nothing more happens without a person. The copy makes the same random draws as
 * the original, so what it shows is what will happen.
 */
import type { SimEvent } from '../../../domain/events.ts';
import type { RecoveryStep } from '../../../domain/outages/recovery-plan.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { eventsSince } from '../../kernel/history.ts';
import { lazyCopy } from '../../kernel/lazy-copy.ts';
import type { World } from '../../kernel/world.ts';
import { engineOn } from '../../wiring/core.ts';
import { lazyEngineParts } from '../../wiring/lazy-rules.ts';
import { wiring } from '../../wiring/wiring.ts';
import { Activity, QUIET_MS } from './activity.ts';

/** The budget of queue entries. Restarting 1,000 virtual machines takes about a tenth of it. */
const MAX_WORK = 400_000;

/** `after` has run on quietly beyond the end of the activity. */
type PlayedAhead = { after: World } & Pick<Activity, 'last' | 'beforeRest'>;

/** Returns null if the budget ends before the activity does. */
export function* playAhead(
  world: World,
  action: SimEvent,
  planned: readonly RecoveryStep[],
): Sliced<PlayedAhead | null> {
  const engine = engineOn(lazyCopy(world), wiring, () => lazyEngineParts);
  const { world: after } = engine;
  const activity = new Activity(after, action);
  const steps = [...planned];
  for (let seen = action.id; ;) {
    if (seen < after.nextFact) {
      activity.noteWork();
      for (const event of eventsSince(after.history, seen)) activity.note(event);
    }
    seen = after.nextFact;
    const at = Math.min(engine.nextAt() ?? Infinity, steps.at(0)?.at ?? Infinity);
    const quietUntil = Math.max(world.now, activity.last.at) + QUIET_MS;
    const isQuiet = steps.length === 0 && at > quietUntil;
    const isSpent = after.nextSeq - world.nextSeq > MAX_WORK;
    if (isQuiet && (isSpent || at > activity.reach)) {
      engine.runUntil(Math.max(after.now, quietUntil));
      return { after, last: activity.last, beforeRest: activity.beforeRest };
    }
    if (isSpent) return null;
    engine.runUntil(at);
    // As in the open datacenter, a refused step ends the plan.
    while (steps.at(0)?.at === at) {
      const { name, args } = steps.shift()!;
      if (!engine.order(name, args).ok) steps.length = 0;
    }
    yield;
  }
}
