/**
 * Records when the application of a guest cluster was online, but waited for a disk. Its nodes still exchange
 * heartbeats, so the guest cluster records no outage, although its users wait.
 */
import { GUEST_CLUSTERS } from '../../domain/clusters/guest-clusters.ts';
import type { SimEventId } from '../../domain/ids.ts';
import type { OtherOutage } from '../../domain/records/outages.ts';
import { isInTakeover, takeoverOf } from '../checks/stalls.ts';
import type { ReadGuestCluster } from '../guests/member.ts';
import { OUTAGES_LISTED } from '../kernel/outages.ts';
import { readAll } from '../kernel/small-tables.ts';
import type { World } from '../kernel/world.ts';

/** Returns the event since which the shared disk holds its I/O, if it does. */
const holdOfDisk = (world: World, { kind, lun, diskTrouble }: ReadGuestCluster): SimEventId | undefined => {
  if (lun === null || !GUEST_CLUSTERS[kind].sharedStorage) return undefined;
  if (diskTrouble?.state === 'held') return diskTrouble.because;
  return isInTakeover(world, world.luns[lun]) ? takeoverOf(world, [lun]) : undefined;
};

/** Returns the event that froze the application: through the disks of its active node, or through the shared one. */
const holdOf = (world: World, cluster: ReadGuestCluster): SimEventId | undefined => {
  const { application, outage } = cluster;
  if (application.kind !== 'online' || outage) return undefined;
  const { freezes } = world.outages;
  const ofNode =
    freezes?.at(-1)?.to === null
      ? freezes.findLast(({ vm, to }) => vm === application.on && to === null)
      : undefined;
  return ofNode?.because ?? holdOfDisk(world, cluster);
};

/** To be called at the end of an instant, after the freezes of virtual machines have been recorded. */
export const noteApplicationFreezes = (world: World): void => {
  const { now, outages } = world;
  for (const cluster of readAll(world.guestClusters)) {
    const all = outages.applicationFreezes ?? [];
    const open = all.findLast(({ of }) => of === cluster.id);
    const because = holdOf(world, cluster);
    if (open?.to === null && because === undefined) {
      const endedBy = cluster.outage?.because ?? world.nextFact - 1;
      // A freeze that began and ended in the same instant is dropped.
      const ended = open.from < now ? [{ ...open, to: now, endedBy }] : [];
      outages.applicationFreezes = [...all.filter((it) => it !== open), ...ended].slice(-OUTAGES_LISTED);
    } else if (open?.to !== null && because !== undefined) {
      const begun: OtherOutage = {
        of: cluster.id,
        from: now,
        to: null,
        planned: false,
        because,
        endedBy: null,
      };
      outages.applicationFreezes = [...all, begun];
    }
  }
};
