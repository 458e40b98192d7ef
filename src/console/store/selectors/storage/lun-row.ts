/** Calculates the row of one LUN in the Storage grid. */
import { sharedFolder } from '../../../../simulation/domain/clusters/resource-names.ts';
import type {
  ArrayId,
  ClusterId,
  GroupId,
  HostId,
  LunId,
  ResourceId,
  VmId,
} from '../../../../simulation/domain/ids.ts';
import { isVolumeOffline, type Resiliency } from '../../../../simulation/domain/pools/pool.ts';
import type { Resource, ResourceState } from '../../../../simulation/domain/records/groups.ts';
import type { Host, Lun, StorageArray } from '../../../../simulation/domain/records/hardware.ts';
import { isApart } from '../../../../simulation/domain/sites/reach.ts';
import { volumePath } from '../../../../simulation/domain/storage/drive-letters.ts';
import { shownSpace } from '../../../../simulation/domain/storage/low-space.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { Tables } from '../../datacenter-store.ts';
import { arrayFailure } from './array-health.ts';
import { lunAccess, lunAccessWord, lunPaths } from './lun-access.ts';
import { storagePaths } from './storage-paths.ts';

export type LunRow = {
  id: LunId;
  name: string;
  kind: Lun['kind'];
  use: string;
  /** It is the disk of a guest cluster. */
  isOfGuests: boolean;
  hasReplicas?: boolean;
  /** It has no file system yet. */
  isBlank?: boolean;
  array: ArrayId;
  arrayName: string;
  /** The current controller, and the preferred one if it is different. */
  controller: string;
  cluster: ClusterId | null;
  /** The owner of its cluster group, or else the host that has reserved it. A failed disk moves without its reservation. */
  owner: HostId | null;
  ownerName: string;
  /** Its owner is not running. The cluster shows the state that it knew last until it has moved the disk. */
  isOwnerDown?: boolean;
  /** `All nodes`: a volume that all nodes mount and none owns. */
  state: ResourceState | 'All nodes' | 'ESX hosts' | 'Not clustered' | 'Not formatted';
  /** The group of a shared volume that is Offline or Failed. Any other disk comes online with its machine. */
  stoppedGroup?: GroupId;
  sizeMB: number;
  freeMB: number;
  /** No host can read the volume, so its free space is unknown. */
  isUnreadable?: boolean;
  space: Lun['space'];
  /** Working paths from its owner to the LUN; `ofPaths` is the number of all paths. */
  paths: number;
  /** The problem with access to the LUN or with its space; empty if there is none. */
  access: string;
  accessSince: SimMs | null;
  /** The same in a word or two, if it leaves the disk Online. */
  accessWord?: string;
  ofPaths: number;
  /** Its owner is in another site than its array, and storage networks do not span sites. */
  isApart?: boolean;
  /** Set while one controller of the array has failed. A path leads to both, so it still counts as working. */
  failedController?: string;
  mount: string;
  vms: VmId[];
  vmNames: string;
  /** Set only for a volume in a pool. */
  resiliency?: Resiliency;
  isDegraded?: boolean;
  witness: boolean;
  isInMaintenance: boolean;
};

/** The data that rows are calculated from. The maps change only when names or the disks of guest clusters change. */
export type LunLookups = {
  tables: Tables;
  /** The disk resource of each clustered LUN. */
  disks: ReadonlyMap<LunId, ResourceId>;
  /** The name of the guest cluster that uses a LUN. */
  guests: ReadonlyMap<LunId, string>;
};

/** A LUN with the records that it refers to. */
type LunContext = {
  lun: Lun;
  disk: Resource | undefined;
  owner: Host | undefined;
  array: StorageArray | undefined;
};

const UNUSED = 'Unused';

const purposeOf = (lun: Lun, guests: string | undefined): string => {
  if (guests !== undefined) return `Guest cluster ${guests}, over iSCSI`;
  if (lun.witness) return 'Witness disk';
  if (lun.vms.length > 0) return lun.replicas ? 'Virtual machines and Replica copies' : 'Virtual machines';
  // After a failover, the other copy is a former primary, not a replica.
  if (lun.replicas) return 'Other copies (Hyper-V Replica)';
  return lun.incoming.length > 0 ? 'Target of a move' : UNUSED;
};

