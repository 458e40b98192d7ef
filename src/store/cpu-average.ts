/** The CPU Average of a virtual machine or a host, calculated from the mirror. */
import { growthOf } from '../domain/customers/customers.ts';
import type { HostId, VmId } from '../domain/ids.ts';
import { MINUTE } from '../domain/units.ts';
import { hostLoad, momentsOf, vmLoad, type Moment } from '../domain/load/utilisation.ts';
import type { DatacenterState } from './datacenter-store.ts';

const moments = new WeakMap<object, { minute: number; moment: Moment }>();

/** The middle of the present minute, which stands for its average. */
const momentOf = ({ datacenter, at, customers }: DatacenterState): Moment => {
  const minute = Math.floor(at / MINUTE);
  if (moments.get(datacenter!)?.minute !== minute)
    moments.set(datacenter!, { minute, moment: momentsOf(datacenter!)((minute + 0.5) * MINUTE) });
  const { moment } = moments.get(datacenter!)!;
  return customers ? { ...moment, growth: growthOf(customers) } : moment;
};

/** In whole percent; null while its processors do not run. */
export const cpuPercent = (state: DatacenterState, id: VmId | HostId): number | null => {
  const { vms, hosts } = state.tables;
  const [vm, host] = [vms.get(id as VmId), hosts.get(id as HostId)];
  if (state.datacenter === null) return null;
  if (vm?.phase.kind === 'running')
    return Math.round((100 * vmLoad(vm, momentOf(state)).processors) / vm.vcpus);
  if (host?.power.kind !== 'on') return null;
  const machines = host.vms.flatMap((one) => vms.get(one) ?? []);
  return Math.round((100 * hostLoad(host, machines, momentOf(state)).processors) / host.logicalCpus);
};
