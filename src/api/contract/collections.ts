/** The collections of the API. Paths, parameters, handlers and documentation are generated from this table. */
import type { EntityOf, Kind } from '../../simulation/domain/records.ts';
import { clusterSchema, groupSchema, nodeSchema, resourceSchema } from './failover-cluster.ts';
import {
  arraySchema,
  hostGroupSchema,
  hostSchema,
  lunSchema,
  networkSchema,
  serverSchema,
} from './hardware.ts';
import {
  arrayId,
  clusterId,
  faultId,
  groupId,
  guestClusterId,
  hostGroupId,
  hostId,
  jobId,
  libraryItemId,
  lunId,
  migrationId,
  networkId,
  nodeId,
  resourceId,
  serverId,
  vmId,
  disasterId,
  storeId,
} from './ids.ts';
import { activeFaultSchema, jobSchema, disasterSchema } from './management.ts';
import { guestClusterSchema } from './guest-cluster.ts';
import { libraryItemSchema } from './library.ts';
import { z } from './schema.ts';
import { SITE_COLLECTIONS } from './sites.ts';
import { migrationSchema, vmSchema } from './virtual-machine.ts';
import { storeSchema } from './backup-stores.ts';

/**
 * Leaves out sets of connected nodes (`components`) and transfers (`flows`): they are internal to the engine, and only
 * the map needs them.
 */
export type CollectionKind = Exclude<Kind, 'components' | 'flows'>;

type Collection<K extends Kind> = {
  path: string;
  tag: string;
  /** The singular name of an item, used in paths and messages. */
  one: string;
  what: string;
  id: z.ZodType<EntityOf<K>['id'], EntityOf<K>['id']>;
  item: z.ZodObject;
  /** The fields that clients can filter, search and sort by. A dot selects a nested field, as in `power.kind`. */
  fields: readonly [string, ...string[]];
};

export const COLLECTIONS: { readonly [K in CollectionKind]: Collection<K> } = {
  clusters: {
    path: '/clusters',
    tag: 'Clusters',
    one: 'cluster',
    what: 'failover cluster',
    id: clusterId,
    item: clusterSchema,
    fields: ['id', 'name', 'quorumModel', 'nodes', 'downSince'],
  },
  hosts: {
    path: '/hosts',
    tag: 'Hosts',
    one: 'host',
    what: 'host',
    id: hostId,
    item: hostSchema,
    fields: [
      'id',
      'name',
      'model',
      'cluster',
      'node',
      'install',
      'hostGroup',
      'ramMB',
      'logicalCpus',
      'fabric',
      'power.kind',
      'vms',
    ],
  },
  hostGroups: {
    path: '/host-groups',
    tag: 'Hosts',
    one: 'hostGroup',
    what: 'host group',
    id: hostGroupId,
    item: hostGroupSchema,
    fields: ['id', 'name', 'parent'],
  },
  ...SITE_COLLECTIONS,
  nodes: {
    path: '/nodes',
    tag: 'Clusters',
    one: 'node',
    what: 'cluster node',
    id: nodeId,
    item: nodeSchema,
    fields: ['id', 'name', 'number', 'host', 'cluster', 'phase.kind', 'paused'],
  },
  groups: {
    path: '/groups',
    tag: 'Clusters',
    one: 'group',
    what: 'clustered service or application',
    id: groupId,
    item: groupSchema,
    fields: ['id', 'name', 'kind', 'cluster', 'owner', 'lastOwner', 'persistent', 'stranded', 'work.kind'],
  },
  resources: {
    path: '/resources',
    tag: 'Clusters',
    one: 'resource',
    what: 'cluster resource',
    id: resourceId,
    item: resourceSchema,
    fields: ['id', 'name', 'type', 'group', 'state', 'wanted', 'vm', 'lun'],
  },
  vms: {
    path: '/virtual-machines',
    tag: 'Virtual machines',
    one: 'vm',
    what: 'virtual machine',
    id: vmId,
    item: vmSchema,
    fields: [
      'id',
      'name',
      'guest',
      'app',
      'ramMB',
      'usedMB',
      'vcpus',
      'diskMB',
      'group',
      'phase.kind',
      'phase.on',
      'lastHost',
      'memoryLost',
    ],
  },
  guestClusters: {
    path: '/guest-clusters',
    tag: 'Virtual machines',
    one: 'guestCluster',
    what: 'guest cluster',
    id: guestClusterId,
    item: guestClusterSchema,
    fields: ['id', 'name', 'kind', 'quorumModel', 'application.kind', 'application.on', 'lastActive'],
  },
  migrations: {
    path: '/migrations',
    tag: 'Virtual machines',
    one: 'migration',
    what: 'migration',
    id: migrationId,
    item: migrationSchema,
    fields: ['id', 'vm', 'from', 'to', 'phase.kind', 'startedAt', 'endedAt'],
  },
  arrays: {
    path: '/storage/arrays',
    tag: 'Storage',
    one: 'array',
    what: 'storage array',
    id: arrayId,
    item: arraySchema,
    fields: ['id', 'name', 'model', 'disks', 'raid', 'writeMBs', 'readMBs'],
  },
  luns: {
    path: '/storage/luns',
    tag: 'Storage',
    one: 'lun',
    what: 'LUN',
    id: lunId,
    item: lunSchema,
    fields: [
      'id',
      'name',
      'array',
      'cluster',
      'sizeMB',
      'usedMB',
      'letter',
      'witness',
      'vms',
      'reservedBy',
      'mountedOn',
    ],
  },
  networks: {
    path: '/networks',
    tag: 'Networks',
    one: 'network',
    what: 'network',
    id: networkId,
    item: networkSchema,
    fields: ['id', 'name', 'role', 'subnet', 'purpose'],
  },
  jobs: {
    path: '/jobs',
    tag: 'Jobs',
    one: 'job',
    what: 'job',
    id: jobId,
    item: jobSchema,
    fields: ['id', 'kind', 'state', 'vm', 'host', 'target', 'startedAt', 'endedAt'],
  },
  stores: {
    path: '/backup-stores',
    tag: 'Storage',
    one: 'store',
    what: 'backup store',
    id: storeId,
    item: storeSchema,
    fields: ['id', 'name', 'site', 'protection'],
  },
  disasters: {
    path: '/disasters',
    tag: 'Faults',
    one: 'disaster',
    what: 'disaster that has struck',
    id: disasterId,
    item: disasterSchema,
    fields: ['id', 'fault.kind', 'at'],
  },
  faults: {
    path: '/faults',
    tag: 'Faults',
    one: 'fault',
    what: 'active fault',
    id: faultId,
    item: activeFaultSchema,
    fields: ['id', 'fault.kind', 'fault.host', 'since'],
  },
  library: {
    path: '/library',
    tag: 'Library',
    one: 'libraryItem',
    what: 'library item',
    id: libraryItemId,
    item: libraryItemSchema,
    fields: ['id', 'name', 'kind', 'system.guest', 'filesMB'],
  },
  servers: {
    path: '/servers',
    tag: 'Networks',
    one: 'server',
    what: 'domain controller or DNS server',
    id: serverId,
    item: serverSchema,
    fields: ['id', 'name', 'roles', 'vm', 'stopped'],
  },
};

/** A page of a collection. Send `next` as `after` to get the following page; null on the last page. */
export const pageSchemaOf = <T extends z.ZodType>(item: T) =>
  z.object({
    items: z.array(item),
    total: z.int().meta({ description: 'Total number of matching items' }),
    next: z.string().nullable(),
  });

export type Page<T> = { items: T[]; total: number; next: string | null };
