/** Separate from `names.ts`, which imports the fault catalog that the worker does not need for its first frame. */
import { hostsOfNodes, type NodeAndHost } from '../../domain/outages/removed.ts';
import { allEvents } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

/** Returns each evicted node with its host, as far as the history records them. */
export const evictedIn = (world: World): NodeAndHost[] =>
  [...new Map(hostsOfNodes(allEvents(world.history)))].filter(([node]) => !Object.hasOwn(world.nodes, node));
