/**
 * A component is a membership: the nodes that act together as the cluster. A cluster has one, none while it is down,
 * and briefly several when it is partitioned.
 */
import type { ClusterId, ComponentId, NodeId } from '../../../domain/ids.ts';
import type { Ctx, DeepReadonly, ReadWorld } from '../../kernel/context.ts';
import { newComponent } from '../../records/clusters.ts';
import { nodeState, type Component, type NodeState } from '../../../domain/records/failover-cluster.ts';

export const componentsOf = (world: ReadWorld, cluster: ClusterId): DeepReadonly<Component>[] => {
  const found: DeepReadonly<Component>[] = [];
  for (const id in world.components)
    if (world.components[id].cluster === cluster) found.push(world.components[id]);
  return found;
};

/** Returns a node's state as the cluster sees it: a dead member is Up until the others remove it (rule R-106). */
export const shownState = (world: ReadWorld, id: NodeId): NodeState => {
  const { component } = world.clusters[world.nodes[id].cluster];
  return nodeState(world.nodes[id], component === null ? [] : world.components[component].members);
};

/** Whether the cluster is down or running with forced quorum. */
export const lacksQuorum = (world: ReadWorld, cluster: ClusterId): boolean => {
  const { component, forced } = world.clusters[cluster];
  return component === null || component === forced;
};

/** Creates a membership and makes its nodes active. */
export const beginComponent = (ctx: Ctx, cluster: ClusterId, members: NodeId[]): ComponentId => {
  const id: ComponentId = `component:${ctx.newNumber('component')}`;
  ctx.add('components', newComponent({ id, cluster, members }));
  for (const node of members)
    ctx.edit('nodes', node).phase = { kind: 'active', since: ctx.world.now, component: id };
  return id;
};

/** Returns the members whose cluster service is active in this membership and that are not marked as lost. */
export const livingMembers = (world: ReadWorld, id: ComponentId): NodeId[] => {
  const { members, lost } = world.components[id];
  return members.filter((node) => isOf(world, node, id) && !lost.includes(node));
};

/** Whether a node's cluster service is active in this membership, even if the node is marked as lost. */
export const isOf = (world: ReadWorld, node: NodeId, id: ComponentId): boolean => {
  const { phase } = world.nodes[node];
  return phase.kind === 'active' && phase.component === id;
};
