/** Who votes in a cluster now: every configured node, and the witness. */
import type { ClusterId } from '../domain/ids.ts';
import { witnessName } from '../domain/quorum.ts';
import type { DatacenterState } from './datacenter-store.ts';
import { shownState } from './node-state.ts';
import { useDerived } from './rows.ts';
import { stableRows } from './stable-rows.ts';

export type Voter = { id: string; name: string; votes: boolean; state: string };
export type ClusterVoters = { id: ClusterId; voters: Voter[] };

const votersOf = ({ tables }: DatacenterState): ClusterVoters[] =>
  [...tables.clusters.values()].map((cluster) => {
    const component = cluster.component === null ? undefined : tables.components.get(cluster.component);
    const witness = cluster.witness === null ? undefined : tables.resources.get(cluster.witness);
    const nodes = cluster.nodes.flatMap((id): Voter[] => {
      const node = tables.nodes.get(id);
      if (!node) return [];
      const votes = component?.members.includes(id) ?? false;
      // Dead, and counted as a member until the others have noticed.
      const silent = votes && node.phase.kind !== 'active';
      return [{ id, name: node.name, votes, state: silent ? 'No heartbeat' : shownState(node, tables) }];
    });
    const outside: Voter[] = witness
      ? [
          {
            id: witness.id,
            name: witnessName(cluster.quorumModel).replace(/^./, (first) => first.toUpperCase()),
            votes: component !== undefined && witness.state === 'Online',
            state: witness.state === 'OnlinePending' ? 'Coming online' : witness.state,
          },
        ]
      : [];
    // With Disk Only the disk alone decides.
    return { id: cluster.id, voters: cluster.quorumModel === 'DO' ? outside : [...nodes, ...outside] };
  });

const voters = stableRows(votersOf);

const nobody: readonly Voter[] = [];
export const useVoters = (cluster: ClusterId): readonly Voter[] =>
  useDerived(voters).find(({ id }) => id === cluster)?.voters ?? nobody;
