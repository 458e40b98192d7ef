/** What the Create Cluster wizard shows for the chosen hosts before anything is created. */
import type { LunId } from '../ids.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';
import type { ValidationReport } from '../validation.ts';

export type ClusterProposal = {
  validation: Omit<ValidationReport, 'cluster'>;
  /** The defaults. With a disk model and no `lun`, a new LUN is created. */
  model: QuorumModel;
  lun: LunId | null;
  /** The unused LUNs that can be the witness disk, the smallest first. */
  luns: LunId[];
  /** The name of the array that gets the new witness disk; null if a small LUN is free or no array can create one. */
  newLunOn: string | null;
};
