/** The first thing a person sees: how everything stands, what is wrong, what happens now, and the way to a first failover. */
import type { ReactNode } from 'react';
import { hasPlan, isStuck } from '../../explain/down.ts';
import { WhereTimeGoes } from '../../explain/where-time-goes.tsx';
import type { HostId } from '../../domain/ids.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/rows.ts';
import { useIsColumn } from '../../ui/column.ts';
import { later } from '../../ui/later.tsx';
import { Part } from '../../ui/part.tsx';
import { useMedia } from '../../ui/use-media.ts';
import { ViewLayout } from '../../ui/view-layout.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { ClusterList } from './cluster-list.tsx';
import { Figures } from './figures.tsx';
import { JobList } from './job-list.tsx';
import { OverviewBand } from './overview-band.tsx';
import { ProblemList } from './problem-list.tsx';
import { RecentEvents } from './recent-events.tsx';
import { Section } from './section.tsx';
import './overview.css';

const RecoveryPlan = later(async () => (await import('./recovery-plan.tsx')).RecoveryPlan);
const ServiceList = later(async () => (await import('./service-list.tsx')).ServiceList);

type OverviewProps = ViewProps & {
  map: ReactNode;
  charts: ReactNode;
  /** Opens the dialog; without a host it asks which. */
  onKill: (host: HostId | null) => void;
  /** Opens the faults that hit a thing, or all of them. */
  onInject: (on: string | null) => void;
  onFaults: () => void;
  onImport: () => void;
  /** Resumes a node, and offers to bring its virtual machines back. */
  onResume: (host: HostId) => void;
};

export function OverviewView(props: OverviewProps) {
  const { goTo, map, charts, onKill, onInject, onFaults, onImport, onResume } = props;
  const isLarge = useMedia('(min-width: 1600px)');
  const isColumn = useIsColumn();
  const figures = <Figures goTo={goTo} />;
  const readOnly = useReadOnly();
  const showsPlan = useDatacenter((state) => state.planned.length > 0 || hasPlan(state));
  // In one column, a plan that no virtual machine waits for would push the failover out of sight.
  const isPlanFirst = useDatacenter(({ diagnosis }) => isStuck(diagnosis)) && isColumn;
  const plan = showsPlan && (
    <Part name="The recovery plan">
      <RecoveryPlan />
    </Part>
  );
  const lastHour = <Section title="Last hour">{charts}</Section>;
  return (
    <ViewLayout
      title="Overview"
      band={<OverviewBand onKill={onKill} onImport={onImport} figures={isColumn && figures} />}
      sections={[
        {
          title: 'Datacenter',
          actions: [
            {
              id: 'kill',
              label: 'Kill a node…',
              icon: 'bolt',
              danger: true,
              disabled: readOnly,
              run: () => onKill(null),
            },
            {
              id: 'inject',
              label: 'Inject a fault…',
              icon: 'bolt',
              disabled: readOnly,
              run: () => onInject(null),
            },
            { id: 'faults', label: 'Active faults…', icon: 'heart', run: onFaults },
            { id: 'outages', label: 'All outages', icon: 'clock', run: () => goTo('outages') },
          ],
        },
      ]}
      main={
        <div className="overview">
          <div className={isLarge ? 'overview-grid overview-large' : 'overview-grid'}>
            {!isColumn && figures}
            <div className="overview-column">
              {isPlanFirst && plan}
              <Section title="Map" link={{ label: 'Open the Map', run: () => goTo('map') }}>
                <div className="overview-map">{map}</div>
              </Section>
              {isLarge ? <WhereTimeGoes /> : <RecentEvents goTo={goTo} most={6} />}
              {isLarge && lastHour}
            </div>
            <div className="overview-column">
              {!isPlanFirst && plan}
              <ProblemList goTo={goTo} onFaults={onFaults} onResume={onResume} readOnly={readOnly} />
              <Part name="The list of services" look="line" loading={null}>
                <ServiceList goTo={goTo} />
              </Part>
              <ClusterList goTo={goTo} />
              {isLarge && <RecentEvents goTo={goTo} />}
              <JobList goTo={goTo} />
            </div>
            {!isLarge && (
              <div className="overview-column overview-wide">
                {lastHour}
                <WhereTimeGoes />
              </div>
            )}
          </div>
        </div>
      }
    />
  );
}
