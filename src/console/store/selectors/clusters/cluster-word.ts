/** Returns the glossary term that explains the state of a cluster. */
import type { GlossaryTerm } from '../../../../simulation/domain/terms/glossary.ts';
import type { ClusterHealth } from './cluster-health.ts';

export const clusterWord = ({
  deciding,
  forced,
}: Pick<ClusterHealth, 'deciding' | 'forced'>): GlossaryTerm => {
  if (deciding !== null) return deciding;
  return forced ? 'forceQuorum' : 'quorum';
};

/** This surprises every newcomer, so it is shown beside the status instead of behind a click. */
export const WHY_HEALTHY_NODES_STOP =
  'Without quorum, the cluster service stops on healthy nodes, too. Otherwise, both parts of a split cluster could run the same virtual machines, and the changes of one part would be lost.';
