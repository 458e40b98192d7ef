/** Describes what can be done with the selected object, as plain data. Labels and actions are built from it elsewhere. */
import { drainLabel } from '../../../simulation/domain/hosts/drain-label.ts';
import type { ArrayId, HostId, LunId, StoreId, VmId } from '../../../simulation/domain/ids.ts';
import type { NodeState } from '../../../simulation/domain/records/failover-cluster.ts';
import { type Host } from '../../../simulation/domain/records/hardware.ts';
import { type Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { shownState } from '../../store/selectors/clusters/node-state.ts';
import { lookUpId } from './topology.ts';
import { partChoicesOf, type PartChoices } from './part-faults.ts';

type Target = { id: HostId; name: string };
export type SelectionChoices =
  | { kind: 'none' }
  | {
      kind: 'host';
      id: HostId;
      name: string;
      power: Host['power']['kind'];
      node: NodeState | null;
      /** The term for draining a node in the cluster's Windows version. */
      drainLabel: string;
    }
  | {
      kind: 'vm';
      id: VmId;
      name: string;
      targets: Target[];
    }
  | PartChoices
  | { kind: 'store'; id: StoreId; name: string }
  | { kind: 'storage'; id: LunId | ArrayId; name: string };

/** Returns the hosts of the machine's VirtualCenter. */
const vmotionTargets = (vm: Vm, { hosts }: Tables): Target[] => {
  const center = hosts.get(vm.lastHost)?.esx?.virtualCenter;
  return [...hosts.values()].flatMap(({ id, name, esx }) =>
    esx && esx.virtualCenter === center ? { id, name } : [],
  );
};

/**
 * Returns every node of the machine's cluster, available or not. Removing one from the list would move the next one
 * under the user's pointer.
 */
const migrationTargets = (vm: Vm, tables: Tables): Target[] => {
  const group = vm.group === null ? undefined : tables.groups.get(vm.group);
  const cluster = group && tables.clusters.get(group.cluster);
  return (cluster?.nodes ?? []).flatMap((id): Target[] => {
    const node = tables.nodes.get(id);
    return node ? [{ id: node.host, name: node.name }] : [];
  });
};

const hostChoices = (host: Host, tables: Tables): SelectionChoices => {
  const node = host.node === null ? undefined : tables.nodes.get(host.node);
  return {
    kind: 'host',
    id: host.id,
    name: host.name,
    power: host.power.kind,
    node: node ? shownState(node, tables) : null,
    drainLabel: drainLabel(node && tables.clusters.get(node.cluster)?.os),
  };
};

const vmChoices = (vm: Vm, tables: Tables): SelectionChoices => ({
  kind: 'vm',
  id: vm.id,
  name: vm.name,
  targets: vm.esx ? vmotionTargets(vm, tables) : migrationTargets(vm, tables),
});

export const selectionChoicesOf = (tables: Tables, id: string | null): SelectionChoices => {
  if (id === null) return { kind: 'none' };
  const host = lookUpId(tables.hosts, id);
  if (host) return hostChoices(host, tables);
  const vm = lookUpId(tables.vms, id);
  if (vm) return vmChoices(vm, tables);
  const store = lookUpId(tables.stores, id);
  if (store) return { kind: 'store', id: store.id, name: store.name };
  const storage = lookUpId(tables.luns, id) ?? lookUpId(tables.arrays, id);
  return storage
    ? { kind: 'storage', id: storage.id, name: storage.name }
    : (partChoicesOf(tables, id) ?? { kind: 'none' });
};
