/**
 * Classifies a virtual machine for all views: its color, and whether its users wait. This needs the diagnosis, so it is
 * looked up for visible machines instead of being stored in thousands of rows.
 */
import { isProblem } from '../../../../simulation/domain/diagnosis.ts';
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { blockedIn, isFrozenIn } from '../blocked.ts';
import type { DatacenterState } from '../../datacenter-store.ts';

export type VmCondition =
  | 'available'
  /** It runs with its I/O paused. A drill hides that, so it is `available` there. */
  | 'frozen'
  /** Something keeps it down, even if its downtime began as planned. */
  | 'failed'
  /** It is down after a failure, and nothing blocks its restart. */
  | 'recovering'
  /** It is starting, stopping or moving as planned. */
  | 'changing'
  /** It is off, saved, paused or being created on purpose, even if it had failed before. */
  | 'stopped';

export const vmCondition = (vm: Vm, state: Pick<DatacenterState, 'diagnosis'>): VmCondition => {
  if (isServing(vm)) return isFrozenIn(state, vm.id) ? 'frozen' : 'available';
  const blocked = blockedIn(state, vm.id);
  if (blocked && isProblem(blocked)) return 'failed';
  if (blocked?.blocker.kind === 'stopped') return 'stopped';
  return vm.outage?.planned === false ? 'recovering' : 'changing';
};
