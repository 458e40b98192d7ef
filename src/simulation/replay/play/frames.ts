/** Builds the frames that show an engine's state in the console, on one side of a comparison, and on the stage. */
import { same } from '../../../lib/same.ts';
import { countdownsIn } from '../../engine/answers/countdowns/countdowns.ts';
import { allEntities } from '../../engine/wiring/core.ts';
import { eventsSince, hasEvicted } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { evictedIn } from '../../engine/checks/evicted.ts';
import { overCommittedIn } from '../../engine/checks/memory-reserve.ts';
import {
  MAX_MIRRORED_EVENTS,
  type Changed,
  type DatacenterInfo,
  type Frame,
  type Removed,
} from '../../protocol/frames.ts';

/** Returns the names of removed objects as a frame carries them; without `removed`, all that are known. */
export const removedNames = (world: World, removed?: Removed): Pick<Frame, 'names'> => {
  const ids = removed
    ? Object.values(removed)
        .flat()
        .filter((id) => Object.hasOwn(world.removed, id))
    : Object.keys(world.removed);
  return ids.length === 0 ? {} : { names: ids.map((id) => [id, world.removed[id].name]) };
};

type Answers = Pick<Frame, 'overCommitted' | 'countdowns'>;

/** Returns the derived values that every full frame carries, apart from the diagnosis. */
export const answersIn = (world: World): Answers => ({
  overCommitted: overCommittedIn(world),
  countdowns: countdownsIn(world),
});

/** Returns the records and events of a full frame. They are the engine's own, not copies. */
export const fullContent = (
  world: World,
): Pick<Frame, 'changed' | 'removed' | 'events' | 'evicted' | 'names' | 'customers'> & Answers => ({
  changed: allEntities(world),
  removed: {},
  events: eventsSince(world.history, world.nextFact - MAX_MIRRORED_EVENTS),
  ...(hasEvicted(world) && { evicted: evictedIn(world) }),
  ...removedNames(world),
  ...answersIn(world),
  ...(world.customers && { customers: world.customers }),
});

/** Returns a function that computes the derived values for the next frame, and omits those that are unchanged. */
export const trackChangedAnswers = () => {
  const sent: Answers = {};
  const renew = <Name extends keyof Answers>(name: Name, answer: Answers[Name]): Answers =>
    same(answer, sent[name]) ? {} : { [name]: (sent[name] = answer) };
  return (world: World, changed: Changed): Answers => {
    const { hosts, nodes, clusters, jobs } = changed;
    const hasAny = (lists: (readonly unknown[] | undefined)[]) => lists.some((list) => list?.length);
    return {
      // Includes jobs, because a job can change a virtual machine's memory without changing its host.
      ...(hasAny([hosts, nodes, clusters, jobs]) && renew('overCommitted', overCommittedIn(world))),
      ...(hasAny(Object.values(changed)) && renew('countdowns', countdownsIn(world))),
    };
  };
};

/**
 * Describes a datacenter that is only replayed. A new `run` makes the store discard the values that it derived from
 * another instant.
 */
export const replayedInfo = ({ datacenter, seed, timing }: World, run: number): DatacenterInfo => ({
  ...datacenter,
  seed,
  timing,
  run,
});
