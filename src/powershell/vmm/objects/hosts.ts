/** The properties that VMM has for hosts, clusters and host groups. */
import { OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import type { HostReading, HostStatus } from '../../../simulation/domain/terms/console-status.ts';
import { guidOf } from '../../../simulation/domain/text/guid.ts';
import { ROOT_GROUP, withSubgroups } from '../../../simulation/domain/hosts/host-groups.ts';
import type { HostGroupId } from '../../../simulation/domain/ids.ts';
import { editionIn } from '../../../simulation/domain/versions/limits.ts';
import { PRO_LEVELS } from '../../../simulation/domain/terms/vmm-names.ts';
import { ESX_NAMES } from '../../../simulation/domain/vmware/esx.ts';
import { folderOfVolume } from '../../../simulation/domain/storage/volume-paths.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { usedBytes } from '../../cluster/types/volume.ts';
import type { Connection } from '../../connection/connection.ts';
import type { RecordRef, ApiRecord } from '../../connection/records.ts';
import {
  folderOf,
  hostReading,
  machineRefsOf,
  readings,
  type HostGroupRef,
  type HostRef,
} from '../inventory.ts';
import { BYTES_PER_MB } from '../values.ts';
import { from, type ObjectLinks, type Properties } from './properties.ts';

type Host = ApiRecord<'hosts'>;

const OVERALL: Record<HostStatus, string> = {
  OK: 'OK',
  'OK (Limited)': 'OKLimited',
  'Needs Attention': 'NeedsAttention',
  'Not Responding': 'NotResponding',
  'In Maintenance Mode': 'MaintenanceMode',
  Updating: 'Updating',
};

export const hostRecordIn = (c: Connection, server: HostRef): Promise<Host> => c.record(server);

/** The volumes on which a host can store files: its own, and the shared ones, whichever node coordinates them. */
export async function volumesOf(c: Connection, { id, mounted }: Host): Promise<ApiRecord<'luns'>[]> {
  return (await c.list('luns')).filter(
    (lun) => !lun.passThrough && (mounted.includes(lun.id) || lun.access.some(({ host }) => host === id)),
  );
}

type Lun = ApiRecord<'luns'>;

/** A volume that only this host has. Those of a cluster, and those that ESX hosts share, are remote. */
const isLocal = ({ cluster, kind }: Lun): boolean => cluster === null && kind === 'plain';

const totalBytes = async ({ sizeMB }: Lun) => sizeMB * BYTES_PER_MB;
const usedSpace = (lun: Lun, c: Connection) => usedBytes(c, lun);
const freeBytes = async (lun: Lun, c: Connection) => (await totalBytes(lun)) - (await usedBytes(c, lun));

const storage =
  (bytesOf: (lun: Lun, c: Connection) => Promise<number>, counts: (lun: Lun) => boolean = () => true) =>
  async (host: Host, c: Connection): Promise<number> =>
    sum(await Promise.all((await volumesOf(c, host)).filter(counts).map((lun) => bytesOf(lun, c))));

export const VMM_HOST_LIST = [
  'Name',
  'OverallState',
  'CommunicationState',
  'ClusterNodeStatus',
  'AvailableForPlacement',
  'HostCluster',
  'VMHostGroup',
  'OperatingSystem',
  'LogicalProcessorCount',
  'CpuUtilization',
  'TotalMemory',
  'AvailableMemory',
  'VMs',
  'ID',
];

export const vmmHost = (links: ObjectLinks): Properties<HostRef> => ({
  ...from(hostRecordIn, {
    Name: ({ name }) => name,
    ComputerName: ({ name }) => name,
    CommunicationState: ({ power }) => (power.kind === 'on' ? 'Responding' : 'NotResponding'),
    CommunicationStateString: ({ power }) => (power.kind === 'on' ? 'Responding' : 'Not Responding'),
    AvailableForPlacement: ({ maintenance }) => maintenance === null,
    MaintenanceHost: ({ maintenance }) => maintenance !== null,
    HostCluster: async ({ cluster }, c) =>
      cluster && links.cluster(c.ref('clusters', (await c.table('clusters')).get(cluster)!)),
    VMHostGroup: ({ hostGroup }, c) => links.hostGroup(c, hostGroup),
    OperatingSystem: ({ esx, edition }, _, { os }) =>
      esx ? `VMware ${ESX_NAMES[esx.version]}` : `Microsoft ${OS_NAMES[os]} ${editionIn(edition, os)}`,
    VirtualizationPlatform: ({ esx }) => (esx ? 'VMWareESX' : 'HyperV'),
    VirtualizationPlatformString: ({ esx }) => (esx ? 'VMware ESX Server' : 'Microsoft Hyper-V'),
    VirtualServerState: ({ power, vmms }) =>
      power.kind !== 'on' ? 'Unknown' : vmms === 'running' ? 'Running' : 'Stopped',
    CPUManufacturer: ({ cpu }) => cpu.vendor,
    ProcessorManufacturer: ({ cpu }) => cpu.vendor,
    CPUModel: ({ cpu }) => cpu.family,
    LogicalProcessorCount: ({ logicalCpus }) => logicalCpus,
    LogicalCPUCount: ({ logicalCpus }) => logicalCpus,
    LocalStorageTotalCapacity: storage(totalBytes, isLocal),
    LocalStorageAvailableCapacity: storage(freeBytes, isLocal),
    RemoteStorageTotalCapacity: storage(totalBytes, (lun) => !isLocal(lun)),
    RemoteStorageAvailableCapacity: storage(freeBytes, (lun) => !isLocal(lun)),
    TotalStorageCapacity: storage(totalBytes),
    AvailableStorageCapacity: storage(freeBytes),
    UsedStorageCapacity: storage(usedSpace),
    // Bytes, although AvailableMemory is in megabytes.
    TotalMemory: ({ ramMB }) => ramMB * BYTES_PER_MB,
    VMPaths: async (host, c) => {
      const luns = await c.table('luns');
      return (await volumesOf(c, host)).flatMap((lun) => (lun.witness ? [] : folderOfVolume(lun, luns)));
    },
    VMs: async ({ id }, c) =>
      (
        await machineRefsOf(
          c,
          (await readings(c)).filter(({ host }) => host === id),
        )
      ).map((one) => links.vm(one)),
    ID: ({ id }) => guidOf(id),
  }),
  ...from<HostRef, HostReading>(hostReading, {
    OverallState: ({ status }) => OVERALL[status],
    OverallStateString: ({ status }) => status,
    ClusterNodeStatus: ({ node }) => node,
    CpuUtilization: ({ cpuPercent }) => cpuPercent,
    AvailableMemory: ({ availableMB }) => availableMB,
    CPUPercentageReserve: ({ reserves }) => reserves.cpuPercent,
    MemoryReserveMB: ({ reserves }) => reserves.memoryMB,
    DiskSpaceReserveMB: ({ reserves }) => reserves.diskSpaceMB,
    MaxDiskIOReservation: ({ reserves }) => reserves.maximumIops,
    NetworkPercentageReserve: ({ reserves }) => reserves.networkPercent,
  }),
});

export const hostsOfCluster = async (c: Connection, { id }: { id: string }): Promise<Host[]> =>
  (await c.list('hosts')).filter(({ cluster }) => cluster === id);

/** The hosts of a host group and of the groups below it. */
export async function hostsUnder(c: Connection, id: HostGroupId | null): Promise<Host[]> {
  const groups = id === null ? null : withSubgroups(await c.list('hostGroups'), id);
  return (await c.list('hosts')).filter(({ hostGroup }) => groups?.has(hostGroup) ?? true);
}

const linked = (links: ObjectLinks, c: Connection, hosts: readonly Host[]) =>
  Promise.all(hosts.map(({ id }) => links.host(c, id)));

export const vmmCluster = (links: ObjectLinks): Properties<RecordRef<'clusters'>> =>
  from((c, ref: RecordRef<'clusters'>) => c.record(ref), {
    Name: ({ name }) => name,
    ClusterName: ({ name }) => name,
    Nodes: async (cluster, c) => linked(links, c, await hostsOfCluster(c, cluster)),
    HostGroup: async (cluster, c) =>
      links.hostGroup(c, (await hostsOfCluster(c, cluster)).at(0)?.hostGroup ?? null),
    ClusterReserve: async ({ id }, c) => (await c.read('clusterReserve', { params: { cluster: id } })).nodes,
    ClusterReserveState: async ({ id }, c) =>
      (await c.read('clusterSlots', { params: { cluster: id } })).isOverCommitted ? 'Overcommitted' : 'OK',
    PROAutomationLevel: async ({ id }, c) =>
      PRO_LEVELS[(await c.read('proSettings', { params: { cluster: id } })).automatic],
    VirtualizationPlatform: () => 'HyperV',
    ID: ({ id }) => guidOf(id),
  });

const groupIn = async (c: Connection, { ref }: HostGroupRef) => ref && c.record(ref);

export const vmmHostGroup = (links: ObjectLinks): Properties<HostGroupRef> =>
  from(groupIn, {
    Name: (group) => group?.name ?? ROOT_GROUP,
    Path: async (group, c) => (await folderOf(c, group?.id ?? null)).path,
    IsRoot: (group) => group === null,
    ParentHostGroup: (group, c) => group && links.hostGroup(c, group.parent),
    ChildGroups: async (group, c) => {
      const children = (await c.list('hostGroups')).filter(({ parent }) => parent === (group?.id ?? null));
      return Promise.all(children.map(({ id }) => links.hostGroup(c, id)));
    },
    Hosts: async (group, c) =>
      linked(
        links,
        c,
        (await c.list('hosts')).filter(({ hostGroup }) => hostGroup === (group?.id ?? null)),
      ),
    AllChildHosts: async (group, c) => linked(links, c, await hostsUnder(c, group?.id ?? null)),
    ID: (group) => guidOf(group?.id ?? ROOT_GROUP),
  });
