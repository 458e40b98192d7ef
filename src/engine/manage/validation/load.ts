/** Collects the memory of the nodes and virtual machines of a cluster for the estimate in `domain/clusters/reserve.ts`. */
import type { ClusterId, VmId } from '../../../domain/ids.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { ClusterLoad, LoadVm } from '../../../domain/clusters/reserve.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { freeMemoryMB } from '../../hyperv/memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';

const loadOf = (world: ReadWorld, id: VmId): LoadVm[] => {
  const { name, ramMB, resource } = world.vms[id];
  // A virtual machine that is not clustered never starts on another node.
  if (resource === null) return [];
  const may = world.resources[resource].possibleOwners;
  return [{ id, name, mb: vmMemoryMB(ramMB), may: may === null ? null : [...may] }];
};

const isStopped = (world: ReadWorld, id: ClusterId, { phase, group }: ReadWorld['vms'][string]) =>
  group !== null && world.groups[group].cluster === id && !isActive(phase);

export const clusterLoad = (world: ReadWorld, id: ClusterId): ClusterLoad => ({
  id,
  nodes: world.clusters[id].nodes
    .map((node) => world.nodes[node])
    .filter(({ phase, host }) => phase.kind === 'active' && world.hosts[host].power.kind === 'on')
    .map(({ id: node, host, name, paused }) => ({
      id: node,
      host,
      name,
      freeMB: freeMemoryMB({ world }, host, HOST_RESERVE_MB),
      receives: !paused,
      vms: world.hosts[host].vms.flatMap((vm) => loadOf(world, vm)),
    })),
  stopped: Object.values(world.vms)
    .filter((vm) => isStopped(world, id, vm))
    .flatMap((vm) => loadOf(world, vm.id)),
});
