/**
 * Whether a lost link counts as a failure on both nodes of a two-node cluster. On different subnets, they cannot
 * determine whose public interface has failed (R-1333).
 */
import type { ClusterId, NetworkId } from '../../../domain/ids.ts';
import { can } from '../../../domain/versions/versions.ts';
import { hasLink } from '../../hardware/network.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { subnetsOn } from './routes.ts';

export const failsInPair = (world: ReadWorld, id: ClusterId, network: NetworkId): boolean => {
  const { os, nodes } = world.clusters[id];
  if (nodes.length !== 2 || !can(os, 'pairedInterfaces')) return false;
  const pair = nodes.map((node) => world.nodes[node]);
  const [one, other] = pair.map(({ host }) => subnetsOn(world, host, network));
  return (
    pair.every(({ phase }) => phase.kind === 'active') &&
    Math.min(one.length, other.length) > 0 &&
    !one.some((subnet) => other.includes(subnet)) &&
    pair.some(({ host }) => !hasLink(world, host, network))
  );
};
