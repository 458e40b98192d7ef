/** Dynamic quorum in a guest cluster, by the same rules as on hosts (R-1320 to R-1323). */
import {
  asWeighted,
  countGuestVotes,
  hasWitness,
  nodesUp,
  versionOfGuest,
  type GuestCluster,
} from '../../domain/clusters/guest-clusters.ts';
import { dynamicWeights, hasWeights, holdersText, type DynamicWeights } from '../../domain/clusters/votes.ts';
import type { CauseId, VmId } from '../../domain/ids.ts';
import { can } from '../../domain/versions/versions.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import type { ReadGuestCluster } from './member.ts';

/** Returns the votes that the members should have, or null if they have them, or if the guests' votes are fixed. */
export const changedGuestWeights = (
  world: ReadWorld,
  cluster: ReadGuestCluster,
): DynamicWeights<VmId> | null => {
  if (!cluster.members.every(({ vm }) => can(versionOfGuest(world.vms[vm].guest), 'dynamicQuorum')))
    return null;
  const weighted = asWeighted(cluster);
  const witness = hasWitness(cluster) ? 'online' : 'failed';
  const due = dynamicWeights(weighted, nodesUp(cluster), witness, (up) => up.at(-1)!);
  return hasWeights(weighted, due) ? null : due;
};

export const reweighGuests = (ctx: Ctx, cluster: GuestCluster, cause: CauseId): void => {
  const due = changedGuestWeights(ctx.world, cluster);
  if (due === null) return;
  cluster.votes = due;
  const { total, need } = countGuestVotes(cluster);
  const holders = holdersText(due, nodesUp(cluster), (vm) => ctx.world.vms[vm].name);
  ctx.emit('guestVotesChanged', { guestCluster: cluster.id }, { data: { total, need, holders }, cause });
};
