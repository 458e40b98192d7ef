/** A grid of events, newest first. Each event links to the object that it is about. */
import { useMemo, useRef, useState } from 'react';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import { levelOf, LEVELS } from '../../components/event-parts.tsx';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { useClockText } from '../../store/clock.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { useTables } from '../../store/use-tables.ts';
import { DataGrid } from '../../ui/grid/data-grid.tsx';
import { ExportButton } from '../../ui/grid/export-button.tsx';
import type { GridList } from '../../ui/grid/grid-types.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { eventDestinationOf } from '../../view-models/event-target.ts';
import { eventColumns } from './event-columns.tsx';
import { LevelButton, type MinLevel } from './level-button.tsx';
import './events.css';

type EventListProps = {
  label: string;
  about: string;
  /** The events, oldest first, as in the store. */
  events: readonly SimEvent[];
  /** Whether there are older events than these. */
  more: boolean;
  goTo?: ViewProps['goTo'];
};

const rowId = (event: SimEvent): string => String(event.id);

export function EventList({ label, about, events, more, goTo }: EventListProps) {
  const tables = useTables();
  const nameOf = useNameOf();
  const clock = useClockText();
  const list = useRef<GridList<SimEvent>>(null);
  const [query, setQuery] = useState('');
  const [least, setLeast] = useState<MinLevel>();
  const rows = useMemo(
    () => events.filter((event) => levelOf(event).rank >= LEVELS[least ?? 'info'].rank).toReversed(),
    [events, least],
  );
  const goToTime = useGoToTime();
  const target = (event: SimEvent) => eventDestinationOf(event, tables);
  const open = (event: SimEvent) => {
    const found = target(event);
    if (found) goTo?.(found.view, found.selected);
  };
  const columns = eventColumns({ nameOf, clock, target, goToTime, onOpen: goTo && open, shownIn: about });
  return (
    <section className="events-of" aria-label={label}>
      <div className="events-grid">
        <DataGrid
          label={label}
          rows={rows}
          columns={columns}
          getRowId={rowId}
          listRef={list}
          singleSelect
          filterText={query}
          onActivate={open}
          emptyText={events.length === 0 ? 'No events yet.' : 'No events match the level and the filter.'}
        />
      </div>
      <div className="events-tools">
        <LevelButton level={least} onChange={setLeast} />
        <SearchBox value={query} onChange={setQuery} label="Filter events" />
        <ExportButton list={list} />
        <span className="ui-quiet">
          {formatQuantity(rows.length, 'event')}
          {more && '; older ones are in the Events view'}
        </span>
      </div>
    </section>
  );
}
