/** Sizes the memory files of virtual machines that use Dynamic Memory from the start. */
import { isAdjusting } from '../../domain/machines/dynamic-memory.ts';
import type { Ids, LunId } from '../../domain/ids.ts';
import { extensionMB, outgrownAt, outgrowsFile } from '../hyperv/memory-file.ts';
import { stateFileMB } from '../hyperv/memory.ts';
import { push } from '../kernel/queue.ts';
import type { World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';

const queue = (world: World, at: number, rule: string, ids: Ids): void => {
  const seq = world.nextSeq;
  world.nextSeq += 1;
  push(world.queue, { at, class: PRIORITY.vm, node: 0, group: 0, seq, rule, ids, cause: 0, owner: null });
};

/**
 * Extends each file as far as space allows. Files that did not fit and LUNs that became full are logged in the first
 * instant.
 */
export const fitMemoryFiles = (world: World): void => {
  const { now } = world;
  const grown = new Set<LunId>();
  for (const vm of Object.values(world.vms)) {
    if (!isAdjusting(vm)) continue;
    const moreMB = extensionMB(world, vm);
    if (moreMB > 0) {
      vm.memoryFileMB = stateFileMB(vm) + moreMB;
      world.luns[vm.luns[0]].usedMB += moreMB;
      grown.add(vm.luns[0]);
    }
    const at = outgrowsFile(vm, now) ? now : outgrownAt(vm, now);
    if (at !== null) queue(world, at, 'hyperv.memoryOutgrowsFile', { vm: vm.id });
  }
  for (const lun of grown) queue(world, now, 'hyperv.watchSpace', { lun });
};
