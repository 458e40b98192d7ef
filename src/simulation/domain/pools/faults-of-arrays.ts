import type { Fault } from '../faults.ts';

/** Faults of arrays, and of the paths to them, that have no counterpart in a pool. */
export const ARRAY_ONLY_FAULTS: ReadonlySet<Fault['kind']> = new Set([
  'storagePathLoss',
  'hostStorageLoss',
  'lunPathLoss',
  'lunLost',
  'arrayDown',
  'arraySlow',
  'controllerFailover',
  'diskFailure',
  'secondDiskFailure',
  'prUnsupported',
  'reservationStolen',
] as const);
