import type { QuorumModel } from '../../../../simulation/domain/records/failover-cluster.ts';
import type { GlossaryTerm } from '../../../../simulation/domain/terms/glossary.ts';

/** Returns the glossary term for the witness of a quorum model. */
export const witnessWord = (model: QuorumModel): GlossaryTerm => {
  if (model === 'NCM') return 'cloudWitness';
  return model === 'NFSM' ? 'fileShareWitness' : 'witnessDisk';
};
