import type { NameOf } from '../domain/fact-text.ts';
import type { HostId } from '../domain/ids.ts';
import type { Kind } from '../domain/records.ts';
import { evictionOf, removedName } from '../domain/removed.ts';
import type { Frame } from '../protocol/frames.ts';
import type { Tables } from './datacenter-store.ts';

/** Where an id's prefix is looked up. */
const TABLE_OF: Record<string, Kind | undefined> = {
  cluster: 'clusters',
  network: 'networks',
  host: 'hosts',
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
};

/** The table of a kind of thing, by the prefix of its ids. */
export const tableOf = (prefix: string): Kind | undefined => TABLE_OF[prefix];

/** The host of each evicted node, which events still name. */
const evictedOf = new WeakMap<Tables, Map<string, HostId>>();

export const noteEvictions = (tables: Tables, { full, evicted, facts }: Frame): void => {
  if (full) evictedOf.set(tables, new Map(evicted));
  else for (const [node, host] of facts.flatMap(evictionOf)) evictedOf.get(tables)?.set(node, host);
};

/** Names as an administrator gave them; the id itself for what has no name. */
export const nameOfIn =
  (tables: Tables): NameOf =>
  (id) => {
    const kind = TABLE_OF[id.slice(0, id.indexOf(':'))];
    if (!kind) return id;
    // The prefix chose the table, which the types can't follow.
    const entity = (tables[kind] as ReadonlyMap<string, { name?: unknown }>).get(id);
    if (typeof entity?.name === 'string') return entity.name;
    const host = evictedOf.get(tables)?.get(id);
    return host ? tables.hosts.get(host)!.name : removedName(id);
  };
