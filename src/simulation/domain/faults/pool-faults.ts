/** Faults that need Storage Spaces Direct. */
import type { ArrayId, HostId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

export type PoolFaults = {
  driveFailure: { host: HostId };
  drivePulled: { host: HostId };
  cacheDriveFailure: { host: HostId };
  poolFill: { array: ArrayId };
};

const fields = { host: { is: 'host', label: 'Host' } } as const;

export const POOL_FAULTS: CatalogueOf<PoolFaults> = {
  driveFailure: {
    label: 'Drive failed',
    inject: 'Fail a drive',
    heal: 'Replace the drive',
    cause: '{host} [lost|each lost] a drive',
    repair: 'Replace the failed drive of {host}',
    rule: 'R-1505',
    fields,
  },
  drivePulled: {
    label: 'Drive pulled',
    inject: 'Pull a drive',
    heal: 'Put the drive back',
    cause: '{host} [had|each had] a drive pulled',
    problem: { severity: 'warning', text: 'is missing a drive' },
    repair: 'Put back the drive of {host}',
    rule: 'R-1505',
    fields,
  },
  cacheDriveFailure: {
    label: 'Cache drive failed',
    inject: 'Fail a cache drive',
    heal: 'Replace the cache drive',
    cause: '{host} [lost|each lost] a cache drive',
    problem: { severity: 'warning', text: 'has a failed cache drive' },
    repair: 'Replace the failed cache drive of {host}',
    rule: 'R-1507',
    fields,
  },
  poolFill: {
    label: 'Storage pool full',
    inject: 'Fill the storage pool',
    heal: 'Free the space in the pool',
    cause: '{array} ran out of space',
    problem: { severity: 'warning', text: 'is full', detail: 'a failed drive cannot be repaired' },
    repair: 'Free the space in {array}',
    rule: 'R-1514',
    fields: { array: { is: 'array', label: 'Storage pool' } },
  },
};
