/**
 * A virtual machine's memory file grows with Dynamic Memory, and memory cannot grow without it (R-515; Microsoft KB
 * 2504962). Assigned memory changes every minute without a queue entry, so the file is simplified: it is extended to
 * the guest's demand up to the next full hour, whether or not the host has that much, and shrinks only when the machine
 * stops. A guest with varying demand therefore costs a few queue entries on its first day, and none afterward.
 */
import { isAdjusting, requestedMB } from '../../domain/machines/dynamic-memory.ts';
import type { CauseId, LunId, VmId } from '../../domain/ids.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { HOUR, MINUTE, type SimMs } from '../../domain/units.ts';
import { freeSpaceMB, PAUSE_BELOW_MB } from '../hardware/lun-space.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { holdsState, stateFileMB } from './memory.ts';

type Machine = ReadWorld['vms'][string];

const nextHour = (now: SimMs): SimMs => (Math.floor(now / HOUR) + 1) * HOUR;

/**
 * Returns the space that memory files may take. They leave enough to keep the LUN's other virtual machines from being
 * paused.
 */
export const spaceForMemoryMB = (world: ReadWorld, lun: LunId): number =>
  Math.max(0, freeSpaceMB(world, lun) - PAUSE_BELOW_MB);

/** Whether a guest requests more memory than its memory file holds. */
export const outgrowsFile = (vm: Machine, at: SimMs): boolean =>
  isAdjusting(vm) && requestedMB(vm, at) > stateFileMB(vm);

/** How much the file of a virtual machine that is adjusting its memory grows now, MiB. */
export const extensionMB = (world: ReadWorld, vm: Machine): number => {
  const neededMB = Math.max(requestedMB(vm, world.now), requestedMB(vm, nextHour(world.now)));
  return Math.min(Math.max(0, neededMB - stateFileMB(vm)), spaceForMemoryMB(world, vm.luns[0]));
};

/**
 * Returns the first minute at which the guest requests more than its file holds, or null for never. Demand is linear
 * within an hour.
 */
export const outgrownAt = (vm: Machine, now: SimMs): SimMs | null => {
  const hour = vm
    .dynamicMemory!.demandMB.map((_, i) => nextHour(now) + i * HOUR)
    .find((at) => outgrowsFile(vm, at));
  if (hour === undefined) return null;
  let at = hour;
  while (at - MINUTE > now && outgrowsFile(vm, at - MINUTE)) at -= MINUTE;
  return at;
};

const isWaiting = (world: ReadWorld, { id, luns }: Machine): boolean =>
  world.luns[luns[0]].memoryWaits.includes(id);

export const stopWaiting = (ctx: Ctx, vm: Machine): void => {
  if (!isWaiting(ctx.world, vm)) return;
  const lun = ctx.edit('luns', vm.luns[0]);
  lun.memoryWaits = lun.memoryWaits.filter((other) => other !== vm.id);
};

/** Logs once that the file cannot grow, and waits for space. */
const waitForSpace = (ctx: Ctx, vm: Machine, cause: CauseId): void => {
  if (isWaiting(ctx.world, vm)) return;
  const lun = ctx.edit('luns', vm.luns[0]);
  lun.memoryWaits = [...lun.memoryWaits, vm.id];
  const data = { fileMB: stateFileMB(vm), needMB: requestedMB(vm, ctx.world.now) };
  ctx.emit('memoryFileFull', { vm: vm.id, lun: lun.id }, { data: { ...data, loggedBy: vm.lastHost }, cause });
};

/** Extends a memory file as far as needed and possible, and schedules the next extension. */
export const extendMemoryFile = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { world } = ctx;
  if (!isAdjusting(world.vms[id])) return;
  const vm = ctx.edit('vms', id);
  const [lun] = vm.luns;
  const moreMB = extensionMB(world, vm);
  if (moreMB > 0) {
    vm.memoryFileMB = stateFileMB(vm) + moreMB;
    ctx.edit('luns', lun).usedMB += moreMB;
    ctx.after(0, 'hyperv.watchSpace', { lun }, { class: PRIORITY.vm, cause });
  }
  if (outgrowsFile(vm, world.now)) return waitForSpace(ctx, vm, cause);
  if (moreMB > 0 && isWaiting(world, vm))
    ctx.emit('memoryFileExtended', { vm: id, lun }, { data: { fileMB: stateFileMB(vm) }, cause });
  stopWaiting(ctx, vm);
  const at = outgrownAt(vm, world.now);
  if (at !== null)
    ctx.after(at - world.now, 'hyperv.memoryOutgrowsFile', { vm: id }, { class: PRIORITY.vm, cause });
};

/** Carries a memory file of size `beforeMB` over into the phase that the virtual machine has just entered. */
export const carryOverMemoryFile = (ctx: Ctx, vm: Vm, beforeMB: number): void => {
  const { kind } = vm.phase;
  const executes = kind !== 'off' && kind !== 'starting' && !holdsState(kind);
  if (kind === 'starting') vm.memoryFileGrows = true;
  vm.memoryFileMB = vm.memoryFileGrows && executes && beforeMB > vm.ramMB ? beforeMB : null;
  if (!executes) stopWaiting(ctx, vm);
};

/** Rule: a guest's demand has outgrown its memory file. Duplicate queue entries find nothing left to do. */
export const memoryOutgrowsFile: Rule<'vm'> = (ctx, ids) => {
  if (outgrowsFile(ctx.world.vms[ids.vm], ctx.world.now)) extendMemoryFile(ctx, ids.vm, ctx.cause);
};

/** Gives space that became free on a LUN to the memory files that wait for it. A guest that is paused asks again later. */
export const extendWaitingFiles = (ctx: Ctx, lun: LunId): void => {
  for (const id of ctx.world.luns[lun].memoryWaits) {
    if (spaceForMemoryMB(ctx.world, lun) === 0) return;
    if (isAdjusting(ctx.world.vms[id])) extendMemoryFile(ctx, id, ctx.cause);
    else stopWaiting(ctx, ctx.world.vms[id]);
  }
};
