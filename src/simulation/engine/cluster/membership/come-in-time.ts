import type { NodeId } from '../../../domain/ids.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { reaches } from './routes.ts';

/**
 * Whether a waiting node is in time to form the cluster with the forming nodes: their forming began at this instant,
 * and it reaches them all. Simultaneous actions run one after another, so the first two nodes to be repaired or started
 * could otherwise form without the third (rule R-16).
 */
export const comeInTime = (
  world: ReadWorld,
  waiting: readonly NodeId[],
  forming: readonly NodeId[],
): boolean =>
  forming.every((node) => world.nodes[node].phase.since === world.now) &&
  waiting.some((node) => forming.every((other) => reaches(world, node, other)));
