/** Queries about the existing setup of a virtual machine. Advice checks these before it recommends anything. */
import { LATER_FABRICS, pathsOf } from '../../../simulation/domain/storage/fabrics.ts';
import { policiesOf, type ResourcePolicies } from '../../../simulation/domain/clusters/policies.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host, Network } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { canGrow } from '../../../simulation/domain/machines/virtual-disks.ts';
import type { Tables } from '../../store/datacenter-store.ts';

/** `host` is the host on which the outage began. `cluster` is the virtual machine's cluster, or else that host's. */
export type VmDesign = { vm: Vm; host: Host; cluster: Cluster | undefined; tables: Tables };

export const designFor = (vm: Vm, host: Host, tables: Tables): VmDesign => {
  const cluster = vm.group ? tables.groups.get(vm.group)?.cluster : host.cluster;
  return { vm, host, cluster: cluster ? tables.clusters.get(cluster) : undefined, tables };
};

export const hostsOfDesign = ({ cluster, tables }: VmDesign): Host[] =>
  cluster?.nodes.map((node) => tables.hosts.get(tables.nodes.get(node)!.host)!) ?? [];

/** The hosts that may own the virtual machine. */
export const possibleOwnersOf = (design: VmDesign): Host[] => {
  const { vm, tables } = design;
  const resources = (vm.group && tables.groups.get(vm.group)?.resources) || [];
  return hostsOfDesign(design).filter(({ node }) =>
    resources.every((id) => tables.resources.get(id)!.possibleOwners?.includes(node!) ?? true),
  );
};

export const clusterNetworksOf = ({ host, tables }: VmDesign): Network[] =>
  [...tables.networks.values()].filter(
    ({ id, role }) => role > 0 && host.nics.some((nic) => nic.network === id),
  );

export const hasSecondPath = ({ host }: VmDesign): boolean => host.fabric === 'pool' || pathsOf(host).of > 1;

export const hasGuestTeam = ({ host }: VmDesign): boolean =>
  host.nics.filter(({ purpose }) => purpose === 'guest').length > 1;

export const hasFastestStorage = ({ host }: VmDesign): boolean =>
  ['iscsi-10g', 'fc-8g', 'sas-3g', ...LATER_FABRICS].includes(host.fabric);

const neighborsOf = ({ vm, tables }: VmDesign): Vm[] =>
  vm.luns.flatMap((lun) => tables.luns.get(lun)!.vms).map((id) => tables.vms.get(id)!);

export const sharesLun = (design: VmDesign): boolean =>
  neighborsOf(design).some(({ id }) => id !== design.vm.id);

/**
 * Whether a virtual machine on the same LUN is in the same group. On a shared volume, each has its own group and moves
 * alone.
 */
export const sharesGroup = (design: VmDesign): boolean =>
  design.vm.group !== null &&
  neighborsOf(design).some(({ id, group }) => id !== design.vm.id && group === design.vm.group);

export const hasGrowingDisks = (design: VmDesign): boolean =>
  neighborsOf(design).some(({ disks }) => disks.some(({ type }) => canGrow(type)));

export const hasSameProcessors = (design: VmDesign): boolean =>
  new Set(hostsOfDesign(design).map(({ cpu, cpuLacks }) => `${cpu.vendor} ${cpu.family} ${cpuLacks}`)).size <=
  1;

export const hasOutsideController = ({ tables }: VmDesign): boolean =>
  [...tables.servers.values()].some(({ roles, vm }) => {
    const isClustered = vm !== null && tables.vms.get(vm)!.group !== null;
    return roles.includes('directory') && !isClustered;
  });

export const policiesIn = ({ vm, tables }: Pick<VmDesign, 'vm' | 'tables'>): ResourcePolicies =>
  policiesOf({ policies: (vm.resource && tables.resources.get(vm.resource)?.policies) ?? null });
