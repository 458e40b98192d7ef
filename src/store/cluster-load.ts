/** The members of a cluster as `domain/clusters/reserve.ts` asks for them. */
import type { ClusterId, VmId } from '../domain/ids.ts';
import { vmMemoryMB } from '../domain/hosts/memory.ts';
import type { ClusterLoad, LoadNode, LoadVm } from '../domain/clusters/reserve.ts';
import type { Cluster } from '../domain/records/failover-cluster.ts';
import { isActive } from '../domain/machines/vm-status.ts';
import type { Tables } from './datacenter-store.ts';
import { freeMemory } from './host-memory.ts';

const vmsOf = (vms: readonly VmId[], tables: Tables): LoadVm[] =>
  vms.flatMap((id) => {
    const vm = tables.vms.get(id);
    // Without a group nothing brings it back elsewhere.
    if (!vm || vm.group === null) return [];
    const may = vm.resource === null ? null : (tables.resources.get(vm.resource)?.possibleOwners ?? null);
    return [{ id, name: vm.name, mb: vmMemoryMB(vm.ramMB), may }];
  });

const nodesOf = (cluster: Cluster, tables: Tables): LoadNode[] =>
  cluster.nodes.flatMap((id) => {
    const node = tables.nodes.get(id);
    const host = node && tables.hosts.get(node.host);
    if (!host || host.power.kind !== 'on' || node.phase.kind !== 'active') return [];
    const freeMB = freeMemory(host, tables);
    const { name, paused } = node;
    return [{ id, host: host.id, name, freeMB, receives: !paused, vms: vmsOf(host.vms, tables) }];
  });

const stoppedIn = (cluster: Cluster, tables: Tables): LoadVm[] => {
  const machines = cluster.groups
    .flatMap((id) => tables.groups.get(id)?.resources ?? [])
    .flatMap((id) => tables.resources.get(id) ?? [])
    .flatMap(({ type, vm }) => (type === 'Virtual Machine' ? (tables.vms.get(vm!) ?? []) : []));
  const stopped = machines.filter(({ phase }) => !isActive(phase));
  return vmsOf(
    stopped.map(({ id }) => id),
    tables,
  );
};

export const loadOf = (id: ClusterId, tables: Tables): ClusterLoad | null => {
  const cluster = tables.clusters.get(id);
  return cluster ? { id, nodes: nodesOf(cluster, tables), stopped: stoppedIn(cluster, tables) } : null;
};
