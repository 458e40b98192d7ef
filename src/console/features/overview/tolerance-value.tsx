/**
 * Shows how many nodes a cluster can lose, which the engine finds by simulating their loss, or that it is down or
 * forced.
 */
import { useMemo } from 'react';
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { Tolerance } from '../../../simulation/domain/clusters/tolerance.ts';
import { namesOf } from '../../../simulation/domain/diagnosis/wording.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { ClusterHealth } from '../../store/selectors/clusters/cluster-health.ts';
import { clusterWord } from '../../store/selectors/clusters/cluster-word.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { isGuessing } from '../../store/window/withheld-forecast.ts';
import { Explained } from '../../ui/text/explained.tsx';
import { PendingFigure } from './calculating.tsx';
import { spareNodesOf, clusterConditionOf } from '../../view-models/headline/spare-nodes.ts';

/** The characters that fit in the caption after "quorum needs". */
const NAMES_LETTERS = 15;

type Props = { cluster: ClusterHealth };

type NoteProps = Props & Tolerance;

function Note({ cluster, nodes, limit, needed, neededByVms, awaits, paused, stopped }: NoteProps) {
  const nameOf = useNameOf();
  const hasWitnessComing = useDatacenter(
    ({ tables }) =>
      tables.resources.get(tables.clusters.get(cluster.id)?.witness ?? 'resource:0')?.state ===
      'OnlinePending',
  );
  const hosts = needed ?? neededByVms ?? limit?.hosts ?? [];

  const leaving = useDatacenter(
    ({ tables }) => [...tables.nodes.values()].find((it) => it.cluster === cluster.id && it.leaving)?.host,
  );
  const quorum = <Explained word={clusterWord(cluster)}>quorum</Explained>;
  if (awaits) return `while ${awaits.length > 1 ? 'hosts are' : `${nameOf(awaits[0])} is`} booting`;
  if (nodes !== 0 && cluster.votes === cluster.need && hasWitnessComing) return 'once the witness is online';
  if (stopped) return `while ${stopped} VMs stay stopped`;
  if (limit === null) return null;
  if (nodes !== 0 && limit.keepsQuorum) return `losing ${limit.hosts.length} leaves machines down`;
  if (nodes !== 0) return cluster.members < cluster.nodes && <>limited by {quorum}</>;
  if (limit.hosts.length === 0) return <>it is about to lose {quorum}</>;
  // While the partitions of a split compete, a node may be needed only for its vote.
  if (cluster.isSplit && limit.keepsQuorum && !needed) return null;
  if (leaving && needed) return `while ${nameOf(leaving)} is leaving`;
  if (paused) return `while ${nameOf(paused)} is paused`;
  const names = namesOf(hosts, { nameOf });
  const all = hosts.length === 2 ? 'both nodes' : 'every node';
  const several =
    hosts.length >= cluster.members
      ? all
      : names.length <= NAMES_LETTERS
        ? names
        : `${hosts.length} specific nodes`;
  return (
    <span title={names}>
      {limit.keepsQuorum && !needed ? 'VMs need' : <>{quorum} needs</>}{' '}
      {hosts.length === 1 ? nameOf(hosts[0]) : several}
    </span>
  );
}

function SpareNodes({ cluster }: Props) {
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const { data, isOutdated } = useAnswer('tolerance', {
    params: { cluster: cluster.id },
    enabled: !isRedacted,
  });
  const condition = useDerived(
    useMemo(() => stableValue((state) => clusterConditionOf(cluster, state)), [cluster]),
  );
  const played = isRedacted ? null : data;
  if (played === undefined) return <PendingFigure />;
  const spare = spareNodesOf(cluster, played, condition);
  if ('doubt' in spare)
    return (
      <>
        <b>–</b> <small>not known {spare.doubt}</small>
      </>
    );
  return (
    <>
      {spare.isMinimum && 'at least '}
      <b aria-busy={isOutdated} className={spare.count === 0 ? 'overview-warning' : undefined}>
        {spare.count}
      </b>{' '}
      {spare.unit}{' '}
      <small>{spare.isPlayed ? <Note cluster={cluster} {...data!} /> : 'counting quorum only'}</small>
    </>
  );
}

export function ToleranceValue({ cluster }: Props) {
  const { up, stop, forced, votes, total, need } = cluster;
  const isWithheld = useDatacenter(isGuessing);
  if (up && !forced)
    return isWithheld ? (
      <>
        <b>–</b> <small>shown after your guess</small>
      </>
    ) : (
      <SpareNodes cluster={cluster} />
    );
  return (
    <>
      <b className={up ? 'overview-warning' : 'overview-error'}>{up ? 'Forced' : 'Down'}</b>{' '}
      <small>
        {!up && votes >= need ? (
          stop
        ) : (
          <>
            {votes} of {formatQuantity(total, 'vote')};{' '}
            <Explained word={clusterWord(cluster)}>quorum</Explained> needs {need}
          </>
        )}
      </small>
    </>
  );
}
