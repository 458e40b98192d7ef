/** Determines whether a virtual machine was highly available at an earlier event. Its record has only the current state. */
import type { SimEvent } from '../events.ts';
import type { SimEventId } from '../ids.ts';

/**
 * Returns the events with which virtual machines entered or left a cluster. Joining after a move or a restore does not count:
 * the move itself reports any change, and a restore makes none.
 */
export const availabilityChanges = (events: readonly SimEvent[]): SimEvent[] => {
  const arrivals = new Map<SimEventId, SimEvent['ids']['vm']>();
  return events.filter(({ id, kind, ids, data, cause }) => {
    if (kind === 'vmMoved' || kind === 'backupRestored') arrivals.set(id, ids.vm);
    if (kind === 'vmMadeHighlyAvailable') return arrivals.get(cause) !== ids.vm;
    return kind === 'vmMadeStandalone' || (kind === 'vmMoved' && Boolean(data?.availability));
  });
};

/** Whether the machine was clustered before such an event. A move's event names the cluster that it left. */
export const wasClusteredBefore = ({ kind, ids }: SimEvent): boolean =>
  kind === 'vmMadeStandalone' || (kind === 'vmMoved' && ids.cluster !== undefined);
