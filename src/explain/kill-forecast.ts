/**
 * What killing a host would do, told before the click. Counted from the mirror with the domain's own quorum arithmetic;
 * the tests kill the host in the engine and compare.
 */
import { serverOf } from '../domain/clusters/witness-share.ts';
import { clusterResiliency, isolationMs } from '../domain/clusters/resiliency.ts';
import type { HostId, NodeId, VmId } from '../domain/ids.ts';
import { vmMemoryMB } from '../domain/hosts/memory.ts';
import {
  isLockedWitness,
  judge,
  witnessKind,
  type WitnessKind,
  type WitnessView,
} from '../domain/clusters/quorum.ts';
import { countAmong, countingModel, isDynamic, votersAmong, votersOf } from '../domain/clusters/votes.ts';
import type { Cluster } from '../domain/records/failover-cluster.ts';
import type { Host, Lun } from '../domain/records/hardware.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import { isActive } from '../domain/machines/vm-status.ts';
import type { Tables } from '../store/datacenter-store.ts';
import { freeMemory } from '../store/host-memory.ts';
import { reachesLun } from '../store/storage-paths.ts';
import { esxPeersOf, haText, restartedByHa } from './esx-kill.ts';
import { isOnline } from '../domain/pools/pool.ts';
import { isOfflineWithout } from '../domain/pools/copies.ts';

/** kept: at once. challenged: after the witness was won. alone: nobody is left to decide anything. */
export type Quorum = 'unaffected' | 'kept' | 'challenged' | 'lost' | 'alone';

export type KillForecast = {
  id: HostId;
  name: string;
  off: boolean;
  quorum: Quorum;
  cluster: string | null;
  survivors: number;
  votes: number;
  total: number;
  need: number;
  /** What the witness is; null where only nodes vote. */
  witness: WitnessKind | null;
  /** Enough nodes vote without it: the witness is claimed afterwards and gives no vote until then (rule R-47). */
  claimsWitness: boolean;
  /** VMs whose memory goes with the host. */
  hit: VmId[];
  /** Of those, the ones that boot afresh on another node, and those that stay down until the host is back. */
  moving: VmId[];
  staying: VmId[];
  /** VMs on other hosts that go down because the cluster stops. */
  alsoDown: VmId[];
  /** The names of the volumes that its pool cannot keep online without the host. */
  offline?: string[];
  /** The longest resiliency period of those that move, or of those on the other hosts if the cluster stops. */
  waitMs?: number;
  neededMB: number;
  freeMB: number;
  /** Of an ESX host: what VMware HA does, in place of a decision about quorum. */
  ha?: string;
};

const livingMembers = (tables: Tables, cluster: Cluster, without: NodeId): NodeId[] => {
  const component = cluster.component === null ? undefined : tables.components.get(cluster.component);
  return (component?.members ?? []).filter((id) => {
    const node = tables.nodes.get(id);
    return id !== without && node?.phase.kind === 'active' && isOn(tables.hosts.get(node.host));
  });
};

const isOn = (host: Host | undefined): boolean => host?.power.kind === 'on';

const isMember = (tables: Tables, cluster: Cluster, node: NodeId): boolean =>
  cluster.component !== null && (tables.components.get(cluster.component)?.members.includes(node) ?? false);

type Decision = Pick<KillForecast, 'quorum' | 'votes' | 'total' | 'need' | 'witness' | 'claimsWitness'>;

/** The decision at the end of the regroup: by nodes alone, with the witness's owner, or after a challenge. */
const decide = (tables: Tables, cluster: Cluster, survivors: readonly NodeId[]): Decision => {
  const counted = (witness: boolean) => countAmong(cluster, survivors, witness);
  const { votes, total, need } = counted(false);
  const base = { total, need, witness: witnessKind(cluster.quorumModel), claimsWitness: false };
  if (survivors.length === 0) return { ...base, quorum: 'alone', votes: 0 };
  const { view, held } = witnessFor(tables, cluster, survivors);
  const verdict = judge(
    countingModel(cluster),
    votersOf(cluster).length,
    votersAmong(cluster, survivors),
    view,
  );
  if (verdict === 'kept')
    return {
      ...base,
      quorum: 'kept',
      votes: counted(held).votes,
      claimsWitness: cluster.witness !== null && !held && !isDynamic(cluster),
    };
  if (verdict === 'lost') return { ...base, quorum: 'lost', votes };
  return { ...base, quorum: verdict === 'defended' ? 'kept' : 'challenged', votes: counted(true).votes };
};

/** The witness as the survivors will see it, and whether one of them holds it now. */
const witnessFor = (
  tables: Tables,
  { witness: id, share, quorumModel, nodes }: Cluster,
  survivors: readonly NodeId[],
): { view: WitnessView; held: boolean } => {
  const witness = id === null ? undefined : tables.resources.get(id);
  const lun = witness?.lun ? tables.luns.get(witness.lun) : undefined;
  const isShare = isLockedWitness(quorumModel);
  const host = isShare ? share?.lockedBy : lun?.reservedBy;
  const holder = host ? tables.hosts.get(host)?.node : null;
  const held = witness?.state === 'Online' && survivors.some((node) => node === holder);
  const presented =
    lun !== undefined &&
    survivors.some((node) => reachesLun(tables, tables.hosts.get(tables.nodes.get(node)!.host)!, lun));
  const server = share && serverOf(share.name)?.toUpperCase();
  const goesWithNode = nodes.some(
    (node) => !survivors.includes(node) && tables.nodes.get(node)?.name.toUpperCase() === server,
  );
  const reachable = isShare ? share?.up === true && !goesWithNode : presented;
  const state =
    witness?.state === 'Online' ? 'online' : !witness || witness.state === 'Failed' ? 'failed' : 'claiming';
  return { view: { state, defended: held && reachable, reachable }, held };
};

