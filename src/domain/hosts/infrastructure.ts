/** The actions that set up hosts, host groups and clusters: their rows in the catalogue, and their arguments. */
import type { ClusterResiliency, Some } from '../clusters/resiliency.ts';
import type { ClusterOs } from '../cluster-os.ts';
import type { GuestClusterKind } from '../clusters/guest-clusters.ts';
import type { ClusterId, HostGroupId, HostId, LunId, NetworkId, VmId } from '../ids.ts';
import type { Edition } from '../limits.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';
import type { FabricKey, Install, NetworkRole } from '../records/hardware.ts';
import type { SimMs } from '../units.ts';

export const INFRASTRUCTURE_ACTIONS = {
  configureHeartbeat: { on: 'cluster', path: 'heartbeat', job: 'Change cluster settings', values: true },
  changeNetworkRole: { on: 'network', path: 'role', job: 'Change network role', values: true },
  createCluster: {
    on: null,
    path: 'clusters',
    job: 'Create cluster',
    names: { nodes: 'host', lun: 'lun' },
    creates: { name: 'cluster' },
    values: true,
    orNull: ['model', 'lun', 'share'],
  },
  createGuestCluster: {
    on: null,
    path: 'guest-clusters',
    job: 'Create guest cluster',
    names: { members: 'vm', lun: 'lun' },
    creates: { name: 'guestCluster' },
    values: true,
    orNull: ['lun'],
  },
  addHost: {
    on: null,
    path: 'hosts',
    job: 'Add virtual machine host',
    names: { like: 'host', adapters: 'network', hostGroup: 'hostGroup' },
    creates: { name: 'host' },
    values: true,
    orNull: [
      'like',
      'model',
      'ramMB',
      'logicalCpus',
      'adapters',
      'fabric',
      'os',
      'edition',
      'install',
      'hostGroup',
    ],
  },
  addHostAdapter: {
    on: 'host',
    path: 'adapters',
    job: 'Add network adapter',
    names: { network: 'network' },
    orNull: ['network'],
  },
  removeHost: { on: 'host', path: 'remove', job: 'Remove virtual machine host' },
  createHostGroup: {
    on: null,
    path: 'host-groups',
    job: 'Create host group',
    names: { parent: 'hostGroup' },
    creates: { name: 'hostGroup' },
    values: true,
    orNull: ['parent'],
  },
  renameHostGroup: {
    on: 'hostGroup',
    path: 'rename',
    job: 'Rename host group',
    creates: { name: 'hostGroup' },
    values: true,
  },
  deleteHostGroup: { on: 'hostGroup', path: 'delete', job: 'Delete host group' },
  moveHost: {
    on: 'host',
    path: 'move',
    job: 'Move host to host group',
    names: { to: 'hostGroup' },
    orNull: ['to'],
  },
  moveCluster: {
    on: 'cluster',
    path: 'move',
    job: 'Move cluster to host group',
    names: { to: 'hostGroup' },
    orNull: ['to'],
  },
} as const;

export type InfrastructureJob =
  | 'configureHeartbeat'
  | 'changeNetworkRole'
  | 'createCluster'
  | 'createGuestCluster'
  | 'addHost'
  | 'addHostAdapter'
  | 'removeHost'
  | 'createHostGroup'
  | 'renameHostGroup'
  | 'deleteHostGroup'
  | 'moveHost'
  | 'moveCluster';

export type HeartbeatSettings = {
  delayMs: number;
  threshold: number;
  crossSubnetDelayMs: number;
  crossSubnetThreshold: number;
  /** These are left out for a version that lacks them. */
  crossSiteDelayMs?: number | undefined;
  crossSiteThreshold?: number | undefined;
  routeHistoryLength?: number | undefined;
};

/** A setting that is left out does not change. */
export type HeartbeatChanges = Some<ClusterResiliency> & {
  delayMs?: number | undefined;
  threshold?: number | undefined;
  crossSubnetDelayMs?: number | undefined;
  crossSubnetThreshold?: number | undefined;
  crossSiteDelayMs?: number | undefined;
  crossSiteThreshold?: number | undefined;
  routeHistoryLength?: number | undefined;
};

/** What a new host has otherwise than the host that it is like; null: the same. */
export type HostOptions = {
  model: string | null;
  ramMB: number | null;
  logicalCpus: number | null;
  /** The network of each adapter. */
  adapters: NetworkId[] | null;
  fabric: FabricKey | null;
  os: ClusterOs | null;
  edition: Edition | null;
  install: Install | null;
  logo?: boolean | undefined;
};

export type InfrastructureArgs = {
  configureHeartbeat: { cluster: ClusterId } & HeartbeatChanges;
  changeNetworkRole: { network: NetworkId; role: NetworkRole };
  /** Without a model: that of the witness, or the one that is recommended for so many nodes. */
  createCluster: {
    name: string;
    nodes: HostId[];
    model: QuorumModel | null;
    lun: LunId | null;
    share: string | null;
    ignoreFailedTests: boolean;
  };
  /** Without a LUN, a kind that needs a shared disk gets a new one. */
  createGuestCluster: {
    name: string;
    kind: GuestClusterKind;
    members: VmId[];
    lun: LunId | null;
    keepApart: boolean;
  };
  /** Without `like`: like the newest host. A host group of null is All Hosts, here and below. */
  addHost: { name: string; like: HostId | null; hostGroup: HostGroupId | null } & HostOptions;
  /** Without a network: the one for virtual machines. */
  addHostAdapter: { host: HostId; network: NetworkId | null };
  removeHost: { host: HostId };
  createHostGroup: { name: string; parent: HostGroupId | null };
  renameHostGroup: { hostGroup: HostGroupId; name: string };
  deleteHostGroup: { hostGroup: HostGroupId };
  moveHost: { host: HostId; to: HostGroupId | null };
  moveCluster: { cluster: ClusterId; to: HostGroupId | null };
};

/** The same as timed actions of a datacenter file, with names for ids. */
export type InfrastructureOrder =
  | ({ at: SimMs; do: 'configureHeartbeat'; cluster: string } & HeartbeatChanges)
  | { at: SimMs; do: 'changeNetworkRole'; network: string; role: NetworkRole }
  | {
      at: SimMs;
      do: 'createCluster';
      name: string;
      nodes: string[];
      model?: QuorumModel;
      lun?: string;
      share?: string;
      ignoreFailedTests: boolean;
    }
  | {
      at: SimMs;
      do: 'createGuestCluster';
      name: string;
      kind: GuestClusterKind;
      members: string[];
      lun?: string;
      keepApart: boolean;
    }
  | {
      at: SimMs;
      do: 'addHost';
      name: string;
      like?: string;
      model?: string;
      ramMB?: number;
      logicalCpus?: number;
      adapters?: string[];
      fabric?: FabricKey;
      os?: ClusterOs;
      edition?: Edition;
      install?: Install;
      logo?: boolean;
      hostGroup?: string;
    }
  | { at: SimMs; do: 'addHostAdapter'; host: string; network?: string }
  | { at: SimMs; do: 'removeHost'; host: string }
  | { at: SimMs; do: 'createHostGroup'; name: string; parent?: string }
  | { at: SimMs; do: 'renameHostGroup'; hostGroup: string; name: string }
  | { at: SimMs; do: 'deleteHostGroup'; hostGroup: string }
  | { at: SimMs; do: 'moveHost'; host: string; to?: string }
  | { at: SimMs; do: 'moveCluster'; cluster: string; to?: string };
