import { isolationMs } from '../../../../simulation/domain/clusters/resiliency.ts';
import type { ReactNode } from 'react';
import { crossSiteOf } from '../../../../simulation/domain/clusters/cluster-networks.ts';
import { OS_NAMES } from '../../../../simulation/domain/versions/cluster-os.ts';
import { MODEL_NAMES } from '../../../../simulation/domain/clusters/quorum.ts';
import type { ClusterHealth } from '../../../store/selectors/clusters/cluster-health.ts';
import { clusterWord, WHY_HEALTHY_NODES_STOP } from '../../../store/selectors/clusters/cluster-word.ts';
import { availableText } from '../../../store/selectors/vms/vm-rows.ts';
import { useCountedClusters } from '../../../store/selectors/clusters/counted-clusters.ts';
import { useAll, useEntity, useNameOf } from '../../../store/hooks.tsx';
import { Explained } from '../../../ui/text/explained.tsx';
import { ClusterRoleSettings } from './cluster-role-settings.tsx';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { PropertyList, type Property } from '../../../ui/controls/property-list.tsx';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { ClusterReserve } from './cluster-reserve.tsx';
import { beatText, crossesSubnets } from './heartbeat-text.ts';
import { RESERVE_MEANING } from './reserve-text.ts';
import { ClusterPower } from '../host/power.tsx';
import { clusterVoteProperties } from './vote-properties.ts';
import { Votes } from './votes.tsx';
import { Witness } from './witness.tsx';
import { witnessWord } from './witness-word.ts';
import { FUNCTIONAL_LEVELS } from '../../../../simulation/domain/versions/rolling-upgrade.ts';

type ClusterOverviewProps = Pick<ViewProps, 'goTo'> & { health: ClusterHealth };

const statusOf = ({ up, survives, deciding }: ClusterHealth): Status => {
  if (!up) return 'error';
  if (deciding) return 'busy';
  return survives === 0 ? 'warning' : 'ok';
};

export function ClusterOverview({ health, goTo }: ClusterOverviewProps) {
  const settings = clusterVoteProperties(useEntity('clusters', health.id), useNameOf());
  return (
    <div className="hosts-stack">
      <p className="hosts-lead">
        <Explained word={clusterWord(health)}>
          <StatusBadge status={statusOf(health)} text={health.sentence} />
        </Explained>
      </p>
      {!health.up && <p>{WHY_HEALTHY_NODES_STOP}</p>}
      <div className="hosts-halves">
        <div className="hosts-stack">
          <PropertyList
            title="Quorum"
            word="quorum"
            properties={[...quorumOf(health, <Witness health={health} goTo={goTo} />), ...settings]}
          />
          <ClusterReserve id={health.id} />
          <ClusterPower id={health.id} />
          <ClusterRoleSettings id={health.id} />
        </div>
        <div className="hosts-stack">
          <Votes health={health} />
          <Configuration health={health} />
        </div>
      </div>
      <p className="ui-muted hosts-meaning">
        <strong>Reserve:</strong> {RESERVE_MEANING}
      </p>
    </div>
  );
}

const quorumOf = (health: ClusterHealth, witness: ReactNode): Property[] => [
  { name: 'Model', word: 'quorumModel', value: MODEL_NAMES[health.model] },
  { name: 'Votes', word: 'vote', value: `${health.votes} of ${health.total}` },
  {
    name: 'Needed',
    value:
      health.model === 'DO'
        ? `${health.need}, the vote of the witness disk`
        : `${health.need}, more than half of all ${health.dynamic ? 'current' : 'configured'} votes`,
  },
  { name: 'Fault tolerance', value: survivalText(health) },
  ...(health.forced
    ? [
        {
          name: 'Forced',
          word: 'forceQuorum' as const,
          value: `Quorum is not evaluated until ${health.need} votes are present`,
        },
      ]
    : []),
  {
    name: 'Witness',
    word: witnessWord(health.model),
    value: witness,
  },
];

const survivalText = ({ up, forced, survives, model, dynamic }: ClusterHealth): string => {
  const what = model === 'DO' ? 'node' : 'vote';
  if (!up) return 'None: the cluster is down';
  if (forced) return 'Votes do not count while quorum is forced';
  if (survives === 0) return `None: the cluster goes down if it loses one more ${what}`;
  if (dynamic) return `Can lose ${formatQuantity(survives, what)} at a time`;
  return `Can lose ${formatQuantity(survives, `more ${what}`)}`;
};

function Configuration({ health }: { health: ClusterHealth }) {
  const cluster = useEntity('clusters', health.id);
  const core = useEntity('groups', cluster?.coreGroup);
  const nameOf = useNameOf();
  const networks = useAll('networks').filter(({ id }) => cluster?.networks.includes(id));
  const hosts = useAll('hosts').filter((host) => host.cluster === health.id);
  const counts = useCountedClusters().find(({ id }) => id === health.id);
  if (!cluster || !counts) return null;
  const crossSite = new Set(hosts.map(({ site }) => site)).size > 1 ? crossSiteOf(cluster) : null;
  return (
    <PropertyList
      title="Cluster"
      properties={[
        { name: 'Nodes', word: 'node', value: `${health.members} of ${health.nodes} active` },
        { name: 'Virtual machines', value: availableText(counts) },
        { name: 'Core group', word: 'group', value: core?.owner ? `On ${nameOf(core.owner)}` : 'No owner' },
        { name: 'Heartbeat', word: 'heartbeat', value: beatText(cluster.heartbeat) },
        ...(crossesSubnets(networks, hosts)
          ? [{ name: 'Heartbeat between subnets', value: beatText(cluster.crossSubnet) }]
          : []),
        ...(crossSite ? [{ name: 'Heartbeat between sites', value: beatText(crossSite) }] : []),
        ...(isolationMs(cluster) > 0
          ? [
              {
                name: 'Resiliency period',
                word: 'resiliencyPeriod' as const,
                value: `${isolationMs(cluster) / 1_000} s before a failover`,
              },
            ]
          : []),
        cluster.mixedSince === undefined
          ? { name: 'Operating system', value: OS_NAMES[cluster.os] }
          : {
              name: 'Mixed mode',
              value: `Functional level ${FUNCTIONAL_LEVELS[cluster.os]} (${OS_NAMES[cluster.os]})`,
            },
      ]}
    />
  );
}
