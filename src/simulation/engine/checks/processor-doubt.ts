/** Warns where the simulation allows a move without knowing whether Hyper-V would. */
import { offersAllOf } from '../../domain/hosts/processors.ts';
import type { HostId, VmId } from '../../domain/ids.ts';
import { offersWhatItUses } from '../hyperv/processors.ts';
import type { ReadWorld } from '../kernel/context.ts';

/** Returns the warning for a forecast or a rating, or null if the processors are known to fit or known not to. */
export const processorDoubt = (world: ReadWorld, id: VmId, to: HostId): string | null => {
  const [vm, host] = [world.vms[id], world.hosts[to]];
  const isAssumed =
    vm.phase.kind !== 'off' &&
    vm.lastHost !== to &&
    !vm.cpuCompatibility &&
    offersWhatItUses(host, vm) &&
    offersAllOf(host.cpu, vm.startedOn) === null;
  return isAssumed
    ? `It is not known whether the processors of ${host.name} (${host.cpu.family}) have all features of ${vm.startedOn.family}. The simulation assumes so, but a real migration may fail.`
    : null;
};
