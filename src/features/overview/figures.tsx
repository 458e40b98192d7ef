/** Four figures, each always in the same place, so that a presenter can point at them. */
import type { ReactNode } from 'react';
import { useServiceTroubles } from '../../client/impact.ts';
import { shownIncident } from '../../domain/outages/incidents.ts';
import { downIn, stoppedAfterFailureIn } from '../../explain/outages/down.ts';
import { recordsWhere } from '../../store/records-where.ts';
import { useIncident } from '../../widgets/headline-band.tsx';
import { weakestOf } from '../../explain/headline/headline.ts';
import { briefPausesIn } from '../../store/disk-waits.ts';
import { useClockText } from '../../store/clock.ts';
import { clusterHealthIn } from '../../store/cluster-health.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { availableIn, missingIn, neverStartedIn } from '../../store/never-started.ts';
import { useClusterHealth, useDerived } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import { formatCount, formatQuantity } from '../../format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { Part } from '../../ui/loading/part.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { CostValue } from './cost-value.tsx';
import { weakestEsxOf } from './spare-nodes.ts';
import { ToleranceValue } from './tolerance-value.tsx';
import { SECOND } from '../../domain/units.ts';

/** So many fit into the one line below a figure, in a window of 1280 px. */
const CAPTION_LETTERS = 28;

/** The label of the figure about the weakest cluster; empty without a cluster. */
export const toleranceLabel = stableValue((state) => {
  const clusters = clusterHealthIn(state);
  const weakest = weakestOf(clusters);
  const esx = weakestEsxOf(state, weakest);
  if (esx) return `${esx.name} can lose`;
  if (!weakest) return '';
  const hasOthers = clusters.length > 1 || [...state.tables.hosts.values()].some(({ esx }) => esx);
  return `${hasOthers ? weakest.name : 'Cluster'} ${!weakest.up ? 'is' : weakest.forced ? 'quorum is' : 'can lose'}`;
});

const weakestEsx = stableValue((state) => weakestEsxOf(state, weakestOf(clusterHealthIn(state))));

export function Figures({ goTo }: Pick<ViewProps, 'goTo'>) {
  return (
    <dl className="overview-figures">
      <Available />
      <Waiting goTo={goTo} />
      <Cost goTo={goTo} />
      <Tolerance />
    </dl>
  );
}

type FigureProps = {
  name: string;
  value: string;
  unit?: string;
  tone?: 'error' | 'warning' | 'busy' | 'zero' | false;
  /** What the caption has no room for. */
  tip?: string;
  children?: ReactNode;
};

function Figure({ name, value, unit, tone, tip, children }: FigureProps) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        <b className={tone ? `overview-${tone}` : undefined}>{value}</b> {unit}{' '}
        <small title={tip}>{children}</small>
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
const waitingCount = stableValue(briefPausesIn);
const downCount = stableValue((state) => downIn(state).length);
const leftCount = stableValue(stoppedAfterFailureIn);

function Available() {
  const { vms, serving, frozen } = useDerived(vmCount);
  const failed = useDerived(downCount);
  const left = useDerived(leftCount);
  const coming = useDerived(comingCount);
  const off = useDerived(offCount);
  const waiting = useDerived(waitingCount);
  const { troubled = [] } = useServiceTroubles() ?? {};
  const services = troubled.filter(({ state }) => state === 'Unavailable').length;
  const planned = useDerived(missingCount) - failed - left - coming;
  const missing = [
    failed > 0 && `${formatCount(failed)} down`,
    left > 0 && `${formatCount(left)} stopped after a failure`,
    frozen > 0 && `${formatCount(frozen)} frozen`,

    planned > 0 && `${formatCount(planned)} ${failed + frozen > 0 ? 'planned' : 'in planned downtime'}`,
    coming > 0 && `${formatCount(coming)} being created`,
    off > 0 && `${formatCount(off)} ${off === vms && serving === 0 ? '' : 'more '}not started`,
    waiting > 0 && `I/O paused on ${failed > 0 ? formatCount(waiting) : formatQuantity(waiting, 'machine')}`,
  ].filter(Boolean);
  const all = missing.join(', ');
  return (
    <Figure
      name="Machines available"
      value={formatCount(serving)}
      unit={`of ${formatCount(vms)}`}
      tone={failed + frozen > 0 && 'error'}
      tip={all}
    >
      {missing
        .filter((_, i) => i === 0 || missing.slice(0, i + 1).join(', ').length <= CAPTION_LETTERS)
        .join(', ') ||
        (services > 0 && `but ${formatQuantity(services, 'service is', 'services are')} down`)}
    </Figure>
  );
}

