/** Detects a running cluster that has already lost quorum but has not noticed yet. */
import { countVotes } from '../../domain/clusters/quorum.ts';
import {
  countingModel,
  hasAssignedVote,
  isDynamic,
  votersAmong,
  votersOf,
} from '../../domain/clusters/votes.ts';
import { hasConnectivity } from '../cluster/membership/routes.ts';
import { witnessBarrier, witnessLun } from '../cluster/quorum/witness-reach.ts';
import { canReserve } from '../hardware/lun.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { sidesAmong } from './sides.ts';

/** Whether no side of the active nodes that are not leaving can keep quorum. A failed witness does not vote. */
export const isAboutToStop = (world: ReadWorld, cluster: ReadWorld['clusters'][string]): boolean => {
  const { id, nodes, forced, witness } = cluster;
  const running = nodes.filter(
    (node) => world.nodes[node].phase.kind === 'active' && world.nodes[node].leaving === null,
  );
  if (!running.some((node) => hasConnectivity(world, node))) return true;
  if (forced !== null) return false;
  const [best] = sidesAmong(world, id, running);
  const lun = witnessLun(world, id);
  // Some faults prevent only arbitration, which the node that holds the witness does not need.
  const mayVote =
    witness !== null &&
    world.resources[witness].state !== 'Failed' &&
    best.nodes
      .map((node) => world.nodes[node].host)
      .some(
        (host) => witnessBarrier(world, id, host) === null && (lun === null || canReserve(world, lun, host)),
      );
  // Under dynamic quorum, a node that leaves passes its vote on (R-1323).
  const inherits = isDynamic(cluster) && best.nodes.some((node) => hasAssignedVote(cluster, node));
  const leaving = inherits ? nodes.filter((node) => world.nodes[node].leaving !== null) : [];
  const staying = votersOf(cluster).filter((node) => inherits || world.nodes[node].leaving?.evicted !== true);
  const present = votersAmong(cluster, [...best.nodes, ...leaving]);
  const { votes, need } = countVotes(countingModel(cluster), staying.length, present, mayVote);
  return votes < need;
};
