/** Finds the sides into which a running cluster is partitioned, both before and after the cluster notices. */
import type { QuorumSide } from '../../../domain/diagnosis.ts';
import type { ClusterId } from '../../../domain/ids.ts';
import { hasConnectivity } from '../../cluster/membership/routes.ts';
import { witnessHolder, witnessVotes } from '../../cluster/quorum/witness.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { serviceAbsence } from '../../checks/absence.ts';
import { setsAmong, sideOf } from '../../checks/sides.ts';

/**
 * Returns no `split` while all running nodes can reach each other. The witness counts for the side that currently holds
 * it.
 */
export const splitOf = (world: ReadWorld, id: ClusterId): { split?: QuorumSide[] } => {
  const running = world.clusters[id].nodes.filter((node) => serviceAbsence(world, node) === null);
  const { sets, rest } = setsAmong(world, running);
  if (sets.length + rest.length < 2) return {};
  const holder = witnessVotes(world, id) ? witnessHolder(world, id) : null;
  const split = [...sets, ...rest.map((node) => [node])].map((set) =>
    sideOf(world, id, set, holder !== null && set.includes(holder) && hasConnectivity(world, holder)),
  );
  return { split: split.toSorted((a, b) => b.votes - a.votes) };
};
