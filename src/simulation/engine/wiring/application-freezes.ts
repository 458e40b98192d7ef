/**
 * Opens and closes the outages in which the application of a guest cluster is online, but waits for a disk. Its nodes
 * still exchange heartbeats, so no rule of the guest cluster notices them.
 */
import { GUEST_CLUSTERS } from '../../domain/clusters/guest-clusters.ts';
import type { SimEventId } from '../../domain/ids.ts';
import { isFrozen, stopOf } from '../../domain/outages/freezes.ts';
import { isInTakeover, takeoverOf } from '../checks/stalls.ts';
import { endApplicationOutage } from '../guests/application.ts';
import type { ReadGuestCluster } from '../guests/member.ts';
import type { Ctx } from '../kernel/context.ts';
import { readAll } from '../kernel/small-tables.ts';
import type { World } from '../kernel/world.ts';
import { newFreeze } from '../records/virtual-machines.ts';

/** Returns the event since which the shared disk holds its I/O, if it does. */
const holdOfDisk = (world: World, { kind, lun, diskTrouble }: ReadGuestCluster): SimEventId | undefined => {
  if (lun === null || !GUEST_CLUSTERS[kind].sharedStorage) return undefined;
  if (diskTrouble?.state === 'held') return diskTrouble.because;
  return isInTakeover(world, world.luns[lun]) ? takeoverOf(world, [lun]) : undefined;
};

/** Returns the event that froze the application: through the disks of its active node, or through the shared one. */
const holdOf = (world: World, cluster: ReadGuestCluster): SimEventId | undefined => {
  const { application } = cluster;
  if (application.kind !== 'online') return undefined;
  const node = world.outages.frozenVms && world.vms[application.on];
  return node && isFrozen(node) ? node.outage!.because : holdOfDisk(world, cluster);
};

/** To be called at the end of an instant, after the freezes of virtual machines have been recorded. */
export const noteApplicationFreezes = (ctx: Ctx): void => {
  const world = ctx.world as World;
  for (const cluster of readAll(world.guestClusters)) {
    if (stopOf(cluster)) continue;
    const because = holdOf(world, cluster);
    if (isFrozen(cluster) && because === undefined)
      endApplicationOutage(ctx, ctx.edit('guestClusters', cluster.id), world.nextFact - 1);
    else if (!isFrozen(cluster) && because !== undefined)
      ctx.edit('guestClusters', cluster.id).outage = newFreeze(world.now, because);
  }
};
