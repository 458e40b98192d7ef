/** Clusters without quorum, and witnesses without a vote. */
import type { AnyId, LunId } from '../domain/ids.ts';
import { witnessName } from '../domain/quorum.ts';
import { clusterHealthIn } from '../store/cluster-health.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import type { Trouble } from './trouble.ts';

export const clusterTroubles = (state: DatacenterState, explained: ReadonlySet<AnyId>): Trouble[] => {
  const isExplained = (lun: LunId | null): boolean => {
    const array = (lun && state.tables.luns.get(lun)?.array) ?? null;
    return (lun !== null && explained.has(lun)) || (array !== null && explained.has(array));
  };
  return clusterHealthIn(state).flatMap(({ id, name, up, votes, total, need, model }): Trouble[] => {
    const { downSince, witness } = state.tables.clusters.get(id)!;
    if (!up) {
      const text = `has no quorum and is stopped: ${votes} of ${total} votes, ${need} needed`;
      return [{ id, severity: 'serious', since: downSince ?? 0, on: id, name, text, remedy: null }];
    }
    const voter = witness === null ? undefined : state.tables.resources.get(witness);
    if (!voter || voter.state === 'Online' || explained.has(id) || isExplained(voter.lun)) return [];
    return [
      {
        id: voter.id,
        severity: 'warning',
        since: voter.since,
        on: voter.lun ?? id,
        name,
        text: `has a ${witnessName(model)} that has no vote at the moment`,
        remedy: voter.state === 'Failed' ? { name: 'bringWitnessOnline', args: { cluster: id } } : null,
      },
    ];
  });
};
