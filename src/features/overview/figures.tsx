/** Four figures, each always in the same place, so that a presenter can point at them. */
import type { ReactNode } from 'react';
import { downIn } from '../../explain/down.ts';
import { useIncident } from '../../explain/headline-band.tsx';
import { weakestOf } from '../../explain/headline.ts';
import { useClockText } from '../../store/clock.ts';
import type { ClusterHealth } from '../../store/cluster-health.ts';
import { clusterWord } from '../../store/cluster-word.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { availableIn, missingIn, neverStartedIn } from '../../store/never-started.ts';
import { useClusterHealth, useDerived } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import { useVoters } from '../../store/voters.ts';
import { Explained } from '../../ui/explained.tsx';
import { formatCount } from '../../format/format.ts';
import { later } from '../../ui/later.tsx';
import { LinkButton } from '../../ui/link-button.tsx';
import { Part } from '../../ui/part.tsx';
import type { ViewProps } from '../../ui/view-props.ts';

const CostValue = later(async () => (await import('./cost-value.tsx')).CostValue);
const NoneDown = later(async () => (await import('./service-list.tsx')).NoneDown);

export function Figures({ goTo }: Pick<ViewProps, 'goTo'>) {
  const weakest = weakestOf(useClusterHealth());
  return (
    <dl className="overview-figures">
      <Available />
      <Waiting goTo={goTo} />
      <Cost goTo={goTo} />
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

const vmCount = stableValue(availableIn);
const comingCount = stableValue(
  ({ diagnosis }) =>
    diagnosis.machines.find(({ blocker }) => blocker.kind === 'stopped' && blocker.state === 'being created')
      ?.vms.length ?? 0,
);
const offCount = stableValue((state) => neverStartedIn(state).length);
const missingCount = stableValue(missingIn);
const downCount = stableValue((state) => downIn(state).length);

function Available() {
  const { vms, serving, frozen } = useDerived(vmCount);
  const failed = useDerived(downCount);
  const coming = useDerived(comingCount);
  const off = useDerived(offCount);
  const planned = useDerived(missingCount) - failed - coming;
  const missing = [
    failed > 0 && `${formatCount(failed)} down`,
    frozen > 0 && `${formatCount(frozen)} frozen`,
    planned > 0 && `${formatCount(planned)} in planned downtime`,
    coming > 0 && `${formatCount(coming)} being created`,
    off > 0 && `${formatCount(off)} ${off === vms && serving === 0 ? '' : 'more '}not started`,
  ];
  return (
    <Figure
      name="Virtual machines available"
      value={formatCount(serving)}
      unit={`of ${formatCount(vms)}`}
      tone={failed + frozen > 0 && 'error'}
    >
      {missing.filter(Boolean).join(', ') || (
        <Part name="The list of services" look="line" loading="none down">
          <NoneDown />
        </Part>
      )}
    </Figure>
  );
}

function Waiting({ goTo }: Pick<ViewProps, 'goTo'>) {
  const incident = useIncident();
  const vm = useDatacenter(({ tables }) => incident && tables.vms.get(incident.longest.vm));
  const isMigration = useDatacenter(({ tables }) => {
    const migration = incident?.planned && tables.vms.get(incident.unavailable[0])?.migration;
    return Boolean(migration && tables.migrations.get(migration)?.live === null);
  });
  const clock = useClockText();
  if (useDerived(vmCount).frozen > 0 && incident?.to !== null)
    return (
      <Figure name="Users are waiting" value="Frozen" tone="error">
        an outage unless disks return
      </Figure>
    );
  if (incident === null)
    return (
      <Figure name="Users have been waiting" value="0 s">
        starts with the next outage
      </Figure>
    );
  const { text, wait, to, planned, longest } = incident;
  if (to === null)
    return (
      <Figure name="Users have been waiting" value={text} tone={planned ? 'busy' : 'error'}>
        {isMigration
          ? 'for a quick migration'
          : planned
            ? 'in planned downtime'
            : `since ${clock(wait.since!)}`}
      </Figure>
    );
  return (
    <Figure name="Users waited" value={text}>
      {planned ? 'in planned downtime.' : 'for virtual machines.'}{' '}
      {vm && (
        <LinkButton
          label={`Why was ${vm.name} down?`}
          onClick={() => goTo('virtual-machines', vm.id, `why-${longest.from}`)}
        >
          Why?
        </LinkButton>
      )}
    </Figure>
  );
}

function Cost({ goTo }: Pick<ViewProps, 'goTo'>) {
  return (
    <div>
      <dt className="overview-line">Cost of downtime</dt>
      <dd>
        <Part name="The cost" look="line" loading={<b>–</b>}>
          <CostValue onOpen={() => goTo('cost')} />
        </Part>
      </dd>
    </div>
  );
}

function Tolerance({ cluster }: { cluster: ClusterHealth }) {
  const { id, name, up, stop, forced, survives, members, nodes, votes, total, need } = cluster;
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
        {!up && votes >= need ? (
          `${stop}; ${votes} of ${total} votes`
        ) : (
          <>
            {votes} of {total} votes; {quorum} needs {need}
          </>
        )}
      </Figure>
    );
  const count = Math.max(0, Math.min(survives, members - 1) - silent);
  const unit = `${members - silent < nodes ? 'more ' : ''}${count === 1 ? 'node' : 'nodes'}`;
  return (
    <Figure name={`${name} can lose`} value={String(count)} unit={unit} tone={count === 0 && 'warning'}>
      {cluster.dynamic && count > 0 && members > 2 && 'at a time '}and keep {quorum}
    </Figure>
  );
}
