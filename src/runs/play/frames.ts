/** The frames that show an engine: in the console, on one side of a comparison, and on the stage. */
import type { Fact } from '../../domain/facts.ts';
import type { Incidents } from '../../domain/outages/incidents.ts';
import { same } from '../../domain/same.ts';
import { incidentsIn } from '../../engine/business/incidents.ts';
import { everything } from '../../engine/wiring/core.ts';
import { factsSince, hasEvicted } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { evictedIn } from '../../engine/checks/evicted.ts';
import { overCommittedIn } from '../../engine/checks/memory-reserve.ts';
import {
  FACTS_KEPT,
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

/** Returns the records and events of a full frame. They are the engine's own, not copies. */
export const fullContent = (
  world: World,
): Pick<
  Frame,
  'changed' | 'removed' | 'facts' | 'evicted' | 'names' | 'customers' | 'incidents' | 'overCommitted'
> => ({
  changed: everything(world),
  removed: {},
  facts: factsSince(world.history, world.nextFact - FACTS_KEPT),
  ...(hasEvicted(world) && { evicted: evictedIn(world) }),
  ...removedNames(world),
  incidents: incidentsIn(world),
  overCommitted: overCommittedIn(world),
  ...(world.customers && { customers: world.customers }),
});

/** Returns a function that gives the incidents for the next frame, unless they are as it gave them last. */
export const followIncidents = () => {
  let sent: Incidents | undefined;
  return (world: World, facts: readonly Fact[]): Pick<Frame, 'incidents'> => {
    // No outage begins, ends or changes without an event.
    const incidents = facts.length > 0 ? incidentsIn(world) : sent;
    return same(incidents, sent) ? {} : { incidents: (sent = incidents) };
  };
};

/** Returns a function that gives the over-committed clusters for the next frame, unless they are as it gave them last. */
export const followReserves = () => {
  let sent: Frame['overCommitted'];
  return (world: World, { hosts, nodes, clusters, jobs }: Changed): Pick<Frame, 'overCommitted'> => {
    // The memory of a virtual machine is changed by a job, without a change of its host.
    const now = [hosts, nodes, clusters, jobs].some((list) => list?.length) ? overCommittedIn(world) : sent;
    return same(now, sent) ? {} : { overCommitted: (sent = now) };
  };
};

/** Describes a datacenter that is only replayed. A new `run` makes the store forget what it derived from another instant. */
export const replayedInfo = ({ datacenter, seed, timing }: World, run: number): DatacenterInfo => ({
  ...datacenter,
  seed,
  timing,
  run,
});
