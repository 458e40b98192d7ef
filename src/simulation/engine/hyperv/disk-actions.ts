/**
 * Starts the actions on virtual hard disks: add, convert and expand, which take time, and remove. They finish in
 * `disk-work.ts` and `added-disks.ts`, which are loaded before any action is.
 */
import { diskNamed } from '../../domain/machines/disk-slots.ts';
import type { CauseId, LunId, VmId } from '../../domain/ids.ts';
import type { VmDisk } from '../../domain/records/virtual-machines.ts';
import { canGrow, convertedMB, expansionMB, type OwnDiskType } from '../../domain/machines/virtual-disks.ts';
import { diskOf } from '../cluster/resources/resource.ts';
import type { Ctx } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { newDisk } from '../records/virtual-machines.ts';
import { changeFiles, owningHostOf, occupySpace, writeFiles } from './vm-files.ts';
import { forgetLoadAcrossArrays } from '../kernel/activity-log.ts';

type DiskWork =
  | { kind: 'convert'; disk: string; type: OwnDiskType }
  | { kind: 'expand'; disk: string; sizeMB: number; live?: true };

const work = (ctx: Ctx, id: VmId, doing: DiskWork, extraMB: number, writtenMB: number, cause: CauseId) => {
  const host = owningHostOf(ctx.world, id)!;
  const { disks } = ctx.world.vms[id];
  const { kind } = doing;
  const disk = diskNamed(ctx.world.vms[id], doing.disk)!;
  const extra = disks.map((it) => (it === disk ? extraMB : 0));
  changeFiles(ctx, id, cause, (vm) => occupySpace(ctx, vm.disks, extra, 1));
  const total = Math.max(1, writtenMB) * timingOf(ctx.world).megabytesPerMiB;
  const next = 'hyperv.diskDone';
  const flow = writeFiles(ctx, { kind, vm: id, host, lun: disk.lun, total, next, cause });
  ctx.edit('vms', id).fileWork = { ...doing, on: host, since: ctx.world.now, flow, extra };
};

/** Starts a conversion. The whole disk is read and written, each at half the path's throughput. */
export const startDiskConversion = (
  ctx: Ctx,
  id: VmId,
  name: string,
  type: OwnDiskType,
  cause: CauseId,
): void => {
  const disk = diskNamed(ctx.world.vms[id], name)!;
  const ids = { vm: id, lun: disk.lun, host: owningHostOf(ctx.world, id)! };
  const eventId = ctx.emit('diskConverting', ids, {
    data: { disk: name, type, megabytes: disk.sizeMB },
    cause,
  });
  work(ctx, id, { kind: 'convert', disk: name, type }, convertedMB(disk, type), 2 * disk.sizeMB, eventId);
};

/** Starts an expansion. A fixed disk is filled with zeros; a growing one only records its new size. */
export const startDiskExpansion = (
  ctx: Ctx,
  id: VmId,
  name: string,
  sizeMB: number,
  cause: CauseId,
): void => {
  const disk = diskNamed(ctx.world.vms[id], name)!;
  const moreMB = expansionMB(disk, sizeMB);
  const ids = { vm: id, lun: disk.lun, host: owningHostOf(ctx.world, id)! };
  const eventId = ctx.emit('diskExpanding', ids, { data: { disk: name, megabytes: sizeMB }, cause });
  const live = ctx.world.vms[id].phase.kind === 'running';
  work(ctx, id, { kind: 'expand', disk: name, sizeMB, ...(live && { live }) }, moreMB, moreMB, eventId);
};

/** Links a machine to a LUN that gets its first file, and makes its resource depend on that disk. */
const dependOn = (ctx: Ctx, id: VmId, lun: LunId): void => {
  const { luns, resource } = ctx.world.vms[id];
  if (luns.includes(lun)) return;
  ctx.edit('vms', id).luns.push(lun);
  ctx.edit('luns', lun).vms.push(id);
  const disk = ctx.world.luns[lun].kind === 'plain' ? diskOf(ctx.world, lun) : null;
  if (resource === null || disk === null) return;
  const edited = ctx.edit('resources', resource);
  edited.dependsOn = [...edited.dependsOn, disk];
};

export type NewDisk = Required<Pick<VmDisk, 'name' | 'place' | 'lun' | 'sizeMB'>> & {
  type: 'fixed' | 'dynamic';
};

/**
 * Starts to create a disk. A fixed disk is filled with zeros. A dynamic one starts empty and grows with every change
 * that its guest makes.
 */
export const startDiskCreation = (ctx: Ctx, id: VmId, disk: NewDisk, cause: CauseId): void => {
  const host = owningHostOf(ctx.world, id)!;
  const { lun, name, type, sizeMB } = disk;
  const grows = canGrow(type);
  const usedMB = grows ? 0 : sizeMB;
  const growMBh = grows ? ctx.world.vms[id].changesMBh : 0;
  const adds = newDisk({ ...disk, usedMB, growMBh });
  const data = { disk: name, type, megabytes: sizeMB };
  const eventId = ctx.emit('diskCreating', { vm: id, lun, host }, { data, cause });
  dependOn(ctx, id, lun);
  changeFiles(ctx, id, eventId, () => occupySpace(ctx, [adds], [usedMB], 1));
  const flow = writeFiles(ctx, {
    kind: 'create',
    vm: id,
    host,
    lun,
    total: Math.max(1, usedMB) * timingOf(ctx.world).megabytesPerMiB,
    next: 'hyperv.diskWritten',
    cause: eventId,
  });
  ctx.edit('vms', id).fileWork = {
    kind: 'create',
    adds,
    on: host,
    since: ctx.world.now,
    flow,
    extra: [usedMB],
  };
};

/**
 * Removes a disk and deletes its file. The machine keeps its LUNs, because a resource's dependencies are up to an
 * administrator.
 */
export const deleteDiskFile = (ctx: Ctx, id: VmId, name: string, cause: CauseId): void => {
  const { lun } = diskNamed(ctx.world.vms[id], name)!;
  forgetLoadAcrossArrays(ctx.world, id, lun);
  changeFiles(ctx, id, cause, (vm) => {
    const disk = diskNamed(vm, name)!;
    occupySpace(ctx, [disk], [disk.usedMB], -1);
    vm.disks = vm.disks.filter((it) => it !== disk);
    vm.diskMB -= disk.sizeMB;
  });
  ctx.edit('vms', id).lastFact = ctx.emit('diskRemoved', { vm: id, lun }, { data: { disk: name }, cause });
};