/** Whether a node would find the files of a machine. A volume that all nodes share is reached through any of them. */
const findsFiles = (tables: Tables, vm: Vm, node: NodeId, survivors: readonly NodeId[]): boolean =>
  vm.luns.every((id) => {
    const lun = tables.luns.get(id)!;
    const through = lun.kind === 'plain' ? [node] : survivors;
    return through.some((other) => reachesLun(tables, tables.hosts.get(tables.nodes.get(other)!.host)!, lun));
  });

/** The nodes that are not paused, may own a virtual machine and find its files; none if it does not start automatically. */
const possibleTargets = (tables: Tables, vm: Vm, survivors: readonly NodeId[]): NodeId[] => {
  const group = vm.group === null ? undefined : tables.groups.get(vm.group);
  if (!group?.autoStart) return [];
  return survivors.filter(
    (node) =>
      tables.nodes.get(node)?.paused === false &&
      findsFiles(tables, vm, node, survivors) &&
      group.resources.every((id) => tables.resources.get(id)?.possibleOwners?.includes(node) ?? true),
  );
};

const memoryOf = (tables: Tables, ids: readonly VmId[]): number =>
  ids.reduce((sum, id) => sum + vmMemoryMB(tables.vms.get(id)?.ramMB ?? 0), 0);

const freeOn = (tables: Tables, nodes: readonly NodeId[]): number =>
  nodes.reduce((sum, id) => {
    const node = tables.nodes.get(id);
    const host = node && !node.paused ? tables.hosts.get(node.host) : undefined;
    return host ? sum + Math.max(0, freeMemory(host, tables)) : sum;
  }, 0);

const offlineWithout = ({ luns, arrays }: Tables, { volumes }: Cluster, host: HostId): Lun[] =>
  volumes
    .flatMap((id) => luns.get(id) ?? [])
    .filter(
      ({ id, array, inPool }) =>
        inPool &&
        isOnline(inPool.state) &&
        isOfflineWithout(arrays.get(array)!.pool!, host, id, inPool.resiliency),
    );

export const killForecast = (tables: Tables, host: Host): KillForecast => {
  const hit = host.vms.filter((id) => {
    const vm = tables.vms.get(id);
    return vm !== undefined && isActive(vm.phase);
  });
  const cluster = host.cluster === null ? undefined : tables.clusters.get(host.cluster);
  const base = { id: host.id, name: host.name, off: host.power.kind === 'off', hit };
  const alone = {
    survivors: 0,
    votes: 0,
    total: 0,
    need: 0,
    witness: null,
    claimsWitness: false,
    neededMB: 0,
    freeMB: 0,
    moving: [],
  };
  if (host.esx) {
    const [peers, moving] = [esxPeersOf(tables, host), restartedByHa(tables, host, hit)];
    return {
      ...base,
      ...alone,
      quorum: 'unaffected',
      cluster: null,
      moving,
      staying: hit.filter((id) => !moving.includes(id)),
      alsoDown: [],
      neededMB: memoryOf(tables, moving),
      freeMB: peers.reduce((sum, peer) => sum + Math.max(0, freeMemory(peer, tables)), 0),
      ha: haText(host, peers.length),
    };
  }
  if (!cluster || host.node === null || !isMember(tables, cluster, host.node))
    return {
      ...base,
      ...alone,
      quorum: 'unaffected',
      cluster: cluster?.name ?? null,
      staying: hit,
      alsoDown: [],
    };
  const survivors = livingMembers(tables, cluster, host.node);
  const decision = decide(tables, cluster, survivors);
  const goesOn = decision.quorum === 'kept' || decision.quorum === 'challenged';
  const offline = goesOn ? offlineWithout(tables, cluster, host.id) : [];
  const keepsFiles = (id: VmId) => offline.every(({ vms }) => !vms.includes(id));
  const moving = hit.filter(
    (id) => goesOn && keepsFiles(id) && possibleTargets(tables, tables.vms.get(id)!, survivors).length > 0,
  );
  return {
    ...base,
    ...decision,
    cluster: cluster.name,
    survivors: survivors.length,
    moving,
    staying: hit.filter((id) => !moving.includes(id)),
    alsoDown: goesOn ? [] : clusteredOn(tables, survivors),
    ...(offline.length > 0 && { offline: offline.map(({ name }) => name) }),
    waitMs: longestWait(tables, cluster, goesOn ? moving : clusteredOn(tables, survivors)),
    neededMB: memoryOf(tables, moving),
    freeMB: freeOn(tables, survivors),
  };
};

const longestWait = (tables: Tables, cluster: Cluster, vms: readonly VmId[]): number =>
  clusterResiliency(cluster).resiliencyLevel === 1
    ? 0
    : Math.max(0, ...vms.map((id) => isolationMs(cluster, tables.groups.get(tables.vms.get(id)!.group!))));

/** Only what the cluster runs goes down with its service. */
const clusteredOn = (tables: Tables, nodes: readonly NodeId[]): VmId[] =>
  nodes.flatMap((id) => {
    const host = tables.hosts.get(tables.nodes.get(id)!.host);
    return (host?.vms ?? []).filter((vm) => tables.vms.get(vm)?.group !== null);
  });
