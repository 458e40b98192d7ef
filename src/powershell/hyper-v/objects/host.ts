/** The properties that the Hyper-V module has for a host. */
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { Connection } from '../../connection/connection.ts';
import { drafts } from '../../connection/drafts.ts';
import { NotSimulated } from '../../language/errors.ts';
import type { HostRef } from '../../vmm/inventory.ts';
import { hostRecordIn } from '../../vmm/objects/hosts.ts';
import { from, lacking, absentIf, type Properties } from '../../vmm/objects/properties.ts';
import { BYTES_PER_MB } from '../../vmm/values.ts';
import { figure } from './machine.ts';

export const TRANSPORTS = { tcp: 'TCPIP', compression: 'Compression', smb: 'SMB' };

/** The default folders that Set-VMHost has set in this session, by host. */
export const defaultFolders = drafts<{
  VirtualMachinePath?: string | undefined;
  VirtualHardDiskPath?: string | undefined;
}>();

export const onlyForNodes = (name: string): string =>
  `The migration settings are simulated only for cluster nodes, and ${name} is in no cluster.`;

/** Reads a host's migration settings, which the simulation stores per cluster. */
async function migrationSettings(c: Connection, server: HostRef) {
  const { cluster, name } = await c.record(server);
  if (cluster === null) throw new NotSimulated(onlyForNodes(name));
  return c.read('roleSettings', { params: { cluster } });
}

const MIGRATION = absentIf<HostRef>(
  (name, server) =>
    lacking(name, 'migrationQueue', server) ?? (server.isNode ? null : onlyForNodes(server.name)),
  from(migrationSettings, {
    MaximumVirtualMachineMigrations: ({ liveMigrations }) => liveMigrations ?? null,
    MaximumStorageMigrations: ({ storageMigrations }) => storageMigrations ?? null,
    VirtualMachineMigrationPerformanceOption: ({ transport }) => (transport ? TRANSPORTS[transport] : null),
  }),
);

export const hyperVHost: Properties<HostRef> = {
  ...from(hostRecordIn, {
    Name: ({ name }) => name,
    ComputerName: ({ name }) => name,
    LogicalProcessorCount: ({ logicalCpus }) => logicalCpus,
    MemoryCapacity: ({ ramMB }) => ramMB * BYTES_PER_MB,
    VirtualMachinePath: ({ id }, c) =>
      defaultFolders(c).get(id)?.VirtualMachinePath ?? String.raw`C:\ProgramData\Microsoft\Windows\Hyper-V`,
    VirtualHardDiskPath: ({ id }, c) =>
      defaultFolders(c).get(id)?.VirtualHardDiskPath ??
      String.raw`C:\ProgramData\Microsoft\Windows\Virtual Hard Disks`,
    VirtualMachineMigrationEnabled: ({ cluster }, _, { os }) => cluster !== null && can(os, 'liveMigration'),
  }),
  ...MIGRATION,
};

export const HOST_TABLE = [
  'Name',
  'LogicalProcessorCount',
  figure('MemoryCapacity(M)', async (c, server: HostRef) => (await c.record(server)).ramMB),
  'VirtualMachineMigrationEnabled',
];
