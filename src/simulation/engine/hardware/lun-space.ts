/** How full a LUN is, and the effect on its virtual machines (F-23). */
import type { ClusterOs } from '../../domain/versions/cluster-os.ts';
import type { CauseId, LunId } from '../../domain/ids.ts';
import type { Lun } from '../../domain/records/hardware.ts';
import { WARN_BELOW_MB } from '../../domain/storage/low-space.ts';
import { HOUR, SECOND } from '../../domain/units.ts';
import { can } from '../../domain/versions/versions.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { versionOn } from './version.ts';

export const PAUSE_BELOW_MB = 200;

/** Returns the space that growing disks have added since their last update. They stop growing when the LUN is full. */
export const grownMB = (world: ReadWorld, id: LunId): number => {
  const { sizeMB, usedMB, growth } = world.luns[id];
  if (growth === null) return 0;
  return Math.min(sizeMB - usedMB, (growth.rateMBh * (world.now - growth.at)) / HOUR);
};

/** A pass-through disk has no file system that could be full. */
export const freeSpaceMB = (world: ReadWorld, id: LunId): number => {
  const { sizeMB, usedMB, passThrough } = world.luns[id];
  return passThrough ? Infinity : Math.floor(sizeMB - usedMB - grownMB(world, id));
};

/** Returns the Windows Server version of the hosts that use a LUN, if any. */
export const versionOfLun = (world: ReadWorld, id: LunId): ClusterOs | undefined => {
  const { cluster, vms } = world.luns[id];
  return cluster === null
    ? vms[0] && versionOn(world, world.vms[vms[0]].lastHost)
    : world.clusters[cluster].os;
};

/** Our model of the space that a file needs for one more growth step. Released drills rely on a pause with 100 MB free. */
const GROWTH_STEP_MB = 128;

/** From 2016 on, Hyper-V keeps no margin, and acts only when a write fails (R-1363). */
export const fullBelowMB = (world: ReadWorld, id: LunId): number =>
  can(versionOfLun(world, id), 'pausesOnlyWriting') && world.luns[id].vms.length > 0
    ? GROWTH_STEP_MB
    : PAUSE_BELOW_MB;

export const spaceLevelOf = (world: ReadWorld, id: LunId, free: number): Lun['space'] =>
  free >= WARN_BELOW_MB ? 'enough' : free < fullBelowMB(world, id) ? 'critical' : 'low';

const POLL_MS = 30 * SECOND;

/** Schedules the next free-space poll. Polls occur at fixed times, but only those with work to do are queued. */
export const pollSpace = (ctx: Ctx, lun: LunId, cause: CauseId): void => {
  const at = Math.ceil(ctx.world.now / POLL_MS) * POLL_MS;
  ctx.after(at - ctx.world.now, 'hyperv.spacePolled', { lun }, { class: PRIORITY.vm, cause });
};
