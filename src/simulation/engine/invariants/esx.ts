/** I-39: ESX and Hyper-V stay apart, and VMware HA forgets no restart. */
import { isActive } from '../../domain/machines/vm-status.ts';
import { hasHa } from '../../domain/vmware/esx.ts';
import type { InvariantCheck } from './check.ts';
import type { World } from '../kernel/world.ts';

const ofMachine = (world: World, vm: World['vms'][string]): string[] => {
  const host = world.hosts[vm.lastHost];
  const server = host.esx?.virtualCenter ?? null;
  if ((vm.esx === null) !== (host.esx === null))
    return [`is on ${host.name}, which runs the other hypervisor`];
  if (vm.luns.some((lun) => world.luns[lun].virtualCenter !== server))
    return ['has files where its host keeps none'];
  if (vm.esx === null) return [];
  if (vm.group !== null || host.node !== null) return ['runs on ESX and in a failover cluster'];
  const { restart } = vm.esx;
  const isDue = restart === null || (restart.until > world.now && !isActive(vm.phase) && hasHa(vm, host));
  return isDue ? [] : ['waits for a restart that VMware HA will not carry out'];
};

export const hypervisors: InvariantCheck = (world) =>
  Object.values(world.hosts).some(({ esx }) => esx !== null)
    ? Object.values(world.vms).flatMap((vm) => ofMachine(world, vm).map((it) => `I-39 ${vm.name} ${it}`))
    : [];
