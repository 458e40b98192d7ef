/** The outages of services, including those of guest clusters and those caused only by another service. */
import { useMemo } from 'react';
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { ServiceOutage } from '../../../simulation/domain/services/status.ts';
import { capitalizedCause, ServiceBadge } from '../../components/service-state.tsx';
import { formatCount, formatDuration, formatElapsed } from '../../../lib/format/format.ts';
import type { ClockText } from '../../store/clock.ts';
import { useDateTimeText } from '../../store/date-clock.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { PersistentGrid } from '../../ui/grid/persistent-grid.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { IncidentLine } from './incident-line.tsx';

const rowId = ({ name, from }: ServiceOutage): string => `${name}@${from}`;
const msOf = ({ unavailableMs, degradedMs }: ServiceOutage): number => unavailableMs || degradedMs;

const columnsOf = (clock: ClockText, open: (row: ServiceOutage) => void): GridColumn<ServiceOutage>[] => [
  {
    id: 'service',
    title: 'Service',
    width: 130,
    narrow: 130,
    names: true,
    value: ({ name }) => name,
    render: (row) => (
      <LinkButton inGrid onClick={() => open(row)}>
        {row.name}
      </LinkButton>
    ),
  },
  {
    id: 'from',
    title: 'Began',
    width: 144,
    grow: 0,
    value: ({ from }) => from,
    text: ({ from }) => clock(from),
  },
  {
    id: 'state',
    title: 'State',
    width: 116,
    narrow: 116,
    grow: 0,
    value: ({ state }) => state,
    render: ({ state, stateAfter, planned }) =>
      stateAfter === state ? <ServiceBadge state={state} planned={planned} /> : state,
  },
  {
    id: 'length',
    title: 'For',
    width: 90,
    narrow: 90,
    grow: 0,
    numeric: true,
    value: msOf,
    text: (row) =>
      (row.to === null && row.stateAfter === row.state ? formatElapsed : formatDuration)(msOf(row)),
  },
  {
    id: 'sessions',
    title: 'Sessions Lost',
    width: 112,
    grow: 0,
    numeric: true,
    value: ({ sessionsLost }) => sessionsLost,
  },
  {
    id: 'cause',
    title: 'Cause',
    width: 200,
    grow: 6,
    value: ({ cause }) => capitalizedCause(cause),
    render: ({ cause }) => (
      <span className="outages-cause" data-may-cut>
        {capitalizedCause(cause)}
      </span>
    ),
  },
];

export function ServiceOutages({ query, onQuery, goTo }: Pick<ViewProps, 'query' | 'onQuery' | 'goTo'>) {
  const found = useAnswer('serviceOutages').data;
  const rows = useMemo(() => found?.items.toSorted((a, b) => b.from - a.from) ?? [], [found]);
  const open = ({ name }: ServiceOutage) => goTo('services', name, 'outages');
  const memory = useGridMemory('service-outages', columnsOf(useDateTimeText(), open));
  return (
    <div className="outages">
      <IncidentLine />
      {found && found.total > rows.length && (
        <p className="outages-note ui-muted">
          The longest {formatCount(rows.length)} of {formatCount(found.total)} outages
        </p>
      )}
      <div className="outages-grid">
        <PersistentGrid
          label="Outages of services"
          memory={memory}
          rows={rows}
          getRowId={rowId}
          filterText={query}
          onActivate={open}
          noun="outage"
          onClearFilter={() => onQuery('')}
          emptyText={found ? 'All services have always been available.' : 'Loading outages…'}
        />
      </div>
    </div>
  );
}
