/**
 * Merges the files of deleted checkpoints with the next ones, when there is enough space and, before 2012 R2, the
 * machine is off (R-624, R-1364).
 */
import type { LunId, VmId } from '../../domain/ids.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { Ctx, DeepReadonly, ReadWorld, Rule } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { freeSpaceMB } from '../hardware/lun-space.ts';
import { branches, canWork, changeFiles, owningHostOf, occupySpace, prune, writeFiles } from './vm-files.ts';
import { homeLun, mergesLive } from './virtual-machine.ts';

/**
 * Returns the sizes of the files that follow a checkpoint on each disk: those of its only child, or else the machine's
 * current ones.
 */
const nextFiles = (vm: DeepReadonly<Vm>, number: number): readonly number[] =>
  vm.checkpoints.find(({ parent }) => parent === number)?.files ?? vm.disks.map(({ usedMB }) => usedMB);

/** Returns the size of each merged file, at most that of its disk. Blocks that are in both files are counted twice. */
const merged = (vm: DeepReadonly<Vm>, number: number): number[] => {
  const { files } = vm.checkpoints.find((it) => it.number === number)!;
  const next = nextFiles(vm, number);
  return files.map((own, i) => Math.min(vm.disks[i].sizeMB, own + next[i]));
};

/** Whether a merge may begin or continue. */
export const isDue = (world: ReadWorld, { id, phase, fileWork, move }: DeepReadonly<Vm>): boolean => {
  const on = fileWork === null ? owningHostOf(world, id) : fileWork.on;
  const isStill =
    phase.kind === 'off' || (phase.kind === 'running' && phase.on === on && mergesLive(world, on));
  return isStill && move === null && on !== null && canWork(world, id, on);
};

/** Rule: starts the merge of a deleted checkpoint, if there is one and it is allowed now. */
export const checkMerge: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  const due = vm.checkpoints.find((it) => it.deleted && branches(vm, it.number) === 1);
  if (due === undefined || vm.fileWork !== null || !isDue(ctx.world, vm)) return;
  const after = merged(vm, due.number);
  const extra = after.map((size, i) => size - due.files[i]);
  // Several disks may share a LUN.
  const neededOn = (lun: LunId) => vm.disks.reduce((sum, it, i) => sum + (it.lun === lun ? extra[i] : 0), 0);
  const full = vm.luns.find((lun) => neededOn(lun) > freeSpaceMB(ctx.world, lun));
  if (full === undefined) return begin(ctx, vm.id, due.number, extra);
  const data = {
    checkpoint: due.name,
    needMB: Math.ceil(neededOn(full)),
    freeMB: freeSpaceMB(ctx.world, full),
  };
  ctx.emit(
    'mergeNeedsRoom',
    { vm: vm.id, lun: full },
    { data: { ...data, loggedBy: owningHostOf(ctx.world, vm.id) ?? vm.lastHost } },
  );
};

/** Starts a merge. The data is read and written, each at half the path's throughput. */
const begin = (ctx: Ctx, id: VmId, number: number, extra: number[]): void => {
  const host = owningHostOf(ctx.world, id)!;
  const vm = ctx.edit('vms', id);
  const lun = homeLun(vm);
  const sizeMB = nextFiles(vm, number).reduce((sum, size) => sum + size, 0);
  const checkpoint = vm.checkpoints.find((it) => it.number === number)!.name;
  const data = { checkpoint, megabytes: Math.round(sizeMB) };
  const eventId = ctx.emit('mergeStarted', { vm: id, host }, { data });
  occupySpace(ctx, vm.disks, extra, 1);
  const total = 2 * Math.max(1, sizeMB) * timingOf(ctx.world).megabytesPerMiB;
  const flow = writeFiles(ctx, {
    kind: 'merge',
    vm: id,
    host,
    lun,
    total,
    next: 'hyperv.mergeEnds',
    cause: eventId,
  });
  vm.fileWork = { kind: 'merge', number, on: host, since: ctx.world.now, flow, extra };
};

/** Rule: a merge is complete. */
export const mergeEnds: Rule<'vm'> = (ctx, ids) => {
  const { id, fileWork } = ctx.world.vms[ids.vm];
  if (fileWork?.kind !== 'merge') return;
  const { number, extra } = fileWork;
  let checkpoint = '';
  changeFiles(ctx, id, ctx.cause, (vm) => {
    const gone = vm.checkpoints.find((it) => it.number === number)!;
    checkpoint = gone.name;
    const files = merged(vm, number);
    occupySpace(ctx, vm.disks, nextFiles(vm, number), -1);
    // Data that the guest wrote during the merge was not reserved at its start.
    occupySpace(
      ctx,
      vm.disks,
      files.map((size, i) => size - gone.files[i] - extra[i]),
      1,
    );
    const next = vm.checkpoints.find(({ parent }) => parent === number);
    if (next === undefined) {
      vm.disks.forEach((disk, i) => (disk.usedMB = files[i]));
      vm.checkpoint = gone.parent;
    } else Object.assign(next, { files, parent: gone.parent });
    vm.checkpoints = vm.checkpoints.filter((it) => it !== gone);
    vm.fileWork = null;
    prune(ctx, vm);
  });
  const cause = ctx.emit(
    'mergeCompleted',
    { vm: id },
    { data: { checkpoint, loggedBy: owningHostOf(ctx.world, id) ?? ctx.world.vms[id].lastHost } },
  );
  ctx.after(0, 'hyperv.mergeLook', { vm: id }, { class: PRIORITY.vm, cause });
};
