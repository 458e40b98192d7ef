/**
 * Free space on a LUN (F-23). It is polled every 30 s from the start of the scenario, but only a poll that finds a
 * change is simulated.
 */
import type { CauseId, LunId, VmId } from '../../domain/ids.ts';
import type { Lun } from '../../domain/records/hardware.ts';
import { can } from '../../domain/versions/versions.ts';
import { canGrow, growthMBh } from '../../domain/machines/virtual-disks.ts';
import { freeSpaceMB, spaceLevelOf, pollSpace, versionOfLun } from '../hardware/lun-space.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { pauseCritical } from './power.ts';

/** Schedules the next poll if a change of files has moved the LUN to another level of free space. */
export const spaceChanged = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  if (spaceLevelOf(ctx.world, id, freeSpaceMB(ctx.world, id)) === ctx.world.luns[id].space) return;
  pollSpace(ctx, id, cause);
};

const EVENT_NAMES = { enough: 'lunHasSpace', low: 'lunLow', critical: 'lunFull' } as const;

/**
 * Whether a full LUN pauses a machine. 2008 pauses every machine on it, 2008 R2 only those with a disk there that can
 * grow, and 2016 only those that write to such a disk (R-1363).
 */
const isPausedWhenFull = (world: ReadWorld, vm: VmId, id: LunId): boolean => {
  const os = versionOfLun(world, id);
  const pausesOnlyGrowing = can(os, 'pausesOnlyGrowing');
  const { disks, checkpoint, replica } = world.vms[vm];
  // The machine's replication log cannot grow either (R-1822).
  if (replica?.waiting?.lun === id && replica.stage !== 'waiting') return true;
  if (can(os, 'pausesOnlyWriting'))
    return disks.some((it) => it.lun === id && it.usedMB < it.sizeMB && growthMBh(world.vms[vm], it) > 0);
  return (
    !pausesOnlyGrowing || disks.some(({ lun, type }) => lun === id && (checkpoint !== null || canGrow(type)))
  );
};

const isFilled = ({ faults }: ReadWorld, id: LunId): boolean =>
  Object.values(faults).some(({ fault }) => fault.kind === 'lunFill' && fault.lun === id);

/** Whether the next poll of a virtual machine's LUNs will pause it, if it is running by then. */
export const isAboutToPause = (world: ReadWorld, vm: VmId): boolean =>
  world.vms[vm].luns.some(
    (id) =>
      (world.luns[id].space !== 'enough' || isFilled(world, id)) &&
      isPausedWhenFull(world, vm, id) &&
      spaceLevelOf(world, id, freeSpaceMB(world, id)) === 'critical',
  );

/**
 * Rule: polls a LUN's free space. Machines that started on a full LUN since the last poll are paused too, with an event
 * that says why.
 */
export const spacePolled: Rule<'lun'> = (ctx, ids) => {
  const id = ids.lun;
  const { space, vms } = ctx.world.luns[id];
  const free = freeSpaceMB(ctx.world, id);
  const level = spaceLevelOf(ctx.world, id, free);
  const runs = (vm: VmId) =>
    ctx.world.vms[vm].phase.kind === 'running' && isPausedWhenFull(ctx.world, vm, id);
  const hit = level === 'critical' ? vms.filter(runs) : [];
  if (level === space && hit.length === 0) return;
  const eventId = emitSpaceLevel(ctx, id, level, free);
  for (const vm of hit) pauseCritical(ctx, vm, id, eventId);
};

const emitSpaceLevel = (ctx: Ctx, id: LunId, level: Lun['space'], freeMB: number): CauseId => {
  const { space: before, kind, cluster, reservedBy } = ctx.world.luns[id];
  const loggedBy = kind === 'plain' ? (reservedBy ?? cluster) : cluster;
  ctx.edit('luns', id).space = level;
  const eventName = level === 'low' && before === 'critical' ? 'lunHasSpace' : EVENT_NAMES[level];
  return ctx.emit(eventName, { lun: id }, { data: { freeMB, ...(loggedBy && { loggedBy }) } });
};
