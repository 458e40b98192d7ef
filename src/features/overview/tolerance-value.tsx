/** How many nodes a cluster can lose, which the engine finds by playing their loss; or that it is down or forced. */
import { useAnswer } from '../../client/use-current.ts';
import type { Tolerance } from '../../domain/clusters/tolerance.ts';
import { namesOf } from '../../domain/diagnosis/wording.ts';
import { isServing } from '../../domain/machines/vm-status.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { downIn } from '../../explain/outages/down.ts';
import { formatQuantity } from '../../format/format.ts';
import type { ClusterHealth } from '../../store/cluster-health.ts';
import { clusterWord } from '../../store/cluster-word.ts';
import type { DatacenterState, Tables } from '../../store/datacenter-store.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { isGuessing } from '../../store/withheld-forecast.ts';
import { Explained } from '../../ui/text/explained.tsx';
import { PendingFigure } from './calculating.tsx';

/** So many fit into the caption, after "quorum needs". */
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
  if (limit === null) return 'or more';
  if (nodes !== 0 && limit.keepsQuorum) return `losing ${limit.hosts.length} leaves machines down`;
  if (nodes !== 0) return cluster.members < cluster.nodes && <>limited by {quorum}</>;
  if (limit.hosts.length === 0) return <>it is about to lose {quorum}</>;
  // While the sides compete, a node may be needed only for its vote.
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

const isIn = ({ id }: ClusterHealth, { lastHost }: Vm, { tables }: DatacenterState): boolean =>
  tables.hosts.get(lastHost)?.cluster === id;

const hasSilentMember = ({ id }: ClusterHealth, { clusters, components, nodes }: Tables): boolean => {
  const component = clusters.get(id)?.component;
  const members = (component && components.get(component)?.members) ?? [];
  return members.some((node) => nodes.get(node)?.phase.kind !== 'active');
};

function SpareNodes({ cluster }: Props) {
  const isVeiled = useDatacenter(({ veiled }) => veiled);
  const { data, isOutdated } = useAnswer('tolerance', {
    params: { cluster: cluster.id },
    enabled: !isVeiled,
  });
  // The cluster counts a dead node until it has missed its heartbeats.
  const hasSilent = useDatacenter(({ tables }) => hasSilentMember(cluster, tables));
  const hasUpdate = useDatacenter(({ tables }) => Boolean(tables.clusters.get(cluster.id)?.updateRun));
  const isDown = useDatacenter((all) => downIn(all).some((vm) => isIn(cluster, vm, all)));
  const hasServing = useDatacenter(
    (all) => !isDown || [...all.tables.vms.values()].some((vm) => isIn(cluster, vm, all) && isServing(vm)),
  );
  // A drill hides what a play would show, and a large cluster is not played. Their votes can still be counted.
  const played = isVeiled ? null : data?.nodes;
  if (played === undefined) return <PendingFigure />;
  // A play includes the restarts that the update has yet to make, so its result does not fit the votes of the moment.
  const isUpdating = played !== null && hasUpdate;
  const isAllDown = isDown && played !== null && !hasServing;
  // Which nodes the machines that are down need depends on where they start. A 0 for quorum holds in any case.
  const isOpen = isDown && played === 0 && data?.limit?.keepsQuorum && !data.needed;
  const doubt =
    (isUpdating && 'during updates') ||
    (played && cluster.isSplit && 'during a split') ||
    ((isOpen || (played !== 0 && (data?.isMoot || isAllDown))) &&
      (isDown ? 'during an outage' : 'at the moment'));
  const isUncounted = played === null && hasSilent;
  if (isUncounted || (!isVeiled && doubt))
    return (
      <>
        <b>–</b> <small>not known {isUncounted ? 'at the moment' : doubt}</small>
      </>
    );
  const count = played !== null && data?.awaits ? 0 : (played ?? cluster.survives);
  const hasLost = hasSilent || cluster.members < cluster.nodes;
  const unit = played === null && cluster.model !== 'DO' ? 'vote' : 'node';
  return (
    <>
      <b aria-busy={isOutdated} className={count === 0 ? 'overview-warning' : undefined}>
        {count}
      </b>{' '}
      {`${hasLost ? 'more ' : ''}${unit}${count === 1 ? '' : 's'}`}{' '}
      <small>{played === null ? 'counting votes only' : <Note cluster={cluster} {...data!} />}</small>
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
