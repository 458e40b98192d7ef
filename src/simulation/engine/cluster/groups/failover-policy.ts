/** Chooses the node that a group fails over or moves to. */
import type { MoveReason } from '../../../domain/records/groups.ts';
import type { ClusterId, GroupId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { byRule } from './affinity.ts';
import { inPreferredSite, lunElsewhere } from '../storage/site-storage.ts';
import { isActiveNode, resourcesOf } from '../resources/resource.ts';
import { freeMemoryIn, withCapacityFirst } from './failover-memory.ts';
import { reachesWitness } from '../quorum/witness-reach.ts';
import { installedOn } from '../../hardware/version.ts';
import { vmVersionsOn } from '../../../domain/machines/vm-versions.ts';

/** Preferred owners in their order, then the other nodes by number. */
export const nodeList = (world: ReadWorld, group: GroupId): NodeId[] => {
  const { preferredOwners, cluster } = world.groups[group];
  return [
    ...preferredOwners,
    ...world.clusters[cluster].nodes.filter((node) => !preferredOwners.includes(node)),
  ];
};

type Resource = ReadWorld['resources'][string];

/**
 * Whether a node runs the configuration version of the resource's virtual machine (R-2005). The default version of a
 * functional level, which is not stored, runs on all nodes.
 */
const runsVersionOn = (world: ReadWorld, { vm }: Resource, node: NodeId): boolean => {
  const version = vm === null ? undefined : world.vms[vm].configurationVersion;
  return version === undefined || vmVersionsOn(installedOn(world, world.nodes[node].host)).includes(version);
};

export const lacksVmVersion = (world: ReadWorld, group: GroupId, node: NodeId): boolean =>
  resourcesOf(world, world.groups[group]).some((resource) => !runsVersionOn(world, resource, node));

export const mayRunOn = (world: ReadWorld, resource: Resource, node: NodeId): boolean =>
  (resource.possibleOwners === null || resource.possibleOwners.includes(node)) &&
  runsVersionOn(world, resource, node);

export const allMayRunOn = (world: ReadWorld, resources: readonly Resource[], node: NodeId): boolean => {
  for (const resource of resources) if (!mayRunOn(world, resource, node)) return false;
  return true;
};

export const isPossibleOwner = (world: ReadWorld, group: GroupId, node: NodeId): boolean => {
  return (
    allMayRunOn(world, resourcesOf(world, world.groups[group]), node) &&
    lunElsewhere(world, group, world.nodes[node].host) === null
  );
};

/**
 * Whether a node may receive a group: it is a member, is not paused, hung, quarantined or leaving (rule R-89), and is a
 * possible owner of every resource. Membership is the cluster's view (rule R-106): a dead node is still chosen until
 * its loss is detected.
 */
export const isEligible = (world: ReadWorld, group: GroupId, node: NodeId): boolean => {
  const { component } = world.clusters[world.groups[group].cluster];
  return (
    component !== null &&
    world.components[component].members.includes(node) &&
    !world.nodes[node].paused &&
    world.nodes[node].hungUntil === null &&
    !world.nodes[node].quarantine &&
    world.nodes[node].leaving === null &&
    isPossibleOwner(world, group, node)
  );
};

/** Returns the node that counts as hosting a group: its target from the start of a move, or else its owner. */
const hostedBy = ({ owner, work }: ReadWorld['groups'][string]): NodeId | null =>
  work.kind === 'goingOffline' || work.kind === 'changingOwner' ? (work.to ?? owner) : owner;

const NONE_MOVED: ReadonlyMap<GroupId, NodeId> = new Map();

/**
 * Returns the other groups on a node, in any state, that share an anti-affinity name with this group. `moved` overrides
 * the node of groups that are about to move.
 */
export const rivals = (
  world: ReadWorld,
  group: GroupId,
  node: NodeId,
  moved: ReadonlyMap<GroupId, NodeId> = NONE_MOVED,
): GroupId[] => {
  const names = world.groups[group].antiAffinity;
  if (names.length === 0) return [];
  return world.clusters[world.groups[group].cluster].groups.filter(
    (other) =>
      other !== group &&
      (moved.get(other) ?? hostedBy(world.groups[other])) === node &&
      world.groups[other].antiAffinity.some((name) => names.includes(name)),
  );
};

const conflicts = (world: ReadWorld, group: GroupId, node: NodeId): boolean =>
  rivals(world, group, node).length > 0;

/** Returns the owner list in failover order: starting after the current owner and wrapping around. */
export const candidatesAfter = (list: readonly NodeId[], from: NodeId | null): NodeId[] => {
  const at = from === null ? -1 : list.indexOf(from);
  return at < 0 ? [...list] : [...list.slice(at + 1), ...list.slice(0, at)];
};

/** The first eligible candidate without an anti-affinity conflict, else the first eligible one (rule R-87), else none. */
export const firstFit = (world: ReadWorld, group: GroupId, order: readonly NodeId[]): NodeId | null => {
  const eligible = byRule(
    world,
    group,
    order.filter((node) => isEligible(world, group, node)),
  );
  return eligible.find((node) => !conflicts(world, group, node)) ?? eligible[0] ?? null;
};

/** Shuffles the nodes by drawing a random sort key for each. */
const shuffled = (ctx: Ctx, group: GroupId, nodes: readonly NodeId[]): NodeId[] =>
  nodes
    .map((node) => ({ node, key: ctx.draw('owner', group) }))
    .sort((a, b) => a.key - b.key)
    .map(({ node }) => node);

/**
 * Returns the node that takes a group whose owner was lost. Without preferred owners, Windows picks at random;
 * for a virtual machine, later versions pick the node with the most free memory (R-1681). A caller that places many
 * groups passes a shared `freeMemory`.
 */
export const targetAfterNodeLoss = (
  ctx: Ctx,
  group: GroupId,
  freeMemory = freeMemoryIn(ctx.world, ctx.world.groups[group].cluster),
): NodeId | null => {
  const { kind, preferredOwners, cluster, owner, lastOwner } = ctx.world.groups[group];
  const list = nodeList(ctx.world, group);
  const random = preferredOwners.length === 0 && ctx.world.clusters[cluster].randomizeOwners;
  const order = random
    ? shuffled(
        ctx,
        group,
        list.filter((node) => isEligible(ctx.world, group, node)),
      )
    : candidatesAfter(list, owner ?? lastOwner);
  if (freeMemory === null || kind !== 'vm') return firstFit(ctx.world, group, order);
  const best = random
    ? order.toSorted((a, b) => freeMemory.get(b)! - freeMemory.get(a)!)
    : withCapacityFirst(ctx.world, freeMemory, group, order);
  return firstFit(ctx.world, group, best);
};

/**
 * Returns the failover target after a resource has failed for good, skipping nodes already tried in this episode
 * (I-17).
 */
export const targetAfterFailure = (world: ReadWorld, group: GroupId, from: NodeId): NodeId | null => {
  const { cameFrom, tried, cluster } = world.groups[group];
  const order = candidatesAfter(nodeList(world, group), from).filter((node) => !tried.includes(node));
  if (cameFrom !== null && order.includes(cameFrom) && isEligible(world, group, cameFrom)) return cameFrom;
  const freeMemory = freeMemoryIn(world, cluster);
  return firstFit(
    world,
    group,
    freeMemory === null ? order : withCapacityFirst(world, freeMemory, group, order),
  );
};

/**
 * Returns the "best possible" node: the highest preferred owner other than the current one, or else the next in
 * failover order.
 */
export const bestTarget = (
  world: ReadWorld,
  group: GroupId,
  suits: (node: NodeId) => boolean = () => true,
): NodeId | null => {
  const { owner, preferredOwners } = world.groups[group];
  const preferred = preferredOwners.filter((node) => node !== owner);
  return firstFit(
    world,
    group,
    [...preferred, ...candidatesAfter(nodeList(world, group), owner)].filter(suits),
  );
};

/**
 * Returns the node for the Cluster Group: an active member that is not leaving, preferably one not yet tried in this
 * episode (I-17). The group contains the witness, so nodes that reach the witness come first (rule R-47). Among those,
 * `chosen` wins, and a Paused node is the last resort (rule R-48).
 */
export const coreTarget = (
  world: ReadWorld,
  cluster: ClusterId,
  not: NodeId | null,
  chosen: NodeId | null = null,
): NodeId | null => {
  const { component, coreGroup } = world.clusters[cluster];
  if (component === null) return null;
  const { tried } = world.groups[coreGroup];
  const staying = world.components[component].members.filter(
    (node) => node !== not && isActiveNode(world, node) && world.nodes[node].leaving === null,
  );
  const untried = staying.filter((node) => !tried.includes(node));
  const choice = untried.length > 0 ? untried : staying;
  const able = choice.filter((node) => reachesWitness(world, cluster, node));
  const best = inPreferredSite(world, cluster, able.length > 0 ? able : choice);
  return (
    best.find((node) => node === chosen) ?? best.find((node) => !world.nodes[node].paused) ?? best[0] ?? null
  );
};

/**
 * Whether a group starts after a move. Without auto start, it stays Offline after a failover. After a planned
 * move it starts, even if the target failed and the group went back.
 */
export const startsAfter = (
  { autoStart, cameFrom, role }: Pick<ReadWorld['groups'][string], 'autoStart' | 'cameFrom' | 'role'>,
  reason: MoveReason,
): boolean =>
  (autoStart && role?.priority !== 'none') ||
  (reason !== 'nodeLoss' && (reason !== 'resourceFailure' || cameFrom !== null));
