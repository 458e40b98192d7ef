/**
 * Ids carry their kind as a prefix, so a host id can't be passed where a VM id is meant, and a reader of a trace,
 * a frame or a URL sees what it names. Numbers follow creation order (rule R-03) and are never reused.
 */
export type ClusterId = `cluster:${number}`;
export type NetworkId = `network:${number}`;
export type HostId = `host:${number}`;
export type HostGroupId = `hostGroup:${number}`;
export type NodeId = `node:${number}`;
export type ComponentId = `component:${number}`;
export type ArrayId = `array:${number}`;
export type LunId = `lun:${number}`;
export type GroupId = `group:${number}`;
export type ResourceId = `resource:${number}`;
export type VmId = `vm:${number}`;
export type GuestClusterId = `guestCluster:${number}`;
export type FlowId = `flow:${number}`;
export type LibraryItemId = `libraryItem:${number}`;
export type MigrationId = `migration:${number}`;
export type JobId = `job:${number}`;
export type FaultId = `fault:${number}`;
export type ServerId = `server:${number}`;
export type SiteId = `site:${number}`;
export type SiteLinkId = `siteLink:${number}`;
export type StoreId = `store:${number}`;
export type DisasterId = `disaster:${number}`;

/** Events are numbered in the order in which they happened; 0 stands for the scenario's start. */
export type SimEventId = number;
/** The event that caused something, or 0 for the scenario's start. */
export type CauseId = SimEventId;

export type AnyId =
  | ClusterId
  | NetworkId
  | HostId
  | HostGroupId
  | SiteId
  | SiteLinkId
  | NodeId
  | ComponentId
  | ArrayId
  | LunId
  | GroupId
  | ResourceId
  | VmId
  | GuestClusterId
  | LibraryItemId
  | FlowId
  | MigrationId
  | JobId
  | FaultId
  | ServerId
  | StoreId
  | DisasterId;

/** What an event or a queue entry is about: at most one id per kind. */
export type Ids = {
  cluster?: ClusterId;
  network?: NetworkId;
  host?: HostId;
  hostGroup?: HostGroupId;
  site?: SiteId;
  siteLink?: SiteLinkId;
  node?: NodeId;
  component?: ComponentId;
  array?: ArrayId;
  lun?: LunId;
  group?: GroupId;
  resource?: ResourceId;
  vm?: VmId;
  guestCluster?: GuestClusterId;
  libraryItem?: LibraryItemId;
  flow?: FlowId;
  migration?: MigrationId;
  job?: JobId;
  fault?: FaultId;
  server?: ServerId;
  store?: StoreId;
};
