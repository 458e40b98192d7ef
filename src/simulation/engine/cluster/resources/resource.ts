import type { CauseId, GroupId, LunId, NodeId, ResourceId, VmId } from '../../../domain/ids.ts';
import type { Resource, ResourceState } from '../../../domain/records/groups.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { isSnapshot } from '../../kernel/origin.ts';

/** Sets a resource's state and cancels its pending timer, retry and hang. */
export const setState = (
  ctx: Ctx,
  id: ResourceId,
  state: ResourceState,
  because: CauseId,
  until: SimMs | null = null,
): Resource => {
  const resource = ctx.edit('resources', id);
  resource.state = state;
  resource.since = ctx.world.now;
  resource.until = until;
  resource.retryAt = null;
  resource.hungUntil = null;
  resource.because = because;
  resource.timer = null;
  return resource;
};

/** Scales the fixed duration of a move step by the pace that was drawn for the move. */
export const paced = ({ pace }: ReadWorld['groups'][string], ms: number): number => Math.round(ms * pace);

/** Whether a resource is the witness, which quorum manages and group operations skip (rule R-48). */
export const isWitness = (world: ReadWorld, id: ResourceId): boolean =>
  world.clusters[world.groups[world.resources[id].group].cluster].witness === id;

/** Returns a resource and all its dependencies, but not the other virtual machines of its group. */
export const withNeeded = (world: ReadWorld, id: ResourceId): ResourceId[] => [
  id,
  ...world.resources[id].dependsOn.flatMap((other) => withNeeded(world, other)),
];

type GroupAsRead = ReadWorld['groups'][string];
type ResourceAsRead = ReadWorld['resources'][string];

/** The cache of `resourcesOf`, keyed by a group's array of resource ids, which is replaced when its resources change. */
const resourceCache = new WeakMap<readonly ResourceId[], { table: object; all: readonly ResourceAsRead[] }>();

/**
 * Returns all resources of a group. The list is cached, because every step of a move scans it and the lookups cost more
 * than the scan.
 */
export const resourcesOf = (world: ReadWorld, { resources }: GroupAsRead): readonly ResourceAsRead[] => {
  const known = resourceCache.get(resources);
  if (known?.table === world.resources) return known.all;
  const all = resources.map((id) => world.resources[id]);
  if (!isSnapshot(world)) resourceCache.set(resources, { table: world.resources, all });
  return all;
};

/** Returns the resources that group operations act on: all but the witness in the Cluster Group. */
export const placedIn = (world: ReadWorld, group: GroupAsRead): readonly ResourceAsRead[] => {
  const all = resourcesOf(world, group);
  if (group.kind !== 'core') return all;
  const { witness } = world.clusters[group.cluster];
  return all.filter(({ id }) => id !== witness);
};

/** The virtual machines of a group, in the order of their ids; several where they share a LUN. */
export const vmsOf = (world: ReadWorld, group: GroupId): VmId[] => {
  const vms: VmId[] = [];
  for (const { type, vm } of resourcesOf(world, world.groups[group]))
    if (type === 'Virtual Machine' && vm !== null) vms.push(vm);
  return vms;
};

export const dependentsOf = (world: ReadWorld, id: ResourceId): ResourceId[] =>
  world.groups[world.resources[id].group].resources.filter((other) =>
    world.resources[other].dependsOn.includes(id),
  );

export const isPending = (state: ResourceState): boolean =>
  state === 'OnlinePending' || state === 'OfflinePending';

/**
 * Whether a node's cluster service is active and responsive. A hung one brings nothing Online and detects nothing
 * (F-05).
 */
export const isActiveNode = (world: ReadWorld, node: NodeId | null): node is NodeId =>
  node !== null && world.nodes[node]?.phase.kind === 'active' && world.nodes[node].hungUntil === null;

/**
 * Whether a resource's VM is still on a cut-off node although its group was taken over. The cluster ignores reports
 * from there (rule R-35).
 */
export const isStray = (world: ReadWorld, id: ResourceId): boolean => {
  const { vm, state, group } = world.resources[id];
  if (vm === null || state !== 'Offline') return false;
  return world.hosts[world.vms[vm].lastHost].node !== world.groups[group].owner;
};

const resourcesByLun = indexBy('resources', ({ lun }) => lun);

/** The disk resource of a LUN. */
export const diskOf = (world: ReadWorld, lun: LunId): ResourceId | null => {
  const { cluster } = world.luns[lun];
  if (cluster === null) return null;
  const isOfCluster = (id: ResourceId) => world.groups[world.resources[id].group].cluster === cluster;
  return resourcesByLun.ids(world, lun).find(isOfCluster) ?? null;
};
