/** How each cluster stands, and who votes. Of many clusters, those that are missing something come first. */
import { useState } from 'react';
import { clusterWord, WHY_HEALTHY_NODES_STOP } from '../../store/cluster-word.ts';
import { useCountedClusters, type CountedCluster } from '../../store/counted-clusters.ts';
import { availableText } from '../../store/vm-rows.ts';
import { useVoters, type Voter } from '../../store/voters.ts';
import { Explained } from '../../ui/explained.tsx';
import { LinkButton } from '../../ui/link-button.tsx';
import { placeOf } from '../../ui/place-of.ts';
import { StatusBadge, type Status } from '../../ui/status-badge.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { Section } from './section.tsx';

const MOST = 3;

const missing = ({ total, votes, nodes, members, vms, serving }: CountedCluster): number =>
  Math.max(total - votes, nodes - members) + vms - serving;

export function ClusterList({ goTo }: Pick<ViewProps, 'goTo'>) {
  const clusters = useCountedClusters();
  const [showsAll, showAll] = useState(false);
  if (clusters.length === 0) return null;
  const hasMore = clusters.length > MOST;
  const shown =
    hasMore && !showsAll ? clusters.toSorted((a, b) => missing(b) - missing(a)).slice(0, MOST) : clusters;
  const label = showsAll ? 'Show fewer clusters' : `Show all ${clusters.length} clusters`;
  return (
    <Section title="Quorum" link={hasMore && { label, run: () => showAll(!showsAll) }}>
      {shown.map((health) => (
        <Cluster key={health.id} health={health} goTo={goTo} />
      ))}
    </Section>
  );
}

const statusOf = ({ state, isPresent }: Voter): Status => {
  if (state === 'No heartbeat') return 'warning';
  if (isPresent) return 'info';
  return state === 'Joining' || state === 'Coming online' ? 'busy' : 'error';
};

function Cluster({ health, goTo }: { health: CountedCluster } & Pick<ViewProps, 'goTo'>) {
  const { id, name, up, stop, members, nodes, votes, total, need } = health;
  const voters = useVoters(id);
  // Of a stopped cluster, all are listed, so that the rows add up to the count.
  const troubled = voters.filter((voter) => !up || !voter.isPresent || voter.state === 'No heartbeat');
  const witness = health.witness === 'votes' ? ` and the ${voters.at(-1)?.name.toLowerCase()}` : '';
  return (
    <div className="overview-cluster" role="group" aria-label={`Quorum of ${name}`}>
      <p className="overview-row">
        <span className="overview-text">
          <LinkButton onClick={() => goTo(...placeOf(id))}>{name}</LinkButton>
        </span>
        <Explained word={clusterWord(health)}>{`${votes} of ${total} votes, ${need} needed`}</Explained>
      </p>
      <p className="ui-muted">
        {up
          ? `${members} of ${nodes} nodes${witness}; ${availableText(health, ' VMs')}`
          : votes < need
            ? WHY_HEALTHY_NODES_STOP
            : `${stop}. The votes are enough.`}
      </p>
      <ul>
        {troubled.map((voter) => (
          <li key={voter.id} className="overview-row">
            <StatusBadge status={statusOf(voter)} text={voter.name} />
            <span className="ui-quiet">
              {voter.state}, {voter.votes ? '1 vote' : 'no vote'}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}
