/** A failover holds its groups offline until their turn, and releases them to the cluster if it is abandoned. */
import type { CauseId, GroupId, NodeId, ResourceId } from '../../../domain/ids.ts';
import type { SiteFailover } from '../../../domain/sites/failover.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { firstFit, isEligible, nodeList } from '../../cluster/groups/failover-policy.ts';
import { onlineByRequest } from '../../cluster/resources/failure.ts';
import { beginOffline, changeOwner, isFrozen, strand } from '../../cluster/groups/group.ts';
import { overtake } from '../../cluster/groups/overtaken.ts';
import { isActiveNode, placedIn, vmsOf } from '../../cluster/resources/resource.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkSettled } from '../../checks/cluster-checks.ts';

/** Whether the group could accept an administrator's action now. */
export const isFree = (world: ReadWorld, id: GroupId): boolean =>
  world.clusters[world.groups[id].cluster].component !== null &&
  !isFrozen(world, id) &&
  checkSettled(world, id) === null &&
  isActiveNode(world, world.groups[id].owner) &&
  world.nodes[world.groups[id].owner].hungUntil === null;

const isOffline = (world: ReadWorld, id: GroupId): boolean =>
  placedIn(world, world.groups[id]).every(({ state }) => state === 'Offline');

/** The hold is not a configuration change, so a node with an older cluster database cannot undo it. */
const setWanted = (ctx: Ctx, resources: readonly ResourceId[], wanted: boolean): void => {
  for (const resource of resources) ctx.edit('resources', resource).wanted = wanted;
};

/** Takes a group one step toward Offline, and returns whether it is there. */
export const hold = (ctx: Ctx, failover: SiteFailover, id: GroupId, cause: CauseId): boolean => {
  const { world } = ctx;
  if (!isFree(world, id)) return false;
  const wanted = placedIn(world, world.groups[id]).filter((resource) => resource.wanted);
  const stopped = wanted.map((resource) => resource.id);
  if (!failover.waiting.includes(id)) failover.waiting.push(id);
  for (const { id: resource, type, vm } of wanted) {
    if (!failover.held.includes(resource)) failover.held.push(resource);
    if (type === 'Virtual Machine' && !failover.vms.includes(vm!)) failover.vms.push(vm!);
  }
  setWanted(ctx, stopped, false);
  if (isOffline(world, id)) return vmsOf(world, id).every((vm) => !isActive(world.vms[vm].phase));
  beginOffline(ctx, id, null, 'admin', cause);
  Object.assign(ctx.edit('groups', id), {
    tried: [],
    work: { kind: 'goingOffline', to: null, reason: 'admin', stopped },
  });
  return false;
};

/**
 * Whether a group released now would never start, because it is busy or a regroup is running and nothing checks it
 * afterward. A group whose cluster or node is down is started by the node that takes it over.
 */
export const mustWait = (world: ReadWorld, id: GroupId): boolean => {
  const { cluster, owner, work } = world.groups[id];
  if (work.kind === 'goingOffline') return true;
  const isOrphan =
    world.clusters[cluster].component === null || (owner !== null && !isActiveNode(world, owner));
  return !isOrphan && !isFree(world, id);
};

/** Ends the hold on a group. Its resources come online again on `to`, or else wherever the cluster can put them. */
export const releaseHold = (
  ctx: Ctx,
  failover: SiteFailover,
  id: GroupId,
  to: NodeId | null,
  cause: CauseId,
): void => {
  const { world } = ctx;
  const own = failover.held.filter((resource) => world.groups[id].resources.includes(resource));
  failover.waiting = failover.waiting.filter((other) => other !== id);
  failover.held = failover.held.filter((resource) => !own.includes(resource));
  setWanted(ctx, own, true);
  // A loss of the cluster or the node during the hold could not end the planned downtime until now (R-1683).
  const { cluster, stranded, because } = world.groups[id];
  const { component, downBecause } = world.clusters[cluster];
  const lost = component === null ? downBecause : stranded ? because : null;
  if (lost) overtake(ctx, id, lost);
  if (!isFree(world, id)) return;
  const owner = world.groups[id].owner!;
  const node = to ?? (isEligible(world, id, owner) ? owner : firstFit(world, id, nodeList(world, id)));
  if (node === owner) {
    if (own.length > 0) onlineByRequest(ctx, id, cause);
    else ctx.edit('groups', id).stranded = false;
  } else if (!isOffline(world, id)) beginOffline(ctx, id, node, node === null ? 'return' : 'move', cause);
  else if (node === null) strand(ctx, id, 'placement', cause);
  else changeOwner(ctx, id, node, 'placement', cause);
};
