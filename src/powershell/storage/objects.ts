/** The objects of the Storage module. Like CIM instances in Windows, each holds the state from when it was read. */
import type { HostId } from '../../simulation/domain/ids.ts';
import {
  poolAllocatedMB,
  driveMB,
  footprintMB,
  LAYOUTS,
  poolMB,
} from '../../simulation/domain/pools/layouts.ts';
import type { DriveOut, Pool, PoolServer, PoolVolume } from '../../simulation/domain/pools/pool.ts';
import { volumeStatuses, type JobRow } from '../../simulation/domain/pools/states.ts';
import { objectType } from '../connection/definitions.ts';
import type { ApiRecord } from '../connection/records.ts';
import { TimeSpan, type Value } from '../language/values.ts';

export const MODULE = 'Storage';
const CIM = 'Microsoft.Management.Infrastructure.CimInstance#root/microsoft/windows/storage/MSFT_';

export type Volume = ApiRecord<'luns'> & { inPool: PoolVolume };
export type PoolItem = { name: string; pool: Pool; volumes: Volume[]; nameOf: (host: HostId) => string };

const bytes = (mb: number): number => Math.round(mb * 1_048_576);

const sizeText = (mb: number): string => {
  const power = Math.max(0, Math.min(2, Math.floor(Math.log2(mb) / 10)));
  return mb === 0 ? '0 B' : `${Number((mb / 1_024 ** power).toFixed(2))} ${['MB', 'GB', 'TB'][power]}`;
};

/** The default tables show sizes with a unit, although the properties are bytes. */
const sizeColumn = <T>(label: string, mb: (data: T) => number) =>
  ({ label, get: (data: T) => sizeText(mb(data)), align: 'right' }) as const;

const oneOrList = (words: string[]): Value => (words.length === 1 ? words[0] : words);

const sizeOf = ({ pool }: PoolItem): number => poolMB(pool);
const allocatedOf = ({ pool, volumes }: PoolItem): number => poolAllocatedMB(pool, volumes);

const poolStatus = ({ pool }: PoolItem) => {
  if (!pool.hasQuorum) return ['Read-only', 'Unknown'];
  const isWhole = pool.servers.every((it) => it.isPresent && it.maintenance === null && it.out.length === 0);
  return isWhole ? ['OK', 'Healthy'] : ['Degraded', 'Warning'];
};

export const POOL = objectType<PoolItem>({
  name: `${CIM}StoragePool`,
  module: MODULE,
  text: ({ name }) => name,
  properties: {
    FriendlyName: ({ name }) => name,
    OperationalStatus: (it) => poolStatus(it)[0],
    HealthStatus: (it) => poolStatus(it)[1],
    IsPrimordial: () => false,
    IsReadOnly: ({ pool }) => !pool.hasQuorum,
    Size: (it) => bytes(sizeOf(it)),
    AllocatedSize: (it) => bytes(allocatedOf(it)),
  },
  table: [
    ...'FriendlyName OperationalStatus HealthStatus IsPrimordial IsReadOnly'.split(' '),
    sizeColumn('Size', sizeOf),
    sizeColumn('AllocatedSize', allocatedOf),
  ],
});

type VolumeItem = { of: PoolItem; volume: Volume };

export const VOLUME_HEALTH = {
  healthy: 'Healthy',
  degraded: 'Warning',
  detached: 'Unknown',
  lost: 'Unhealthy',
};

/** The ResiliencySettingName of each layout. Tiered volumes have no setting or redundancy at the volume level. */
const SETTINGS: Partial<Record<PoolVolume['resiliency'], string>> = {
  twoWayMirror: 'Mirror',
  threeWayMirror: 'Mirror',
  dualParity: 'Parity',
};

export const VIRTUAL_DISK = objectType<VolumeItem>({
  name: `${CIM}VirtualDisk`,
  module: MODULE,
  text: ({ volume }) => volume.name,
  properties: {
    FriendlyName: ({ volume }) => volume.name,
    ResiliencySettingName: ({ volume }) => SETTINGS[volume.inPool.resiliency] ?? null,
    FaultDomainRedundancy: ({ volume: { inPool } }) =>
      inPool.resiliency in SETTINGS ? LAYOUTS[inPool.resiliency].survives : null,
    OperationalStatus: ({ of, volume }) =>
      oneOrList(
        volumeStatuses(of.pool, volume.id, volume.inPool.state).map((it) =>
          it === 'In Service' ? 'InService' : it,
        ),
      ),
    HealthStatus: ({ volume }) => VOLUME_HEALTH[volume.inPool.state],
    Size: ({ volume }) => bytes(volume.sizeMB),
    FootprintOnPool: ({ volume }) => bytes(footprintMB(volume)),
  },
  table: [
    ...'FriendlyName ResiliencySettingName FaultDomainRedundancy OperationalStatus HealthStatus'.split(' '),
    sizeColumn<VolumeItem>('Size', ({ volume }) => volume.sizeMB),
    sizeColumn<VolumeItem>('FootprintOnPool', ({ volume }) => footprintMB(volume)),
    {
      label: 'StorageEfficiency',
      get: ({ volume }) => `${(100 / volume.inPool.footprint).toFixed(2)}%`,
      align: 'right',
    },
  ],
});

