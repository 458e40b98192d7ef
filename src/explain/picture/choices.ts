/** What can be done with what is selected, as facts; the words and orders are made of them elsewhere. */
import { addressWorks, guestSubnets } from '../../domain/hosts/adapters.ts';
import { drainLabel } from '../../domain/hosts/drain-label.ts';
import { takesPower } from '../../domain/faults/power.ts';
import type { ArrayId, HostId, LunId, VmId } from '../../domain/ids.ts';
import type { Node, NodeState } from '../../domain/records/failover-cluster.ts';
import { type Host, type Lun } from '../../domain/records/hardware.ts';
import { type Vm } from '../../domain/records/virtual-machines.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { shownState } from '../../store/node-state.ts';
import { reachesLun } from '../../store/storage-paths.ts';
import { obstacles, obstacleText } from '../../store/vm-obstacles.ts';
import { VM_ORDER_NAMES, type VmOrder } from '../../store/vm-orders.ts';
import { lookUp } from './topology.ts';
import { partChoicesOf, type PartChoices } from './part-faults.ts';

type Target = {
  id: HostId;
  name: string;
  /** Why it receives nothing now. */
  disabled: string | undefined;
};
export type Choices =
  | { kind: 'none' }
  | {
      kind: 'host';
      id: HostId;
      name: string;
      power: Host['power']['kind'];
      node: NodeState | null;
      broken: boolean;
      /** What its version calls emptying a node. */
      drainLabel: string;
    }
  | {
      kind: 'vm';
      id: VmId;
      name: string;
      /** Why the datacenter would refuse an order now; nothing stands against the others. */
      obstacles: Partial<Record<VmOrder, string>>;
      targets: Target[];
    }
  | PartChoices
  | { kind: 'storage'; id: LunId | ArrayId; name: string };

/** Whether a virtual machine could use a LUN from a host. I/O to a Cluster Shared Volume can be redirected. */
const canUse = (host: Host, lun: Lun, tables: Tables): boolean => {
  const isOpen = lun.access.some((access) => access.host === host.id && access.how !== 'lost');
  return lun.kind === 'csv' ? isOpen : reachesLun(tables, host, lun) && (lun.kind === 'plain' || isOpen);
};

/** Why it would not run on a host, or not be reached there. A dead node that still counts as Up tells nothing. */
const whyUnfit = (vm: Vm, host: Host, tables: Tables): string | undefined => {
  if (host.power.kind !== 'on') return undefined;
  const luns = vm.luns.flatMap((id) => tables.luns.get(id) ?? []);
  const missing = luns.find((lun) => !canUse(host, lun, tables));
  if (missing) return `${host.name} cannot reach ${missing.name}.`;
  const offered = guestSubnets(host.nics, (id) => tables.networks.get(id)?.subnet ?? '');
  return !vm.connected || addressWorks(vm.subnet, offered)
    ? undefined
    : `${host.name} is not on the subnet ${vm.subnet}, so users could not reach ${vm.name} there.`;
};

const whyNot = (vm: Vm, node: Node, tables: Tables): string | undefined => {
  if (vm.group !== null && tables.groups.get(vm.group)?.owner === node.id)
    return `${vm.name} is already on ${node.name}.`;
  const state = shownState(node, tables);
  if (state !== 'Up') return `${node.name} is ${state}.`;
  const host = tables.hosts.get(node.host);
  return host?.maintenance === null ? whyUnfit(vm, host, tables) : `${node.name} is in maintenance mode.`;
};

/** The hosts of its VirtualCenter. Whether VMotion to one of them is possible, the datacenter answers. */
const vmotionTargets = (vm: Vm, { hosts }: Tables): Target[] => {
  const center = hosts.get(vm.lastHost)?.esx?.virtualCenter;
  const whyNotThere = ({ id, name, power }: Host) => {
    if (id === vm.lastHost) return `${vm.name} is already on ${name}.`;
    return power.kind === 'on' ? undefined : `${name} is not responding.`;
  };
  return [...hosts.values()]
    .filter(({ esx }) => esx !== null && esx.virtualCenter === center)
    .map((host) => ({ id: host.id, name: host.name, disabled: whyNotThere(host) }));
};

/** Every node of its cluster. One that left the list would move the next one under the pointer of whoever clicks. */
const migrationTargets = (vm: Vm, tables: Tables): Target[] => {
  const group = vm.group === null ? undefined : tables.groups.get(vm.group);
  const cluster = group && tables.clusters.get(group.cluster);
  return (cluster?.nodes ?? []).flatMap((id): Target[] => {
    const node = tables.nodes.get(id);
    return node ? [{ id: node.host, name: node.name, disabled: whyNot(vm, node, tables) }] : [];
  });
};

const hostChoices = (host: Host, tables: Tables): Choices => {
  const node = host.node === null ? undefined : tables.nodes.get(host.node);
  return {
    kind: 'host',
    id: host.id,
    name: host.name,
    power: host.power.kind,
    node: node ? shownState(node, tables) : null,
    broken: [...tables.faults.values()].some(({ fault }) => takesPower(fault, host.id, host.site)),
    drainLabel: drainLabel(node && tables.clusters.get(node.cluster)?.os),
  };
};

const obstaclesOf = (vm: Vm, tables: Tables): Partial<Record<VmOrder, string>> =>
  Object.fromEntries(
    obstacles(VM_ORDER_NAMES, vm, tables).flatMap((refusal, i) =>
      refusal ? [[VM_ORDER_NAMES[i], obstacleText(refusal)]] : [],
    ),
  );

const vmChoices = (vm: Vm, tables: Tables): Choices => ({
  kind: 'vm',
  id: vm.id,
  name: vm.name,
  obstacles: obstaclesOf(vm, tables),
  targets: vm.esx ? vmotionTargets(vm, tables) : migrationTargets(vm, tables),
});

export const choicesOf = (tables: Tables, id: string | null): Choices => {
  if (id === null) return { kind: 'none' };
  const host = lookUp(tables.hosts, id);
  if (host) return hostChoices(host, tables);
  const vm = lookUp(tables.vms, id);
  if (vm) return vmChoices(vm, tables);
  const storage = lookUp(tables.luns, id) ?? lookUp(tables.arrays, id);
  return storage
    ? { kind: 'storage', id: storage.id, name: storage.name }
    : (partChoicesOf(tables, id) ?? { kind: 'none' });
};
