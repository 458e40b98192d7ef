/** Where the virtual machines and disks of a frame are. This changes only with the records and events, not with time. */
import type { HostId, LunId, NodeId, ResourceId, VmId } from '../../../simulation/domain/ids.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { diskResourcesOf, isDatastoreOf } from '../../view-models/picture/luns.ts';
import {
  hostOfNode,
  moverOf,
  groupMovesOf,
  groupOwnerOf,
  standsOn,
  type MovableId,
  type OwnerMove,
} from '../../view-models/picture/moves.ts';
import { copiesByHost } from '../../view-models/picture/replicas.ts';
import { tileSlotsOf, type Slot } from './slots.ts';
import type { ClusterFrame } from '../../view-models/picture/topology.ts';

/** `host` is the owner; null for the witness, and for a disk without one. `move` is its last change of owner. */
export type DiskPlace = {
  id: LunId;
  host: HostId | null;
  resource: ResourceId | undefined;
  move: OwnerMove | null;
};

/** Hosts are sorted by site. `vms`, `nodes`, `removedAt` and `counts` have an entry for each host. */
export type FramePlacement = ClusterFrame & {
  /** The name of the cluster, or the heading of hosts outside of one. */
  name: string;
  vms: Slot<VmId>[][];
  nodes: (NodeId | null)[];
  /** When the cluster last removed the node. */
  removedAt: (SimMs | null)[];
  disks: DiskPlace[];
  names: { hosts: string[]; vms: string[] };
  /** The number of virtual machines and replicas. */
  counts: number[];
};

/** A LUN outside the cluster stays below the host of its virtual machine, also while it is not mounted. */
const localHostOf = (lun: Lun, tables: Tables): HostId | null =>
  lun.kind === 'plain' ? (lun.mountedOn ?? tables.vms.get(lun.vms[0])?.lastHost ?? null) : null;

/** With `spares`, the frame also gets the LUNs that belong to no cluster and no host. */
export const placesOf = (state: DatacenterState, frame: ClusterFrame, spares: boolean): FramePlacement => {
  const { tables, events } = state;
  const { cluster } = frame;
  const sites = [...tables.sites.keys()];
  const siteOf = (id: HostId) => sites.indexOf(tables.hosts.get(id)!.site!);
  const hosts = frame.hosts.toSorted((a, b) => siteOf(a) - siteOf(b));
  const shown = new Set(hosts);
  const moves = groupMovesOf(state, hosts);
  const movesFor = (mover: MovableId | null | undefined) => (mover && moves.get(mover)) ?? [];
  const disks = diskResourcesOf(tables, cluster);
  const diskHost = (lun: Lun) => groupOwnerOf(tables, disks.get(lun.id)?.group) ?? localHostOf(lun, tables);

  const vms = [...tables.vms.values()].filter((vm) => shown.has(standsOn(vm, tables)));
  const luns = [...tables.luns.values()].filter((lun) => {
    if (lun.inPool) return false;
    if (lun.cluster !== null) return lun.cluster === cluster;
    if (lun.kind === 'vmfs') return isDatastoreOf(lun, hosts, tables);
    const host = diskHost(lun);
    return host === null ? spares : shown.has(host);
  });
  const replicas = copiesByHost(tables);
  const removals = events.filter(({ kind }) => kind === 'nodeRemoved');
  return {
    ...frame,
    hosts,
    name: (cluster && tables.clusters.get(cluster)?.name) ?? frame.title ?? 'Not clustered',
    vms: tileSlotsOf(
      hosts,
      vms.map((vm) => ({ id: vm.id, host: standsOn(vm, tables), moves: movesFor(moverOf(vm)) })),
    ),
    nodes: hosts.map((id) => tables.hosts.get(id)!.node),
    removedAt: hosts.map(
      (host) => removals.findLast(({ ids }) => hostOfNode(tables, ids.node) === host)?.at ?? null,
    ),
    disks: luns.map((lun) => {
      const [host, disk] = [diskHost(lun), disks.get(lun.id)];
      const move = movesFor(disk?.group).findLast(({ done }) => done !== null) ?? null;
      return {
        id: lun.id,
        host: host && shown.has(host) && !lun.witness ? host : null,
        resource: disk?.id,
        move,
      };
    }),
    names: {
      hosts: hosts.map((id) => tables.hosts.get(id)?.name ?? ''),
      vms: [...vms, ...hosts.flatMap((id) => replicas.get(id) ?? [])].map(({ name }) => name),
    },
    counts: hosts.map(
      (id) => vms.filter((vm) => standsOn(vm, tables) === id).length + (replicas.get(id)?.length ?? 0),
    ),
  };
};
