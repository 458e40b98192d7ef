import type { NodeId } from '../../../domain/ids.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { reaches } from './routes.ts';

/**
 * Whether one of the nodes that wait can still form the cluster with those that form it: they began at this very instant, and
 * all of them hear it. Of several orders at one instant each is carried out before the next one is known, so the first two
 * that are healed or started may be enough to begin without the third (rule R-02).
 */
export const comeInTime = (
  world: ReadWorld,
  waiting: readonly NodeId[],
  forming: readonly NodeId[],
): boolean =>
  forming.every((node) => world.nodes[node].phase.since === world.now) &&
  waiting.some((node) => forming.every((other) => reaches(world, node, other)));
