/**
 * Finds the subject of an event, and the entities that belong to another. The simulation uses this for filters and the
 * console for links, each with its own tables.
 */
import type { SimEvent } from '../events.ts';
import { withSubgroups } from '../hosts/host-groups.ts';
import type { AnyId, GroupId } from '../ids.ts';
import type { EntityOf, IdOf, Kind } from '../records.ts';

export type EntityLookup = {
  one: <K extends Kind>(kind: K, id: IdOf<K>) => EntityOf<K> | undefined;
  all: <K extends Kind>(kind: K) => Iterable<EntityOf<K>>;
};

/** A group or resource has no view, so this returns the virtual machine or LUN that represents it. */
const behind = ({ ids }: Pick<SimEvent, 'ids'>, { one }: EntityLookup) => {
  const resource = ids.resource && one('resources', ids.resource);
  const group = ids.group ?? (resource ? resource.group : undefined);
  const members = group ? (one('groups', group)?.resources ?? []) : [];
  const found = (resource ? [resource.id, ...members] : members).map((id) => one('resources', id));
  return {
    vm: found.find((it) => it?.vm)?.vm ?? undefined,
    lun: found.find((it) => it?.lun)?.lun ?? undefined,
  };
};

/** Returns the most specific entity that an event is about. */
export const subjectOf = (event: Pick<SimEvent, 'ids'>, lookup: EntityLookup): AnyId | null => {
  const { vm, lun, host, node, job, array, network, server, guestCluster, cluster, site, siteLink } =
    event.ids;
  if (vm ?? lun) return (vm ?? lun)!;
  const related = behind(event, lookup);
  const place = host ?? (node && lookup.one('nodes', node)?.host);
  const others = array ?? network ?? server ?? guestCluster ?? cluster ?? site ?? siteLink ?? null;
  return related.vm ?? related.lun ?? place ?? job ?? others;
};

const ofGroups = ({ one }: EntityLookup, groups: readonly GroupId[]): AnyId[] =>
  groups.flatMap((id) => [id, ...(one('groups', id)?.resources ?? [])]);

/** Lists an entity's parts, by id prefix. The id may come from a URL and match nothing. */
const PARTS: Record<string, ((lookup: EntityLookup, id: never) => AnyId[]) | undefined> = {
  vm: (lookup, id) => {
    const vm = lookup.one('vms', id);
    return [
      ...(vm?.group ? ofGroups(lookup, [vm.group]) : []),
      ...(vm?.guestCluster ? [vm.guestCluster] : []),
    ];
  },
  host: ({ one }, id) => {
    const node = one('hosts', id)?.node;
    return node ? [node] : [];
  },
  hostGroup: (lookup, id) => {
    const groups = withSubgroups(lookup.all('hostGroups'), id);
    const hosts = [...lookup.all('hosts')].filter(({ hostGroup }) => groups.has(hostGroup));
    const members = new Set(
      hosts.flatMap((host) => (host.cluster === null ? host.id : [host.id, host.cluster])),
    );
    return [...members].flatMap((member) => idsWithin(lookup, member) as AnyId[]);
  },
  lun: ({ all }, id) => [...all('resources')].flatMap((it) => (it.lun === id ? it.id : [])),
  array: ({ one }, id) => one('arrays', id)?.luns ?? [],
  cluster: (lookup, id) => {
    const cluster = lookup.one('clusters', id);
    return cluster ? [...cluster.nodes, ...ofGroups(lookup, cluster.groups)] : [];
  },
};

/** Returns an id, followed by those of its parts: a host's node, a machine's group and resources, an array's LUNs. */
export const idsWithin = (lookup: EntityLookup, id: string): string[] => [
  id,
  ...(PARTS[id.slice(0, id.indexOf(':'))]?.(lookup, id as never) ?? []),
];
