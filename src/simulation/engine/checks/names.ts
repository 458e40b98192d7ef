/** Looks up entities by name, and names by id. */
import type { NameOf } from '../../domain/outages/event-text.ts';
import type { HostId } from '../../domain/ids.ts';
import { KINDS, type EntityOf, type Kind } from '../../domain/records.ts';
import { type Group } from '../../domain/records/groups.ts';
import { FAULT_CATALOGUE } from '../../domain/faults.ts';
import { removedName } from '../../domain/outages/removed.ts';
import { CORE_GROUP_NAMES, coreGroupOf } from '../../domain/text/free-names.ts';
import { evictedIn } from './evicted.ts';
import { readAll } from '../kernel/small-tables.ts';
import type { World } from '../kernel/world.ts';

/** Returns the entity with this name; undefined if it does not exist yet or was removed. */
export const named = <
  K extends
    | 'vms'
    | 'hosts'
    | 'hostGroups'
    | 'sites'
    | 'siteLinks'
    | 'clusters'
    | 'groups'
    | 'nodes'
    | 'networks'
    | 'luns'
    | 'arrays'
    | 'resources'
    | 'guestClusters'
    | 'library'
    | 'stores'
    | 'servers',
>(
  world: World,
  kind: K,
  name: string,
): EntityOf<K> | undefined => {
  const table = world[kind] as Record<string, EntityOf<K>>;
  const found = readAll(table).find((thing) => thing.name === name);
  return found && table[found.id];
};

const fullNameOf = ({ clusters }: World, { name, cluster }: Group): string =>
  CORE_GROUP_NAMES.includes(name) ? coreGroupOf(name, clusters[cluster].name) : name;

/**
 * Finds a group by its name, which is that of its first virtual machine, or by the name of any other virtual machine in
 * it.
 */
export const groupNamed = (world: World, name: string): Group | undefined => {
  const group = named(world, 'vms', name)?.group ?? null;
  return (
    named(world, 'groups', name) ??
    (group === null
      ? Object.values(world.groups).find((it) => fullNameOf(world, it) === name)
      : world.groups[group])
  );
};

/** Returns a function that names any id in an event, even of an entity that has since been removed. */
export const nameIn = (world: World): NameOf => {
  let evicted = new Map<string, HostId>();
  const nameOf: NameOf = (id) => {
    for (const kind of KINDS) {
      const table = world[kind] as Partial<Record<string, EntityOf<Kind>>>;
      const thing = Object.hasOwn(table, id) ? table[id] : undefined;
      if (thing === undefined) continue;
      if ('name' in thing) return thing.name;
      if ('fault' in thing) return FAULT_CATALOGUE[thing.fault.kind].label;
    }
    if (Object.hasOwn(world.removed, id)) return world.removed[id].name;
    if (id.startsWith('node:') && !evicted.has(id)) evicted = new Map(evictedIn(world));
    const host = evicted.get(id);
    return host ? nameOf(host) : removedName(id);
  };
  return nameOf;
};

/** Like `nameIn`, but qualifies core groups with their cluster, because actions need unique group names. */
export const distinctNameIn = (world: World): NameOf => {
  const nameOf = nameIn(world);
  if (Object.keys(world.clusters).length < 2) return nameOf;
  return (id) => (Object.hasOwn(world.groups, id) ? fullNameOf(world, world.groups[id]) : nameOf(id));
};
