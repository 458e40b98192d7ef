import { sumOf } from '../../../lib/format/numbers.ts';
import { stopOf, pastStopsOf } from '../../domain/outages/freezes.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { vmHost, vmStatus } from '../../domain/machines/vm-status.ts';
import { digest } from './hash.ts';
import type { World } from './world.ts';

/** Saved files and links carry the checksum, so its formula is a stored format: the last stops, without frozen time. */
const stoppedMs = (vm: Vm, now: number): number =>
  sumOf([stopOf(vm), ...pastStopsOf(vm)], (one) => (one === null ? 0 : (one.to ?? now) - one.from));

/**
 * Returns a checksum of what users see: the state, host and stopped time of each virtual machine. Unlike the state hash, it
 * is unaffected by new record fields, so another version can check that it reaches the same result.
 */
export const shownChecksum = (world: World): string => {
  const machines = Object.values(world.vms).map((vm) => {
    const host = vmHost(vm.phase);
    const place = host === null ? '' : world.hosts[host].name;
    return [vm.name, vmStatus(vm.phase), place, stoppedMs(vm, world.now)].join('|');
  });
  return digest(machines.toSorted().join('\n'));
};
