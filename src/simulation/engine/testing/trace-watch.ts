/** Checks the invariants of the event history, which no single instant can show. */
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { World } from '../kernel/world.ts';
import { watchFailback } from './watch-failback.ts';
import { watchGroups } from './watch-groups.ts';
import { watchPlacement } from './watch-placement.ts';
import { watchQuorum } from './watch-quorum.ts';
import { watchStates } from './watch-states.ts';

/** Checks one event and returns violations. `world` is the settled state at the end of the event's instant. */
export type Watch = (event: SimEvent, world: World) => string[];
/** `fact` checks each event; `instant` checks each settled instant, after its events. */
export type Watches = { fact: Watch; instant: (world: World) => string[] };

/** The events that need no cause. */
const ROOTS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'ordered',
  'faultInjected',
  'faultHealed',
  // The clock triggers load balancing.
  'nodeBalanced',
  // A replica declared in a file has no earlier event: its logs grow, and the clock starts its resynchronization.
  'replicaFallsBehind',
  'replicaNeedsResync',
  'replicaComparing',
  'replicaCopied',
  'replicaChanged',
  // Guests write without a triggering event.
  'disksGrew',
  'memoryFilesGrew',
  'memoryFileFull',
  // Concerns a group that was not on its preferred owner at the start.
  'failbackWindowOpened',
]);

export type TraceWatch = {
  /** Checks the events emitted since the last call, and returns violations. */
  see(world: World, events: readonly SimEvent[]): string[];
};

/** Checks I-25 and I-33: events come in order, each after its cause. */
const watchOrder = (): Watch => {
  const times = new Map<number, number>();
  let last = 0;
  let now = 0;
  return (event) => {
    const wrong: string[] = [];
    if (event.id !== last + 1) wrong.push(`I-33 fact ${event.id} follows fact ${last}`);
    if (event.at < now) wrong.push(`I-25 fact ${event.id} is told in the past`);
    last = event.id;
    now = event.at;
    times.set(event.id, event.at);
    if (ROOTS.has(event.kind)) return wrong;
    if (event.cause === 0) wrong.push(`fact ${event.id} ${event.kind} has no cause`);
    else if (event.cause >= event.id)
      wrong.push(`fact ${event.id} ${event.kind} has a cause that comes later`);
    else if (times.get(event.cause)! > event.at) wrong.push(`fact ${event.id} comes before its cause`);
    return wrong;
  };
};

export const watchTrace = (world: World): TraceWatch => {
  const several = [watchQuorum(world), watchPlacement(world), watchFailback(), watchGroups()];
  const watches: Watch[] = [watchOrder(), watchStates(world), ...several.map((it) => it.fact)];
  return {
    see: (present, events) => {
      const wrong: string[] = [];
      for (const event of events) for (const watch of watches) wrong.push(...watch(event, present));
      for (const { instant } of several) wrong.push(...instant(present));
      return wrong;
    },
  };
};
