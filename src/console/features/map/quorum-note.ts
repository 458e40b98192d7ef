/** Says what there is to know about the quorum of a cluster: a decision in progress, or the votes once one is missing. */
import { elapsedText } from '../../view-models/outages/recovery.ts';
import type { ClusterId } from '../../../simulation/domain/ids.ts';
import { witnessName } from '../../../simulation/domain/clusters/quorum.ts';
import type { Cluster, Component } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { formatDuration, formatQuantity } from '../../../lib/format/format.ts';
import type { ClusterHealth } from '../../store/selectors/clusters/cluster-health.ts';
import type { PartState } from '../../view-models/picture/part-state.ts';

type Span = { since: number; until: number };

const componentOf = (cluster: Cluster, { components }: Pick<Tables, 'components'>): Component | undefined =>
  cluster.component === null ? undefined : components.get(cluster.component);

const elapsed = ({ since, until }: Span, now: number): string =>
  `${elapsedText(now - since)} of ${formatDuration(until - since)}`;

const textOf = (cluster: Cluster, component: Component | undefined, now: number): string => {
  if (component === undefined)
    return cluster.formWait ? `Waiting for the witness vote, ${elapsed(cluster.formWait, now)}` : '';
  const { phase } = component;
  return phase.kind === 'arbitrating'
    ? `Arbitrating for the ${witnessName(cluster.quorumModel)}, ${elapsed(phase, now)}`
    : '';
};

/** Returns an empty text while no decision is in progress. */
export const decisionText = (id: ClusterId, tables: Tables, now: number): string => {
  const cluster = tables.clusters.get(id);
  return cluster ? textOf(cluster, componentOf(cluster, tables), now) : '';
};

/** `texts` are alternatives, the longest first. */
export type QuorumNote = { state: PartState; texts: string[] };

/** Returns null while all nodes and votes are present. */
export const quorumNoteOf = (health: ClusterHealth, decision: string): QuorumNote | null => {
  const { up, stop, forced, isSplit, votes, total, need, members, nodes } = health;
  if (decision !== '') return { state: 'moving', texts: [decision, decision.split(/[:,]/)[0]] };
  // Until the cluster notices a split, it still counts every vote, which would contradict the counts of the sides.
  if (isSplit) return { state: 'atRisk', texts: ['Split, not noticed yet', 'Split'] };
  const count = `${votes} of ${formatQuantity(total, 'vote')}`;
  const counts = [`${count}, ${need} needed`, count];
  if (up && !forced) return votes === total && members === nodes ? null : { state: 'fine', texts: counts };
  const why = stop ?? 'Forced quorum';
  return { state: up ? 'atRisk' : 'failed', texts: [...counts.map((text) => `${why}: ${text}`), why] };
};
