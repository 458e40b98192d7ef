/** Host groups: folders in which VMM keeps hosts and clusters. */
import type { HostGroupId } from '../ids.ts';
import type { HostGroup } from '../records/hardware.ts';

/** The root of the tree, which has no record. */
export const ROOT_GROUP = 'All Hosts';

/** A host group as a datacenter file has it, with its members by name. */
export type ScenarioHostGroup = { name: string; parent: string | null; hosts: string[]; clusters: string[] };

/** Returns the id of a host group and those of all groups below it. A parent is older than its children, so it comes first. */
export const withSubgroups = (groups: Iterable<HostGroup>, id: string): Set<string | null> => {
  const found = new Set<string | null>([id]);
  for (const group of groups) if (found.has(group.parent)) found.add(group.id);
  return found;
};

/** Returns the path as VMM writes it: `All Hosts\Berlin\Rack 1`. */
export const hostGroupPath = (
  groups: ReadonlyMap<HostGroupId, HostGroup>,
  id: HostGroupId | null,
): string => {
  const group = id === null ? undefined : groups.get(id);
  return group ? `${hostGroupPath(groups, group.parent)}\\${group.name}` : ROOT_GROUP;
};
