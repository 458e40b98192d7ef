/** Ids in paths and bodies: the kind of object, a colon and a number. */
import type { ObjectKind } from '../../simulation/domain/actions/field.ts';
import type {
  AnyId,
  ArrayId,
  ClusterId,
  ComponentId,
  FaultId,
  FlowId,
  GroupId,
  GuestClusterId,
  HostGroupId,
  HostId,
  JobId,
  LibraryItemId,
  LunId,
  MigrationId,
  NetworkId,
  NodeId,
  ResourceId,
  ServerId,
  SiteId,
  SiteLinkId,
  VmId,
  DisasterId,
  StoreId,
} from '../../simulation/domain/ids.ts';
import { z } from './schema.ts';

// Returns the schema of one kind of id. It is a regular expression with a cast, because Zod's template literals would
// accept `vm:1e3`.
const idOf = <I extends `${string}:${number}`>(prefix: string, what: string): z.ZodType<I, I> => {
  const error = `the id of ${what}, such as ${prefix}:1`;
  return z
    .string({ error })
    .regex(new RegExp(`^${prefix}:(0|[1-9][0-9]{0,8})$`), { error })
    .meta({ description: `Id of ${what}`, example: `${prefix}:1` }) as unknown as z.ZodType<I, I>;
};

export const clusterId = idOf<ClusterId>('cluster', 'a failover cluster');
export const networkId = idOf<NetworkId>('network', 'a network');
export const hostId = idOf<HostId>('host', 'a host');
export const hostGroupId = idOf<HostGroupId>('hostGroup', 'a host group');
export const siteId = idOf<SiteId>('site', 'a site');
export const siteLinkId = idOf<SiteLinkId>('siteLink', 'a link between sites');
export const nodeId = idOf<NodeId>('node', 'a cluster node');
export const componentId = idOf<ComponentId>('component', 'a set of connected cluster nodes');
export const arrayId = idOf<ArrayId>('array', 'a storage array');
export const lunId = idOf<LunId>('lun', 'a LUN');
export const groupId = idOf<GroupId>('group', 'a clustered service or application');
export const resourceId = idOf<ResourceId>('resource', 'a cluster resource');
export const vmId = idOf<VmId>('vm', 'a virtual machine');
export const guestClusterId = idOf<GuestClusterId>('guestCluster', 'a guest cluster');
export const libraryItemId = idOf<LibraryItemId>('libraryItem', 'a library item');
export const flowId = idOf<FlowId>('flow', 'a transfer');
export const migrationId = idOf<MigrationId>('migration', 'a migration');
export const jobId = idOf<JobId>('job', 'a job');
export const serverId = idOf<ServerId>('server', 'a domain controller or DNS server');
export const faultId = idOf<FaultId>('fault', 'an active fault');
export const storeId = idOf<StoreId>('store', 'a backup store');
export const disasterId = idOf<DisasterId>('disaster', 'a disaster');

/** The ids of the objects that actions name. */
export const OBJECT_IDS = {
  vm: vmId,
  host: hostId,
  hostGroup: hostGroupId,
  site: siteId,
  cluster: clusterId,
  network: networkId,
  group: groupId,
  resource: resourceId,
  guestCluster: guestClusterId,
  lun: lunId,
  array: arrayId,
  libraryItem: libraryItemId,
  server: serverId,
  store: storeId,
  fault: faultId,
  job: jobId,
} satisfies Record<ObjectKind, z.ZodType>;

const SOME_ID = 'the id of an object, such as vm:1';
/** The id of an object of any kind, as reports use them. */
export const anyId = z
  .string()
  .regex(/^[a-zA-Z]+:(0|[1-9][0-9]{0,8})$/, { error: SOME_ID })
  .meta({
    description: 'Id of an object, with its kind before the colon',
    example: 'vm:1',
  }) as unknown as z.ZodType<AnyId, AnyId>;

/** The number of an event; 0 is the start of the simulation. */
export const eventId = z
  .int()
  .min(0)
  .meta({ description: 'Number of an event; events are numbered in the order in which they happened' });
export const simMs = z.int().min(0).meta({ description: 'Simulated milliseconds since the start' });
