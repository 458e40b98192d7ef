/** An administrator's Hyper-V Replica failover, and the work that it loses. Shared by Risks, Cost and Years ahead. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isActive } from '../../../simulation/domain/machines/vm-status.ts';
import { logAt, workSince } from '../../../simulation/domain/replica/log.ts';
import { HOUR, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { isReplicated } from '../../../simulation/engine/manage/replica/ends.ts';
import {
  checkFailover,
  checkPoint,
  checkFailoverTarget,
} from '../../../simulation/engine/manage/replica/failover.ts';
import { clockIn } from '../../../simulation/engine/manage/replica/record.ts';
import { failoverBlocker } from '../../../simulation/engine/manage/sites/blockers.ts';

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

/** Every three hours for a week, each time a little later in the cycle. */
const SAMPLES = 56;

/** The work that a failover loses, on average over the next week: half a cycle and its transfer, if the link keeps up. */
export const meanWorkLostMs = (world: World, id: VmId): SimMs => {
  const [replica, clock] = [world.vms[id].replica!, clockIn(world)];
  let [{ log }, sum] = [replica, 0];
  for (let i = 0; i < SAMPLES; i += 1) {
    const inCycle = Math.round(((i + 0.5) / SAMPLES) * replica.frequencySeconds * SECOND);
    log = logAt({ ...replica, log }, clock, world.now + 3 * i * HOUR + inCycle);
    sum += workSince(log, log.lastCopyAt!);
  }
  return Math.round(sum / SAMPLES / SECOND) * SECOND;
};
