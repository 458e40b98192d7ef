import type { FaultKind } from '../faults.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';

/** The fault that takes the witness of each quorum model away. */
export const WITNESS_FAULTS = {
  NM: null,
  NDM: 'witnessDiskFail',
  DO: 'witnessDiskFail',
  NFSM: 'witnessShareDown',
  NCM: 'cloudKeyChanged',
} as const satisfies Record<QuorumModel, FaultKind | null>;
