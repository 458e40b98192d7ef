import { isNeverStarted } from '../../../../simulation/domain/machines/vm-status.ts';
import type { ClusterMembers } from '../../model/worst-case.ts';
import { whereIs } from '../../../../console/view-models/picture/moves.ts';
import { topologyOf, type ClusterFrame } from '../../../../console/view-models/picture/topology.ts';
import type { DatacenterState, Tables } from '../../../../console/store/datacenter-store.ts';

/**
 * Returns the frame for each picture of Risks, keyed by the name of its failover cluster or VMware cluster. All other hosts
 * share the key null.
 */
export const framesByCluster = (tables: Tables): Map<string | null, ClusterFrame> => {
  const named = Map.groupBy(topologyOf(tables, null).frames, ({ cluster, hosts }) =>
    cluster ? tables.clusters.get(cluster)!.name : (tables.hosts.get(hosts[0])!.esx?.cluster ?? null),
  );
  return new Map(
    Array.from(named, ([name, own]) => [name, { ...own[0], hosts: own.flatMap(({ hosts }) => hosts) }]),
  );
};

/** Returns the members of each cluster of a datacenter. */
export const membersOf = (state: DatacenterState): ClusterMembers[] => {
  const { tables } = state;
  // Skip machines that never started: most machines of a real export are off, and no failure takes those down.
  const inUse = [...tables.vms.values()].filter((vm) => !isNeverStarted(vm));
  const machines = Map.groupBy(inUse, (vm) => whereIs(vm, tables));
  return Array.from(framesByCluster(tables), ([cluster, frame]) => ({
    cluster,
    hosts: new Set(frame.hosts.map((id) => tables.hosts.get(id)!.name)),
    machines: new Set(frame.hosts.flatMap((id) => machines.get(id)?.map(({ name }) => name) ?? [])),
  }));
};
