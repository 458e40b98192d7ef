/** Four figures, each always in the same place, so that a presenter can point at them. */
import type { ReactNode } from 'react';
import { useOutageTime } from '../../explain/headline-band.tsx';
import { weakestOf } from '../../explain/headline.ts';
import { currentOutage } from '../../explain/outage.ts';
import { elapsedText } from '../../explain/recovery.ts';
import { useClockText } from '../../store/clock.ts';
import type { ClusterHealth } from '../../store/cluster-health.ts';
import { clusterWord } from '../../store/cluster-word.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { useClusterHealth, useDerived, useHostRows } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import { allVmsIn } from '../../store/vm-rows.ts';
import { useVoters } from '../../store/voters.ts';
import { Explained } from '../../ui/explained.tsx';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { LinkButton } from '../../ui/link-button.tsx';
import type { ViewProps } from '../../ui/view-props.ts';

export function Figures({ goTo }: Pick<ViewProps, 'goTo'>) {
  const weakest = weakestOf(useClusterHealth());
  return (
    <dl className="overview-figures">
      <Available />
      <Waiting goTo={goTo} />
      <Hosts />
      {weakest ? (
        <Tolerance cluster={weakest} />
      ) : (
        <Figure name="Clusters" value="0">
          Nothing can fail over
        </Figure>
      )}
    </dl>
  );
}

type FigureProps = {
  name: string;
  value: string;
  unit?: string;
  tone?: 'error' | 'warning' | 'busy' | false;
  children: ReactNode;
};

function Figure({ name, value, unit, tone, children }: FigureProps) {
  return (
    <div>
      <dt className="overview-line">{name}</dt>
      <dd>
        <b className={tone ? `overview-${tone}` : undefined}>{value}</b> {unit} <small>{children}</small>
      </dd>
    </div>
  );
}

const vmCount = stableValue(allVmsIn);

function Available() {
  const { vms, serving, failed } = useDerived(vmCount);
  const planned = vms - serving - failed;
  const missing = [
    failed > 0 && `${formatCount(failed)} down`,
    planned > 0 && `${formatCount(planned)} in planned downtime`,
  ];
  return (
    <Figure
      name="Virtual machines available"
      value={formatCount(serving)}
      unit={`of ${formatCount(vms)}`}
      tone={failed > 0 && 'error'}
    >
      {missing.filter(Boolean).join(', ') || 'none down'}
    </Figure>
  );
}

/** Users also wait during a quick migration: for how long in the oldest one that is running. */
const migrationTime = ({ tables, at }: DatacenterState): string | null => {
  for (const { vm, live, endedAt } of tables.migrations.values()) {
    const outage = endedAt === null && !live && tables.vms.get(vm)?.outage;
    if (outage) return elapsedText(at - outage.from);
  }
  return null;
};

function Waiting({ goTo }: Pick<ViewProps, 'goTo'>) {
  const time = useOutageTime();
  const vm = useDerived(currentOutage)?.hit[0];
  const nameOf = useNameOf();
  const clock = useClockText();
  const planned = useDatacenter(migrationTime);
  if (planned !== null && time?.isOver !== false)
    return (
      <Figure name="Users have been waiting" value={planned} tone="busy">
        for a quick migration
      </Figure>
    );
  if (!time || !vm)
    return (
      <Figure name="Users have been waiting" value="0 s">
        starts with the next failure
      </Figure>
    );
  if (!time.isOver)
    return (
      <Figure name="Users have been waiting" value={time.text} tone="error">
        since {clock(time.since)}
      </Figure>
    );
  return (
    <Figure name="Users waited" value={time.text}>
      <LinkButton onClick={() => goTo('virtual-machines', vm, 'why')}>Why was {nameOf(vm)} down?</LinkButton>
    </Figure>
  );
}

function Hosts() {
  const hosts = useHostRows();
  const clusters = useClusterHealth().length;
  const [on, off, starting] = ['on', 'off', 'booting'].map(
    (kind) => hosts.filter(({ power }) => power === kind).length,
  );
  const missing = [off > 0 && `${formatCount(off)} off`, starting > 0 && `${formatCount(starting)} starting`];
  return (
    <Figure name="Hosts running" value={formatCount(on)} unit={`of ${formatCount(hosts.length)}`}>
      {missing.filter(Boolean).join(', ') || formatQuantity(clusters, 'cluster')}
    </Figure>
  );
}

function Tolerance({ cluster }: { cluster: ClusterHealth }) {
  const { id, name, up, forced, survives, members, nodes, votes, total, need } = cluster;
  // The cluster counts a dead node until it has missed its heartbeats.
  const silent = useVoters(id).filter(({ state }) => state === 'No heartbeat').length;
  const quorum = <Explained word={clusterWord(cluster)}>quorum</Explained>;
  if (!up || forced)
    return (
      <Figure
        name={up ? `${name} quorum is` : `${name} is`}
        value={up ? 'Forced' : 'Down'}
        tone={up ? 'warning' : 'error'}
      >
        {votes} of {total} votes; {quorum} needs {need}
      </Figure>
    );
  const count = Math.max(0, Math.min(survives, members - 1) - silent);
  const unit = `${members - silent < nodes ? 'more ' : ''}${count === 1 ? 'node' : 'nodes'}`;
  return (
    <Figure name={`${name} can lose`} value={String(count)} unit={unit} tone={count === 0 && 'warning'}>
      and keep {quorum}
    </Figure>
  );
}
