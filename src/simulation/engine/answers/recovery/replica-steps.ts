/** The next step of an administrator's Hyper-V Replica failover. */
import type { VmId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { World } from '../../kernel/world.ts';
import { isReplicated } from '../../manage/replica/ends.ts';
import { checkFailover, checkPoint, checkFailoverTarget } from '../../manage/replica/failover.ts';
import { failoverBlocker } from '../../manage/sites/blockers.ts';

/** Whether a machine has a usable replica that has not been failed over to. */
export const hasUsableReplica = (world: World, id: VmId): boolean => {
  const vm = world.vms[id];
  return isReplicated(vm) && checkPoint(world, vm, 0) === null;
};

/**
 * Returns the next action that fails an unavailable machine over to its replica. A machine paused without storage is
 * turned off first, because a failover is refused while the primary is seen running (R-1813). Machines that a site
 * failover will start are skipped.
 */
export const stepToReplica = (world: World, id: VmId): 'turnOffVm' | 'failOverVm' | null => {
  const vm = world.vms[id];
  if (!isReplicated(vm) || !hasUsableReplica(world, id) || failoverBlocker(world, vm)) return null;
  if (vm.phase.kind === 'paused' && vm.phase.withoutStorage && checkFailoverTarget(world, vm) === null)
    return 'turnOffVm';
  return !isActive(vm.phase) && checkFailover(world, vm, 0) === null ? 'failOverVm' : null;
};
