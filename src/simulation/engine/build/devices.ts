/** Adds the adapters and the DVD drive that the file lists for a virtual machine. */
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { ScenarioVm } from '../../domain/scenario.ts';
import { adapterObstacle } from '../../domain/machines/vm-devices.ts';
import { adaptersFrom, nextDynamicMac } from '../hyperv/adapters.ts';
import type { World } from '../kernel/world.ts';
import { newNumber } from './names.ts';

export const addDevices = (world: World, vm: Vm, { adapters, dvd }: ScenarioVm): void => {
  if (dvd) vm.dvd = { iso: dvd.iso, host: dvd.source === 'host' ? vm.lastHost : null };
  if (!adapters) return;
  const newDynamic = () => nextDynamicMac({ newNumber: (prefix) => newNumber(world, prefix) }, vm.lastHost);
  // The guest was installed with these MAC addresses.
  vm.adapters = adaptersFrom(adapters, { id: vm.id, present: [], newDynamic }).map((it) => ({
    ...it,
    guestMac: it.mac,
  }));
  vm.connected = adapterObstacle(vm) === null;
  if (!vm.connected) vm.pingChanges = [0];
};
