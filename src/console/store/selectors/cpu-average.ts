/** Calculates the CPU Average of a virtual machine or a host from the store. */
import { growthOf } from '../../../simulation/domain/customers/customers.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import {
  hostLoad,
  loadMomentsOf,
  vmCpuPercent,
  type LoadMoment,
} from '../../../simulation/domain/load/utilization.ts';
import type { DatacenterState } from '../datacenter-store.ts';

const moments = new WeakMap<object, { minute: number; moment: LoadMoment }>();

/** Returns the middle of the current minute, whose load approximates the minute's average. Cached per minute. */
const momentOf = ({ datacenter, at, customers }: DatacenterState): LoadMoment => {
  const minute = Math.floor(at / MINUTE);
  if (moments.get(datacenter!)?.minute !== minute)
    moments.set(datacenter!, { minute, moment: loadMomentsOf(datacenter!)((minute + 0.5) * MINUTE) });
  const { moment } = moments.get(datacenter!)!;
  return customers ? { ...moment, growth: growthOf(customers) } : moment;
};

/** A drill hides the inside of an unreachable guest, so its load cannot be calculated here. */
const isHidden = ({ connected }: Vm, { isRedacted }: DatacenterState): boolean => isRedacted && !connected;

/** Returns whole percent, or null if the machine or host is not running or a drill hides its load. */
export const cpuPercent = (state: DatacenterState, id: VmId | HostId): number | null => {
  const { vms, hosts } = state.tables;
  const [vm, host] = [vms.get(id as VmId), hosts.get(id as HostId)];
  if (state.datacenter === null || (vm && isHidden(vm, state))) return null;
  if (vm?.phase.kind === 'running') return vmCpuPercent(vm, momentOf(state));
  if (host?.power.kind !== 'on') return null;
  const machines = host.vms.flatMap((one) => vms.get(one) ?? []);
  if (machines.some((one) => one.phase.kind === 'running' && isHidden(one, state))) return null;
  return Math.round((100 * hostLoad(host, machines, momentOf(state)).processors) / host.logicalCpus);
};