/** Those that are down on purpose may have been so for longer than any machine of the last incident. */
const hasStopped = stableValue(
  (state) =>
    missingIn(state) > 0 &&
    state.diagnosis.machines.some(
      ({ blocker }) => blocker.kind === 'stopped' && blocker.state !== 'being created',
    ),
);

const plannedLast = recordsWhere(
  'vms',
  ({ outage, pastOutages }) => (outage ?? pastOutages.at(0))?.planned === true,
);

/** Planned downtime outside the incident has been longer, so the figures are not those of all downtime. */
const isOutlasted = stableValue((state) => {
  const incident = shownIncident(state.incidents);
  if (!incident) return false;
  return plannedLast(state).some(({ outage, pastOutages: [last] }) =>
    incident.to === null
      ? outage !== null && outage.from < incident.from
      : !outage && last.to! > incident.from && last.to! - last.from > incident.wait.ms,
  );
});

const downBefore = recordsWhere('vms', ({ pastOutages }) => pastOutages.length > 0);

/** An earlier incident had a longer outage. */
const isSurpassed = stableValue((state) => {
  const incident = shownIncident(state.incidents);
  return (
    incident !== null &&
    incident.to !== null &&
    downBefore(state).some(({ pastOutages }) =>
      pastOutages.some(
        ({ from, to }) =>
          from < incident.from && Math.round((to! - from) / SECOND) > Math.round(incident.wait.ms / SECOND),
      ),
    )
  );
});

function Waiting({ goTo }: Pick<ViewProps, 'goTo'>) {
  const incident = useIncident();
  const vm = useDatacenter(({ tables }) => incident && tables.vms.get(incident.longest.vm));
  const isMigration = useDatacenter(
    ({ tables }) =>
      incident?.planned &&
      incident.unavailable.every((id) => {
        const migration = tables.vms.get(id)?.migration;
        return migration && tables.migrations.get(migration)?.live === null;
      }),
  );
  const clock = useClockText();
  const isPart = useDerived(isOutlasted);
  const usualName = useDerived(isSurpassed) ? 'Latest downtime' : 'Longest downtime';
  const isEarlier = useDerived(hasStopped) || isPart;
  if (incident === null) return <Figure name="Machine downtime" value="0 s" tone="zero" />;
  const { text, wait, to, planned, longest } = incident;
  if (to === null)
    return (
      <Figure
        name={isPart ? (planned ? 'Latest downtime' : 'Unplanned downtime') : 'Machine downtime'}
        value={text}
        tone={planned ? 'busy' : 'error'}
      >
        {isMigration ? 'for a quick migration' : planned ? 'so far, planned' : `since ${clock(wait.since!)}`}
      </Figure>
    );
  return (
    <Figure
      name={isPart && !planned ? 'Unplanned downtime' : isEarlier ? 'Earlier downtime' : usualName}
      value={text}
      tip={`Until ${clock(to)}`}
    >
      {incident.isSum ? `${planned ? 'planned stops' : 'outages'} added up. ` : planned && 'planned. '}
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
      <dt>Downtime cost</dt>
      <dd>
        <Part name="The cost" look="line">
          <CostValue onOpen={() => goTo('cost')} />
        </Part>
      </dd>
    </div>
  );
}

function Tolerance() {
  const cluster = weakestOf(useClusterHealth());
  const label = useDerived(toleranceLabel);
  const esx = useDerived(weakestEsx);
  if (esx)
    return (
      <Figure name={label} value={String(esx.count)} unit={esx.unit} tone={esx.count === 0 && 'warning'}>
        {esx.count > 0 && 'counting hosts only'}
      </Figure>
    );
  if (!cluster)
    return (
      <Figure name="Clusters" value="0">
        Nothing can fail over
      </Figure>
    );
  return (
    <div>
      <dt>{label}</dt>
      <dd>
        <Part name="The figure" look="line">
          <ToleranceValue key={cluster.id} cluster={cluster} />
        </Part>
      </dd>
    </div>
  );
}
