/**
 * Decides which node receives a group at the ownership change: its target, or another node if the target has become
 * ineligible.
 */
import type { GroupId, NodeId } from '../../../domain/ids.ts';
import type { MoveReason } from '../../../domain/records/groups.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { candidatesAfter, coreTarget, firstFit, isEligible, nodeList } from './failover-policy.ts';
import { isActiveNode } from '../resources/resource.ts';

/** Returns the nodes after `from` in the owner list that were not yet tried in this episode (I-17). */
export const untried = (world: ReadWorld, id: GroupId, from: NodeId | null): NodeId[] =>
  candidatesAfter(nodeList(world, id), from).filter((node) => !world.groups[id].tried.includes(node));

/**
 * Returns a replacement for a target that became ineligible during the move (rule R-89). If the target was paused, a
 * planned move goes back first (rule R-84). If it was lost, the owner list continues from the target.
 */
const replacementTarget = (
  world: ReadWorld,
  id: GroupId,
  target: NodeId,
  reason: MoveReason,
): NodeId | null => {
  const from = world.groups[id].owner ?? world.groups[id].lastOwner;
  const { component } = world.clusters[world.groups[id].cluster];
  if (component !== null && !world.components[component].members.includes(target))
    return firstFit(world, id, untried(world, id, target));
  const back = PLANNED.includes(reason) && from !== null && isEligible(world, id, from);
  return back ? from : firstFit(world, id, untried(world, id, from));
};

/** The reasons for voluntary moves, which fall back to their source node first (rule R-84). */
const PLANNED: readonly MoveReason[] = ['quickMigration', 'move', 'idleMove', 'failback'];

/** Returns the node that receives a group: the target, if it is still eligible (rule R-89). */
export const receiver = (world: ReadWorld, id: GroupId, to: NodeId, reason: MoveReason): NodeId | null => {
  const { kind, cluster } = world.groups[id];
  if (kind !== 'core') return isEligible(world, id, to) ? to : replacementTarget(world, id, to, reason);
  const { component } = world.clusters[cluster];
  const isMember = component !== null && world.components[component].members.includes(to);
  const stays =
    isMember && world.nodes[to].leaving === null && (isActiveNode(world, to) || !isRequested(reason));
  if (stays) return to;
  return coreTarget(world, cluster, null) ?? (isMember && isActiveNode(world, to) ? to : null);
};

const isRequested = (reason: MoveReason): boolean => PLANNED.includes(reason) || reason === 'leave';
