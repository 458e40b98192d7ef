/**
 * The conditions that a virtual machine waits for before its cluster starts it. The rules and the diagnosis share this
 * code.
 */
import type { ClusterId, NodeId } from '../../../domain/ids.ts';
import type { StartWait } from '../../../domain/roles/diagnosis-text.ts';
import { needsItself } from '../../../domain/roles/sets.ts';
import { clusterRolesOf, priorityOf, roleOf } from '../../../domain/roles/settings.ts';
import { PRIORITY_NAMES } from '../../../domain/roles/labels.ts';
import { SECOND } from '../../../domain/units.ts';
import { headedFor } from '../../cluster/groups/affinity.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { isPossibleOwner } from '../../cluster/groups/failover-policy.ts';
import { isActiveNode, resourcesOf } from '../../cluster/resources/resource.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { isSnapshot } from '../../kernel/origin.ts';

export type Group = ReadWorld['groups'][string];

/** The reasons for unplanned starts, in which many groups come Online at once. */
const TOGETHER = new Set(['nodeLoss', 'clusterStart', 'placement']);
const FRESH_START_REASONS = new Set([...TOGETHER, 'admin', 'retry', 'resourceFailure']);

export const waitReasonOf = ({ work }: Group): string =>
  work.kind === 'comingOnline' || work.kind === 'changingOwner' ? work.reason : '';

/** Whether a group is being started, as opposed to moved or restarted in place. */
export const isFreshStart = (group: Group): boolean => FRESH_START_REASONS.has(waitReasonOf(group));

/**
 * The cache of `configuredIn`, keyed by cluster record. Every change of a group's settings creates a new version of the
 * cluster database, which invalidates it.
 */
const configuredCache = new WeakMap<object, { version: string; groups: Group[] }>();

/**
 * Returns the groups that have their own role settings. Cached, since thousands of starts would otherwise each search
 * all groups.
 */
export const configuredIn = (world: ReadWorld, id: ClusterId): Group[] => {
  const cluster = world.clusters[id];
  const version = `${cluster.dbEpoch} ${cluster.epoch} ${cluster.groups.length}`;
  const search = () =>
    cluster.groups.map((group) => world.groups[group]).filter(({ role }) => role !== undefined);
  if (isSnapshot(world)) return search();
  if (configuredCache.get(cluster)?.version !== version)
    configuredCache.set(cluster, { version, groups: search() });
  return configuredCache.get(cluster)!.groups;
};

const machinesOf = (world: ReadWorld, group: Group) =>
  resourcesOf(world, group).filter(({ type }) => type === 'Virtual Machine');

/** Whether an active node is bringing the group online, and one of its virtual machines has neither started nor failed. */
const isComing = (world: ReadWorld, group: Group): boolean =>
  waitReasonOf(group) !== '' &&
  isActiveNode(world, headedFor(group)) &&
  machinesOf(world, group).some(({ wanted, state }) => wanted && state !== 'Online' && state !== 'Failed');

/** The groups in the sets that a group needs. Sets with a circular dependency wait for nothing. */
export const providersOf = (world: ReadWorld, group: Group): Group[] => {
  const role = roleOf(group);
  if (role.needsSets.length === 0) return [];
  const all = configuredIn(world, group.cluster);
  if (needsItself(role, all.map(roleOf))) return [];
  return all.filter(({ role: other }) => other?.inSet && role.needsSets.includes(other.inSet));
};

/** When a provider group counts as ready: null if not known yet, 0 if there is nothing to wait for. */
const readyAt = (world: ReadWorld, provider: Group): number | null => {
  const { readyWhen, readyDelaySeconds } = roleOf(provider);
  const machines = machinesOf(world, provider);
  const hasBegun = machines.some(({ vm }) => !['off', 'saved'].includes(world.vms[vm!].phase.kind));
  if (isComing(world, provider) && (readyWhen === 'online' || !hasBegun)) return null;
  if (provider.startedAt === undefined || !hasBegun) return 0;
  const onlineAt = Math.max(...machines.map(({ since }) => since));
  return (readyWhen === 'online' ? onlineAt : provider.startedAt) + readyDelaySeconds * SECOND;
};

export const setWait = (world: ReadWorld, group: Group): StartWait | null => {
  const waits = providersOf(world, group)
    .map((provider) => ({ by: provider.role!.inSet!, until: readyAt(world, provider) }))
    .filter(({ until }) => until === null || until > world.now);
  const last =
    waits.find(({ until }) => until === null) ?? waits.toSorted((a, b) => b.until! - a.until!).at(0);
  return last ? { why: 'set', ...last } : null;
};

export const preferredOwnersOf = (world: ReadWorld, group: Group): NodeId[] =>
  waitReasonOf(group) !== 'clusterStart' || group.preferredOwners.includes(group.owner!)
    ? []
    : group.preferredOwners.filter(
        (node) => !world.nodes[node].paused && isPossibleOwner(world, group.id, node),
      );

/** The wait for a preferred owner. It counts from when the cluster formed, which is when its oldest member joined. */
export const ownerWait = (world: ReadWorld, group: Group): StartWait | null => {
  const [first] = preferredOwnersOf(world, group) as (NodeId | undefined)[];
  const cluster = world.clusters[group.cluster];
  if (first === undefined || cluster.component === null) return null;
  const since = livingMembers(world, cluster.component).map((node) => world.nodes[node].phase.since);
  const until = Math.min(world.now, ...since) + clusterRolesOf(cluster).preferredOwnerWaitSeconds * SECOND;
  return until > world.now ? { why: 'preferredOwner', by: world.nodes[first].name, until } : null;
};

const MEDIUM = priorityOf({});

/**
 * Returns a starting group of higher priority. One that is itself waiting does not count, because it may be waiting for
 * this group.
 */
export const higherThan = (world: ReadWorld, group: Group): Group | undefined => {
  const own = priorityOf(group);
  const { cluster } = group;
  const others =
    own < MEDIUM
      ? world.clusters[cluster].groups.map((id) => world.groups[id])
      : configuredIn(world, cluster);
  return others.find(
    (other) =>
      priorityOf(other) > own &&
      TOGETHER.has(waitReasonOf(other)) &&
      isComing(world, other) &&
      (setWait(world, other) ?? ownerWait(world, other)) === null,
  );
};

export const priorityWait = (world: ReadWorld, group: Group): StartWait | null => {
  const higher = TOGETHER.has(waitReasonOf(group)) ? higherThan(world, group) : undefined;
  return higher ? { why: 'priority', by: PRIORITY_NAMES[roleOf(higher).priority], until: null } : null;
};
