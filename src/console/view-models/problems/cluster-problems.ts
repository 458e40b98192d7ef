/** The problem rows for stopped clusters. */
import { isStopped } from '../../../simulation/domain/diagnosis.ts';
import { explainCluster } from '../../../simulation/domain/diagnosis/cluster-text.ts';
import { clusterDiagnosisIn } from '../../store/selectors/blocked.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { DatacenterProblem } from './problem.ts';
import { textContextOf } from '../text-context.ts';

export const clusterProblems = (state: DatacenterState): DatacenterProblem[] =>
  [...state.tables.clusters.values()].flatMap(
    ({ id, name, nodes, component, downSince }): DatacenterProblem[] => {
      const diagnosis = clusterDiagnosisIn(state, id);
      const stopped = diagnosis && isStopped(diagnosis) && diagnosis;
      if (!stopped && !(state.isRedacted && component === null)) return [];
      // The row of a disaster says all there is to say.
      if (nodes.every((node) => state.tables.hosts.get(state.tables.nodes.get(node)!.host)?.damage))
        return [];
      const reason = stopped ? explainCluster(stopped, textContextOf(state)).reason : undefined;
      return [
        {
          id,
          severity: 'serious',
          since: downSince ?? 0,
          on: id,
          name,
          text: 'is down',
          reason,
          remedy: null,
        },
      ];
    },
  );
