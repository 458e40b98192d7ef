import type { HostId } from '../domain/ids.ts';
import type { DatacenterState } from './datacenter-store.ts';
import { shownState } from './node-state.ts';

/** Everything that decides where the machines of a host would go and whether quorum needs it, as text: when it changes the API is asked again. */
export const leavingFrom =
  (id: HostId) =>
  ({ tables }: DatacenterState): string => {
    const phases = (tables.hosts.get(id)?.vms ?? []).map((vm) => [vm, tables.vms.get(vm)?.phase.kind]);
    const nodes = [...tables.nodes.values()].map((node) => shownState(node, tables));
    const hosts = [...tables.hosts.values()].map((host) => [host.vms.length, host.maintenance?.since]);
    const others = [...tables.migrations.values()].filter((one) => one.endedAt === null).map((one) => one.id);
    const votes = [...tables.clusters.values()].map(({ witness, quorumModel, votes: weights }) =>
      JSON.stringify([witness && tables.resources.get(witness)?.state, quorumModel, weights]),
    );
    return [phases, nodes, hosts, [...tables.faults.keys()], others, votes].join('|');
  };
