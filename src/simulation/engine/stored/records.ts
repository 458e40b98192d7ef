/**
 * Converts stored records to the current engine's shape. A missing field gets the value of a new record, and an unknown
 * field is dropped. Nested records are completed too.
 */
import type { GuestCluster } from '../../domain/clusters/guest-clusters.ts';
import { KINDS, type Entities, type Kind } from '../../domain/records.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { newFlow } from '../kernel/flows.ts';
import type { Tables } from '../kernel/world.ts';
import { newCluster, newComponent, newNode } from '../records/clusters.ts';
import { newGroup, newResource } from '../records/groups.ts';
import { newGuestCluster, newGuestMember } from '../records/guest-clusters.ts';
import {
  newArray,
  newHost,
  newHostGroup,
  newLun,
  newNetwork,
  newNic,
  newServer,
} from '../records/hardware.ts';
import { newLibraryItem } from '../records/library.ts';
import { newFault, newJob, newStep } from '../records/management.ts';
import { newSite, newSiteLink } from '../records/sites.ts';
import { newCheckpoint, newDisk, newMigration, newOutage, newVm } from '../records/virtual-machines.ts';
import { newDisaster, newStore } from '../records/stores.ts';

const outagesOf = ({ outage, pastOutages }: Pick<Vm | GuestCluster, 'outage' | 'pastOutages'>) => ({
  outage: outage && newOutage(outage),
  pastOutages: pastOutages.map(newOutage),
});

const COMPLETE: { [K in Kind]: (stored: Entities[K]) => Entities[K] } = {
  clusters: newCluster,
  networks: newNetwork,
  hosts: (host) => newHost({ ...host, nics: host.nics.map(newNic) }),
  hostGroups: newHostGroup,
  nodes: newNode,
  components: newComponent,
  arrays: newArray,
  luns: newLun,
  groups: newGroup,
  resources: newResource,
  vms: (vm) =>
    newVm({
      ...vm,
      ...outagesOf(vm),
      disks: vm.disks.map(newDisk),
      checkpoints: vm.checkpoints.map(newCheckpoint),
    }),
  guestClusters: (cluster) =>
    newGuestCluster({ ...cluster, ...outagesOf(cluster), members: cluster.members.map(newGuestMember) }),
  flows: newFlow,
  migrations: newMigration,
  jobs: (job) => newJob({ ...job, steps: job.steps.map(newStep) }),
  faults: newFault,
  servers: newServer,
  library: newLibraryItem,
  sites: newSite,
  siteLinks: newSiteLink,
  stores: newStore,
  disasters: newDisaster,
};

/** Fields that an action or a rule can remove or leave out. A stored record that lacks one must not get it back from the initial state. */
const REMOVABLE: { [K in Kind]?: Partial<Entities[K]> } = {
  vms: { configurationVersion: undefined, liveMigration: undefined, replica: undefined },
  hosts: { replicaServer: undefined },
  clusters: { replicaBroker: undefined, replicaServer: undefined },
  luns: { replicas: undefined },
  guestClusters: { votes: undefined },
};

/** `start` is the initial datacenter as the current engine builds it from the same file, or null if no field is missing. */
const tableOf = <K extends Kind>(
  kind: K,
  stored: readonly Entities[K][],
  start: Tables | null,
): Record<string, Entities[K]> => {
  const table: Record<string, Entities[K]> = {};
  for (const record of stored) {
    const first = start?.[kind][record.id];
    table[record.id] = COMPLETE[kind](
      first === undefined ? record : { ...first, ...REMOVABLE[kind], ...record },
    );
  }
  return table;
};

export const tablesOf = (records: { [K in Kind]: Entities[K][] }, start: Tables | null): Tables =>
  Object.fromEntries(KINDS.map((kind) => [kind, tableOf(kind, records[kind], start)])) as Tables;
