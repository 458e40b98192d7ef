/** The problem rows for the applications of guest clusters. */
import { applicationNextText } from '../../../simulation/domain/diagnosis/promises.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { DatacenterProblem } from './problem.ts';

export const applicationProblems = ({ diagnosis, tables, at }: DatacenterState): DatacenterProblem[] =>
  (diagnosis.applications ?? []).map((blocked) => {
    const { guestCluster, node, since, planned, reason, rescuer } = blocked;
    return {
      id: guestCluster,
      on: node,
      name: tables.guestClusters.get(guestCluster)!.name,
      text: 'is unavailable',
      severity: planned && !rescuer ? 'note' : 'serious',
      since,
      reason: `${reason} ${applicationNextText(blocked, at)}`,
      remedy: rescuer && { name: 'failOverApplication', args: { guestCluster, to: rescuer } },
    };
  });
