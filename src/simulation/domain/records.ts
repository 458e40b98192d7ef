/**
 * Every kind of thing in the datacenter, as the engine holds it and as frames carry it. Plain data: it can be
 * posted, stored, hashed and compared. A phase carries only what is true in it.
 */
import type { GuestCluster } from './clusters/guest-clusters.ts';
import type { Cluster, Component, Node } from './records/failover-cluster.ts';
import type { Group, Resource } from './records/groups.ts';
import type { Host, HostGroup, Lun, Network, Server, StorageArray } from './records/hardware.ts';
import type { LibraryItem } from './records/library.ts';
import type { ActiveFault, Job } from './records/management.ts';
import type { Site, SiteLink } from './records/sites.ts';
import type { Flow, Migration, Vm } from './records/virtual-machines.ts';
import type { BackupStore } from './backup/stores.ts';
import type { Disaster } from './backup/disaster.ts';

/** The entity kinds by the name of their table in the world, in frames and in the store. */
export type Entities = {
  clusters: Cluster;
  networks: Network;
  hosts: Host;
  hostGroups: HostGroup;
  nodes: Node;
  components: Component;
  arrays: StorageArray;
  luns: Lun;
  groups: Group;
  resources: Resource;
  vms: Vm;
  guestClusters: GuestCluster;
  flows: Flow;
  migrations: Migration;
  jobs: Job;
  faults: ActiveFault;
  servers: Server;
  library: LibraryItem;
  sites: Site;
  siteLinks: SiteLink;
  stores: BackupStore;
  disasters: Disaster;
};
export type Kind = keyof Entities;
export type EntityOf<K extends Kind> = Entities[K];
export type IdOf<K extends Kind> = Entities[K]['id'];

export const KINDS: readonly Kind[] = [
  'clusters',
  'networks',
  'hosts',
  'hostGroups',
  'nodes',
  'components',
  'arrays',
  'luns',
  'groups',
  'resources',
  'vms',
  'guestClusters',
  'flows',
  'migrations',
  'jobs',
  'faults',
  'servers',
  'library',
  'sites',
  'siteLinks',
  'stores',
  'disasters',
];
