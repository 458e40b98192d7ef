/**
 * The faults that the Health Service reports about a pool. The fault types are those of Windows, but the texts are our
 * own.
 */
import { isLastCopy } from '../../simulation/domain/pools/copies.ts';
import { freeMB, reserveMB } from '../../simulation/domain/pools/layouts.ts';
import type { PoolServer } from '../../simulation/domain/pools/pool.ts';
import { objectType } from '../connection/definitions.ts';
import { MODULE, type PoolItem, type Volume } from './objects.ts';

const FAULTS = {
  'Server.Down': ['Critical', 'The server cannot be reached.', 'Start or replace the server.'],
  'Server.Storage.Degraded': [
    'Minor',
    'The server has storage that is not complete or up to date.',
    'Do not restart another server until the storage jobs have ended.',
  ],
  'PhysicalDisk.FailedMedia': ['Warning', 'The drive has failed.', 'Replace the drive.'],
  'PhysicalDisk.LostCommunication': [
    'Warning',
    'The connection to the drive is lost.',
    'Check that the drive is connected.',
  ],
  'VirtualDisks.NeedsRepair': ['Warning', 'Some data is not fully resilient.', 'Wait for the storage jobs.'],
  'VirtualDisks.LastCopy': [
    'Critical',
    'Only one copy of some data is left.',
    'Bring back the missing servers and drives.',
  ],
  'VirtualDisks.Detached': [
    'Critical',
    'The volume is offline.',
    'Bring back the missing servers and drives.',
  ],
  'VirtualDisks.NoRedundancy': ['Critical', 'The volume has lost data.', 'Create a new volume.'],
  'StoragePool.InsufficientReserveCapacity': [
    'Warning',
    'The pool lacks the space to repair a failed drive.',
    'Add drives, or free up space.',
  ],
} as const;

type Fault = { type: keyof typeof FAULTS; object: string; location: string | null };

export const HEALTH_FAULT = objectType<Fault>({
  name: 'Microsoft.Management.Infrastructure.CimInstance#root/MSCLUSTER/MSCluster_HealthFault',
  module: MODULE,
  properties: {
    FaultType: ({ type }) => `Microsoft.Health.FaultType.${type}`,
    Severity: ({ type }) => FAULTS[type][0],
    Reason: ({ type }) => FAULTS[type][1],
    Recommendation: ({ type }) => FAULTS[type][2],
    Location: ({ location }) => location ?? 'Not available',
    Description: ({ object }) => object,
  },
  list: ['Severity', 'Reason', 'Recommendation', 'Location', 'Description'],
});

/** Returns the faults of a server and its drives. A server that is down hides the faults of its drives. */
const ofServer = ({ pool, nameOf }: PoolItem, { host, isPresent, out }: PoolServer): Fault[] => {
  const location = nameOf(host);
  if (!isPresent) return [{ type: 'Server.Down', object: location, location }];
  const isStale = pool.gaps.some((gap) => gap.host === host && gap.kind === 'missed');
  return [
    ...(isStale ? [{ type: 'Server.Storage.Degraded', object: location, location } as const] : []),
    ...out.map(({ why, drive }): Fault => ({
      type: why === 'pulled' ? 'PhysicalDisk.LostCommunication' : 'PhysicalDisk.FailedMedia',
      object: `${why === 'cacheFailed' ? 'Cache drive' : 'Drive'} ${drive}`,
      location,
    })),
  ];
};

const ofVolume = ({ pool }: PoolItem, { id, name, inPool: { state, resiliency } }: Volume): Fault[] => {
  if (state === 'healthy') return [];
  const gaps = pool.gaps.filter(({ lun }) => lun === id);
  const degraded = isLastCopy(gaps, resiliency) ? 'LastCopy' : 'NeedsRepair';
  const kind = ({ degraded, detached: 'Detached', lost: 'NoRedundancy' } as const)[state];
  return [{ type: `VirtualDisks.${kind}`, object: name, location: null }];
};

export const faultsOf = (item: PoolItem): Fault[] => {
  const { name, pool, volumes } = item;
  const isTight = freeMB(pool, volumes) < reserveMB(pool.servers.length, pool);
  return [
    ...pool.servers.flatMap((server) => ofServer(item, server)),
    ...volumes.flatMap((volume) => ofVolume(item, volume)),
    ...(isTight
      ? [{ type: 'StoragePool.InsufficientReserveCapacity', object: name, location: null } as const]
      : []),
  ];
};
