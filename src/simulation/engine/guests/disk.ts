/**
 * The shared disk of a guest cluster. The guests connect to it directly over iSCSI, so they handle its loss without
 * their hosts.
 */
import { GUEST_CLUSTERS, type GuestCluster } from '../../domain/clusters/guest-clusters.ts';
import type { GuestClusterId } from '../../domain/ids.ts';
import { HOUR, SECOND } from '../../domain/units.ts';
import type { Ctx } from '../kernel/context.ts';
import { failForDisk, restartApplication } from './application.ts';
import { reachesDisk } from './member.ts';

/** How long a guest holds I/O to the disk. It has a single path and no MPIO. */
const HOLD_MS = 60 * SECOND;

/** Updates the state of the shared disk after an array has failed or recovered. Returns whether it changed. */
export const watchDisk = (ctx: Ctx, id: GuestClusterId): boolean => {
  const { lun, diskTrouble } = ctx.world.guestClusters[id];
  const reached = reachesDisk(ctx.world, { lun });
  if (reached ? diskTrouble?.state !== 'held' : diskTrouble !== null) return false;
  ctx.edit('guestClusters', id).diskTrouble = reached
    ? null
    : { state: 'held', until: ctx.world.now + HOLD_MS, because: ctx.cause };
  return true;
};

/** Fails the disk when its hold time ends, and then retries it every hour. */
export const diskTimerFires = (ctx: Ctx, cluster: GuestCluster): void => {
  const { diskTrouble, lun, id, kind } = cluster;
  if (diskTrouble === null || lun === null) return;
  if (diskTrouble.state === 'failed' && reachesDisk(ctx.world, cluster)) {
    cluster.diskTrouble = null;
    const back = ctx.emit('guestDiskBack', { guestCluster: id, lun }, { cause: diskTrouble.because });
    cluster.lastFact = back;
    return restartApplication(ctx, cluster, back);
  }
  const because =
    diskTrouble.state === 'failed'
      ? diskTrouble.because
      : ctx.emit('guestDiskFailed', { guestCluster: id, lun }, { cause: diskTrouble.because });
  cluster.diskTrouble = { state: 'failed', until: ctx.world.now + HOUR, because };
  cluster.lastFact = because;
  if (GUEST_CLUSTERS[kind].sharedStorage) failForDisk(ctx, cluster, because);
};
