/** Finds the object that an event is about, for navigation and for filtering events by object. */
import { idsWithin, subjectOf, type EntityLookup } from '../../simulation/domain/outages/event-subject.ts';
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { AnyId } from '../../simulation/domain/ids.ts';
import type { EntityOf, IdOf, Kind } from '../../simulation/domain/records.ts';
import type { Tables } from '../store/datacenter-store.ts';
import { routeOf } from '../ui/layout/route-of.ts';
import type { ViewName } from '../ui/layout/views.ts';

export type EventDestination = { id: AnyId; view: ViewName; selected: string | null };

const lookupIn = (tables: Tables): EntityLookup => ({
  // The casts are needed because indexing a mapped type by a generic key loses the link between a Map's id and entity
  // types.
  one: <K extends Kind>(kind: K, id: IdOf<K>) => (tables[kind] as ReadonlyMap<IdOf<K>, EntityOf<K>>).get(id),
  all: <K extends Kind>(kind: K) => (tables[kind] as ReadonlyMap<IdOf<K>, EntityOf<K>>).values(),
});

/** Returns the object that an event is about and the view that shows it, or null if the event names no object. */
export const eventDestinationOf = (event: SimEvent, tables: Tables): EventDestination | null => {
  const id = subjectOf(event, lookupIn(tables));
  if (id === null) return null;
  // A guest cluster is shown in the details of its members.
  const member = id === event.ids.guestCluster ? tables.guestClusters.get(id)?.members[0]?.vm : undefined;
  const [view, selected] = routeOf(member ?? id);
  return { id, view, selected };
};

/**
 * Returns the ids by which events can refer to an object, joined into one string so that a selector's result compares
 * by value.
 */
export const idsAbout = (tables: Tables, about: string): string =>
  idsWithin(lookupIn(tables), about).join(' ');

export const concerns = (event: SimEvent, ids: ReadonlySet<string>): boolean =>
  Object.values(event.ids).some((id) => ids.has(id));
