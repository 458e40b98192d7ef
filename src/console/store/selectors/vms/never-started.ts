/**
 * Selects the virtual machines that have been off or saved since the datacenter began. A real cluster often has many,
 * and they need no attention.
 */
import { isNeverStarted } from '../../../../simulation/domain/machines/vm-status.ts';
import type { DatacenterState } from '../../datacenter-store.ts';
import { recordsWhere } from '../../memo/records-where.ts';
import { allVmsIn, type VmCount } from './vm-rows.ts';

export const neverStartedIn = recordsWhere('vms', isNeverStarted);

/** Counts the other virtual machines that are unavailable, on purpose or not. Frozen ones are counted separately. */
export const missingCountIn = (state: DatacenterState): number => {
  const { vms, serving, frozen } = allVmsIn(state);
  return vms - serving - frozen - neverStartedIn(state).length;
};

/**
 * Returns the counts behind every "12 of 16 available". The total omits machines that never started, unless that is all
 * of them.
 */
export const availableCountIn = (state: DatacenterState): VmCount => {
  const all = allVmsIn(state);
  return { ...all, vms: all.vms - neverStartedIn(state).length || all.vms };
};
