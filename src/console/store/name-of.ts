import type { NameOf } from '../../simulation/domain/outages/event-text.ts';
import type { HostId } from '../../simulation/domain/ids.ts';
import type { Kind } from '../../simulation/domain/records.ts';
import { evictionOf, removedName } from '../../simulation/domain/outages/removed.ts';
import type { Frame } from '../../simulation/protocol/frames.ts';
import type { Tables } from './datacenter-store.ts';
import { storeKeyOf } from './table.ts';

/** The table for each id prefix. */
const TABLE_OF: Record<string, Kind | undefined> = {
  cluster: 'clusters',
  network: 'networks',
  host: 'hosts',
  hostGroup: 'hostGroups',
  site: 'sites',
  siteLink: 'siteLinks',
  node: 'nodes',
  component: 'components',
  array: 'arrays',
  lun: 'luns',
  group: 'groups',
  resource: 'resources',
  vm: 'vms',
  guestCluster: 'guestClusters',
  libraryItem: 'library',
  flow: 'flows',
  migration: 'migrations',
  job: 'jobs',
  fault: 'faults',
  server: 'servers',
  store: 'stores',
};

export const kindOfId = (prefix: string): Kind | undefined => TABLE_OF[prefix];

/** Removed objects that events still mention: the host of each evicted node, and the name of every other object. */
type Gone = { evicted: Map<string, HostId>; names: Map<string, string> };
const goneOf = new WeakMap<object, Gone>();

export const rememberRemovedNames = (tables: Tables, { full, evicted, names = [], events }: Frame): void => {
  if (full) return void goneOf.set(storeKeyOf(tables), { evicted: new Map(evicted), names: new Map(names) });
  const gone = goneOf.get(storeKeyOf(tables));
  for (const [node, host] of events.flatMap(evictionOf)) gone?.evicted.set(node, host);
  for (const [id, name] of names) gone?.names.set(id, name);
};

/** Whether the object was part of the datacenter, and has been deleted. */
export const wasRemoved = (tables: Tables, id: string): boolean =>
  goneOf.get(storeKeyOf(tables))?.names.has(id) ?? false;

/** Returns a function that looks up the display name of an id, including those of removed objects. */
export const nameOfIn =
  (tables: Tables): NameOf =>
  (id) => {
    const kind = TABLE_OF[id.slice(0, id.indexOf(':'))];
    // The compiler cannot see that the prefix chose the table.
    const entity = kind && (tables[kind] as ReadonlyMap<string, { name?: unknown }>).get(id);
    if (typeof entity?.name === 'string') return entity.name;
    const gone = goneOf.get(storeKeyOf(tables));
    const host = gone?.evicted.get(id);
    return host ? nameOfIn(tables)(host) : (gone?.names.get(id) ?? removedName(id));
  };