/** Returns the path of a volume. A mount point is named after its LUN. */
const mountOf = (lun: Lun, tables: Tables): string => {
  const root = lun.mountedUnder === null ? undefined : tables.luns.get(lun.mountedUnder);
  if (lun.passThrough) return 'Pass-through';
  if (lun.blank) return 'None';
  if (lun.kind === 'smb') return 'SMB share';
  if (lun.kind === 'vmfs') return `/vmfs/volumes/${lun.name}`;
  // The path is the same on every node.
  if (lun.kind === 'csv') return sharedFolder(lun);
  return volumePath(lun, root ? mountOf(root, tables) : null);
};

const controllerOf = ({ controller, preferredController: preferred }: Lun): string =>
  controller === preferred ? controller : `${controller} (prefers ${preferred})`;

const ownerIdOf = (lun: Lun, disk: Resource | undefined, tables: Tables): HostId | null => {
  if (!disk) return lun.reservedBy;
  const node = tables.groups.get(disk.group)?.owner;
  return (node && tables.nodes.get(node)?.host) ?? null;
};

const isDown = (host: Host | undefined): boolean => host !== undefined && host.power.kind !== 'on';

const stateLabelOf = ({ lun, disk }: LunContext): LunRow['state'] => {
  if (disk) return disk.state;
  if (lun.blank) return 'Not formatted';
  if (lun.kind === 'plain') return 'Not clustered';
  return lun.kind === 'vmfs' ? 'ESX hosts' : 'All nodes';
};

const isStopped = (disk: Resource | undefined): disk is Resource =>
  disk?.state === 'Offline' || disk?.state === 'Failed';

const isUnreadable = ({ lun, disk, owner, array }: LunContext): boolean => {
  if (lun.lost || lun.broken || isVolumeOffline(lun) || (array && arrayFailure(array))) return true;
  if (lun.kind === 'plain' && isDown(owner)) return true;
  return isStopped(disk);
};

/** Returns the fields on access. An unreadable volume gets no warning of low space, because no host can measure it. */
const accessFieldsOf = (context: LunContext, tables: Tables) => {
  const { lun, owner, array } = context;
  const access = isUnreadable(context)
    ? { isUnreadable: true, ...lunAccess({ ...lun, space: 'enough' }, tables) }
    : lunAccess(lun, tables);
  return {
    ...access,
    accessWord: lunAccessWord(lun, owner, array),
    paths: lunPaths(lun, owner, array),
    ofPaths: storagePaths(owner).of,
    ...(owner && array && isApart(owner, array) && { isApart: true }),
    ...(array?.controllersOut.length === 1 && { failedController: array.controllersOut[0] }),
  };
};

export const lunRowOf = (lun: Lun, { tables, disks, guests }: LunLookups): LunRow => {
  const diskId = disks.get(lun.id);
  const disk = diskId && tables.resources.get(diskId);
  const ownerId = ownerIdOf(lun, disk, tables);
  const owner = ownerId ? tables.hosts.get(ownerId) : undefined;
  const array = tables.arrays.get(lun.array);
  const context = { lun, disk, owner, array };
  return {
    id: lun.id,
    name: lun.name,
    kind: lun.kind,
    use: purposeOf(lun, guests.get(lun.id)),
    isOfGuests: guests.has(lun.id),
    ...(lun.replicas && { hasReplicas: true }),
    ...(lun.blank && { isBlank: true }),
    array: lun.array,
    controller: controllerOf(lun),
    ...(lun.inPool && { resiliency: lun.inPool.resiliency, isDegraded: lun.inPool.state === 'degraded' }),
    arrayName: array?.name ?? '',
    cluster: lun.cluster,
    owner: ownerId,
    ownerName: owner?.name ?? '',
    ...(isDown(owner) && { isOwnerDown: true }),
    state: stateLabelOf(context),
    ...(lun.kind === 'csv' && isStopped(disk) && { stoppedGroup: disk.group }),
    sizeMB: lun.sizeMB,
    space: shownSpace(lun),
    freeMB: lun.sizeMB - lun.usedMB,
    ...accessFieldsOf(context, tables),
    mount: mountOf(lun, tables),
    vms: lun.vms,
    vmNames: lun.vms.map((id) => tables.vms.get(id)?.name ?? id).join(', '),
    witness: lun.witness,
    isInMaintenance: lun.maintenance !== null,
  };
};