export type ServerItem = { of: PoolItem; server: PoolServer };
export type DriveItem = ServerItem & { drive: number; isCache: boolean };

const outOf = ({ server, drive, isCache }: DriveItem): DriveOut | undefined =>
  server.out.find((it) => it.drive === drive && (it.why === 'cacheFailed') === isCache);

type DriveStatus = 'OK' | 'Lost Communication' | 'In Maintenance Mode' | 'Failed Media';

const serverStatus = ({ isPresent, maintenance }: PoolServer): DriveStatus[] => {
  const words = [!isPresent && 'Lost Communication', maintenance !== null && 'In Maintenance Mode'] as const;
  return isPresent && maintenance === null ? ['OK'] : words.filter((it) => it !== false);
};

const driveStatus = (it: DriveItem): DriveStatus[] => {
  const out = outOf(it);
  if (!out) return serverStatus(it.server);
  return [out.why === 'pulled' ? 'Lost Communication' : 'Failed Media'];
};

const healthOf = ([status]: DriveStatus[]): string =>
  status === 'OK' ? 'Healthy' : status === 'Failed Media' ? 'Unhealthy' : 'Warning';

const driveNumber = ({ of, server, drive, isCache }: DriveItem): number =>
  1_000 * (of.pool.servers.indexOf(server) + 1) + (isCache ? 100 : 0) + drive;

export const driveName = ({ of, isCache }: DriveItem): string =>
  isCache ? 'Cache drive' : of.pool.media === 'flash' ? 'Flash drive' : 'Hard disk';

export const PHYSICAL_DISK = objectType<DriveItem>({
  name: `${CIM}PhysicalDisk`,
  module: MODULE,
  text: driveName,
  properties: {
    DeviceId: (it) => String(driveNumber(it)),
    FriendlyName: driveName,
    SerialNumber: ({ of, server, drive, isCache }) =>
      `${of.nameOf(server.host)}-${isCache ? 'C' : ''}${drive}`,
    MediaType: ({ of, isCache }) => (isCache || of.pool.media === 'flash' ? 'SSD' : 'HDD'),
    CanPool: () => false,
    OperationalStatus: (it) => oneOrList(driveStatus(it)),
    HealthStatus: (it) => healthOf(driveStatus(it)),
    Usage: (it) => (outOf(it)?.isRetired ? 'Retired' : it.isCache ? 'Journal' : 'Auto-Select'),
    Size: {
      get: ({ of }) => bytes(driveMB(of.pool)),
      absent: ({ isCache }) => (isCache ? 'The size of cache drives is not simulated.' : null),
    },
  },
  table: [
    { label: 'Number', get: driveNumber, align: 'left' },
    ...'FriendlyName SerialNumber MediaType CanPool OperationalStatus HealthStatus Usage'.split(' '),
    { label: 'Size', get: ({ of, isCache }) => (isCache ? '' : sizeText(driveMB(of.pool))), align: 'right' },
  ],
});

export const SCALE_UNIT = objectType<ServerItem>({
  name: `${CIM}StorageScaleUnit`,
  module: MODULE,
  text: ({ of, server }) => of.nameOf(server.host),
  properties: {
    FriendlyName: ({ of, server }) => of.nameOf(server.host),
    OperationalStatus: ({ server }) => oneOrList(serverStatus(server)),
    HealthStatus: ({ server }) => healthOf(serverStatus(server)),
  },
  table: ['FriendlyName', 'OperationalStatus', 'HealthStatus'],
});

type JobItem = JobRow & { name: string; elapsedMs: number };

export const STORAGE_JOB = objectType<JobItem>({
  name: `${CIM}StorageJob`,
  module: MODULE,
  text: ({ name }) => name,
  properties: {
    Name: ({ name }) => name,
    IsBackgroundTask: () => true,
    ElapsedTime: ({ elapsedMs }) => new TimeSpan(1_000 * Math.floor(elapsedMs / 1_000)),
    JobState: ({ state }) => state,
    PercentComplete: ({ doneMB, totalMB }) => (totalMB > 0 ? Math.floor((100 * doneMB) / totalMB) : 0),
    BytesProcessed: ({ doneMB }) => bytes(doneMB),
    BytesTotal: ({ totalMB }) => bytes(totalMB),
  },
  table: [
    ...'Name IsBackgroundTask ElapsedTime JobState PercentComplete'.split(' '),
    sizeColumn<JobItem>('BytesProcessed', ({ doneMB }) => doneMB),
    sizeColumn<JobItem>('BytesTotal', ({ totalMB }) => totalMB),
  ],
});
