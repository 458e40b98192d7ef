/** Warnings about a storage pool and its servers. */
import { formatQuantity } from '../../../../lib/format/format.ts';
import type { ArrayId, HostId, LunId } from '../../ids.ts';
import { poolLine, type PoolHealthFinding } from '../../pools/diagnosis-text.ts';
import { withDetail } from '../predicate.ts';
import type { WarningRows } from './row.ts';

export type PoolFinding =
  | PoolHealthFinding
  | { kind: 'volumesLost'; luns: LunId[] }
  | { kind: 'poolFull'; array: ArrayId }
  /** `count` drives of the host have failed or were pulled, whether their data is rebuilt or not. */
  | { kind: 'drivesOut'; host: HostId; count: number }
  | { kind: 'storageMaintenance' | 'evicted'; host: HostId };

export const POOL_WARNINGS: WarningRows<PoolFinding> = {
  pool: {
    phrase: (it, textContext) => {
      const { severity, name, ...predicate } = poolLine(it, textContext);
      return [severity, predicate, name];
    },
    // While its volumes are online, the health of a pool is for the learner to look up. Windows never says when a repair will end.
    inDrill: ({ why }) => (why === 'noQuorum' || why === 'detached' ? { until: null } : null),
    alsoMarks: ({ volumes, hosts }) => [...volumes, ...hosts],
  },
  volumesLost: {
    phrase: () => ['serious', withDetail('lost all data', 'too many drives failed')],
    inDrill: 'shown',
    alsoMarks: (it, { luns }) => it.luns.map((id) => luns.get(id)?.array),
  },
  poolFull: {
    phrase: () => ['warning', withDetail('is out of space', 'it has no reserve to repair a failed drive')],
    inDrill: 'hidden',
    topic: 'space',
    obvious: ['poolFill'],
  },
  drivesOut: {
    phrase: ({ count }) => ['warning', `has ${formatQuantity(count, 'drive')} out of use`],
    inDrill: 'hidden',
    topic: 'media',
    obvious: ['driveFailure'],
  },
  evicted: {
    phrase: () => [
      'warning',
      withDetail('was evicted', 'the pool lacks its drives until it is a node again'),
    ],
    inDrill: 'shown',
    topic: 'eviction',
  },
  storageMaintenance: {
    phrase: () => ['note', 'is in storage maintenance mode'],
    inDrill: 'shown',
    topic: 'drives',
  },
};
