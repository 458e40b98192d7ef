/** The objects of a datacenter as the API shows them, and how a value at the prompt refers to one. */
import type { CollectionKind } from '../../api/contract/collections.ts';
import type {
  clusterSchema,
  groupSchema,
  nodeSchema,
  resourceSchema,
} from '../../api/contract/failover-cluster.ts';
import type { guestClusterSchema } from '../../api/contract/guest-cluster.ts';
import type {
  arraySchema,
  hostGroupSchema,
  hostSchema,
  lunSchema,
  networkSchema,
  serverSchema,
} from '../../api/contract/hardware.ts';
import type { libraryItemSchema } from '../../api/contract/library.ts';
import type { activeFaultSchema, jobSchema } from '../../api/contract/management.ts';
import type { z } from '../../api/contract/schema.ts';
import type { SITE_COLLECTIONS } from '../../api/contract/sites.ts';
import type { migrationSchema, vmSchema } from '../../api/contract/virtual-machine.ts';
import type { IdOf } from '../../simulation/domain/records.ts';
import type { storeSchema } from '../../api/contract/backup-stores.ts';

type Schemas = {
  clusters: typeof clusterSchema;
  hosts: typeof hostSchema;
  hostGroups: typeof hostGroupSchema;
  sites: typeof SITE_COLLECTIONS.sites.item;
  siteLinks: typeof SITE_COLLECTIONS.siteLinks.item;
  nodes: typeof nodeSchema;
  groups: typeof groupSchema;
  resources: typeof resourceSchema;
  vms: typeof vmSchema;
  guestClusters: typeof guestClusterSchema;
  migrations: typeof migrationSchema;
  arrays: typeof arraySchema;
  luns: typeof lunSchema;
  networks: typeof networkSchema;
  jobs: typeof jobSchema;
  faults: typeof activeFaultSchema;
  library: typeof libraryItemSchema;
  servers: typeof serverSchema;
  stores: typeof storeSchema;
};

export type RecordKind = Exclude<CollectionKind, 'disasters'>;

type PrefixOf<K extends RecordKind> = IdOf<K> extends `${infer Prefix}:${number}` ? Prefix : never;

/** What the ids of each kind begin with. */
export const ID_PREFIXES: { readonly [K in RecordKind]: PrefixOf<K> } = {
  clusters: 'cluster',
  hosts: 'host',
  hostGroups: 'hostGroup',
  sites: 'site',
  siteLinks: 'siteLink',
  nodes: 'node',
  groups: 'group',
  resources: 'resource',
  vms: 'vm',
  guestClusters: 'guestCluster',
  migrations: 'migration',
  arrays: 'array',
  luns: 'lun',
  networks: 'network',
  jobs: 'job',
  faults: 'fault',
  library: 'libraryItem',
  servers: 'server',
  stores: 'store',
};

export type ApiRecord<K extends RecordKind> = z.output<Schemas[K]> & { id: IdOf<K> };

/**
 * A reference to an object that every cmdlet dialect shares, and that outlives a cached record. `Connection.record`
 * resolves it.
 */
export type RecordRef<K extends RecordKind = RecordKind> = {
  readonly kind: K;
  readonly id: IdOf<K>;
  /** The object's name when it was found, or the id of a job or migration. */
  readonly name: string;
  /** After Undo, or on another branch, the same id can belong to another object. `jumps` and `mark` detect that. */
  readonly jumps: number;
  readonly mark: string;
  /** Refers to the other copy of a replicated virtual machine, which has no record of its own. */
  readonly isOtherCopy?: true;
};

export type Identified = { id: string; name?: string; because?: number; startedAt?: number };

export const nameOf = ({ id, name }: Identified): string => name ?? id;

export const identityMarkOf = ({ name, because, startedAt }: Identified): string =>
  name ?? `${because} ${startedAt}`;
