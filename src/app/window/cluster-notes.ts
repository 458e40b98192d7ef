/** Texts about clusters for the status bar: one sentence for each of up to three clusters, a summary for more. */
import type { ClusterHealth } from '../../console/store/selectors/clusters/cluster-health.ts';
import { formatCount, formatQuantity } from '../../lib/format/format.ts';
import type { Status } from '../../console/ui/controls/status-badge.tsx';

export const clusterStatus = ({ up, survives, deciding }: ClusterHealth): Status => {
  if (!up) return 'error';
  return survives === 0 || deciding ? 'warning' : 'ok';
};

export type Note = { id: string; status: Status; text: string };

/** How many sentences fit next to each other. */
const FEW = 3;
/** How many clusters with problems are named in a summary; the others are counted. */
const NAMED = 2;

const noteOf = (cluster: ClusterHealth): Note => ({
  id: cluster.id,
  status: clusterStatus(cluster),
  text: cluster.sentence,
});

export const clusterNotes = (clusters: readonly ClusterHealth[]): Note[] => {
  const notes = clusters.map(noteOf);
  if (notes.length <= FEW) return notes;
  const up = clusters.filter((cluster) => cluster.up).length;
  const summary: Note = {
    id: 'all',
    status: up === clusters.length ? 'ok' : 'error',
    text: `${formatCount(up)} of ${formatQuantity(clusters.length, 'cluster')} ${up === 1 ? 'has' : 'have'} quorum`,
  };
  const wrong = [
    ...notes.filter(({ status }) => status === 'error'),
    ...notes.filter(({ status }) => status === 'warning'),
  ];
  const more = wrong.length - NAMED;
  const rest: Note[] =
    more > 0
      ? [
          {
            id: 'more',
            status: 'warning',
            text: `${formatCount(more)} more ${more === 1 ? 'needs' : 'need'} attention`,
          },
        ]
      : [];
  return [summary, ...wrong.slice(0, NAMED), ...rest];
};
