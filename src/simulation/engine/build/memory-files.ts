/** Sizes the memory files of virtual machines that use Dynamic Memory from the start. */
import { isAdjusting } from '../../domain/machines/dynamic-memory.ts';
import type { LunId } from '../../domain/ids.ts';
import { extensionMB, outgrownAt, outgrowsFile } from '../hyperv/memory-file.ts';
import { stateFileMB } from '../hyperv/memory.ts';
import type { World } from '../kernel/world.ts';
import { queueAtBuild } from './first-entries.ts';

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
    if (at !== null) queueAtBuild(world, at, 'hyperv.memoryOutgrowsFile', { vm: vm.id });
  }
  for (const lun of grown) queueAtBuild(world, now, 'hyperv.watchSpace', { lun });
};
