/** Clusters that are stopped, and witnesses without a vote. */
import { isStopped } from '../domain/diagnosis.ts';
import { explainCluster } from '../domain/diagnosis/cluster-text.ts';
import type { AnyId, LunId } from '../domain/ids.ts';
import { witnessName } from '../domain/clusters/quorum.ts';
import { clusterDiagnosisIn } from '../store/blocked.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import type { Trouble } from './trouble.ts';
import { wordsOf } from './words.ts';

export const clusterTroubles = (state: DatacenterState, explained: ReadonlySet<AnyId>): Trouble[] => {
  const { luns, clusters, resources } = state.tables;
  const isExplained = (lun: LunId | null): boolean => {
    const array = (lun && luns.get(lun)?.array) ?? null;
    return (lun !== null && explained.has(lun)) || (array !== null && explained.has(array));
  };
  return [...clusters.values()].flatMap(
    ({ id, name, component, downSince, witness, quorumModel }): Trouble[] => {
      const diagnosis = clusterDiagnosisIn(state, id);
      const stopped = diagnosis && isStopped(diagnosis) && diagnosis;
      if (stopped || (state.veiled && component === null)) {
        const reason = stopped ? explainCluster(stopped, wordsOf(state)).reason : undefined;
        return [
          {
            id,
            severity: 'serious',
            since: downSince ?? 0,
            on: id,
            name,
            text: 'is stopped',
            reason,
            remedy: null,
          },
        ];
      }
      const voter = witness === null ? undefined : resources.get(witness);
      if (!voter || voter.state === 'Online' || explained.has(id) || isExplained(voter.lun)) return [];
      return [
        {
          id: voter.id,
          severity: 'warning',
          since: voter.since,
          on: voter.lun ?? id,
          name,
          text: `has a ${witnessName(quorumModel)} that has no vote at the moment`,
          remedy: diagnosis?.canRetryWitness ? { name: 'bringWitnessOnline', args: { cluster: id } } : null,
        },
      ];
    },
  );
};
