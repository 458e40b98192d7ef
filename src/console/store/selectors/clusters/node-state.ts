import {
  nodeState,
  type Node,
  type NodeState,
} from '../../../../simulation/domain/records/failover-cluster.ts';
import type { Tables } from '../../datacenter-store.ts';

/** Returns a node's state as its cluster sees it: a dead member is Up until the others remove it. */
export const shownState = (
  node: Node,
  { clusters, components }: Pick<Tables, 'clusters' | 'components'>,
): NodeState => {
  const component = clusters.get(node.cluster)?.component ?? null;
  return nodeState(node, (component !== null && components.get(component)?.members) || []);
};
