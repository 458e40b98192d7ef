/** The Events view: all stored events of the datacenter, newest first. */
import { useEffect } from 'react';
import { useAllEvents } from '../../api-hooks/history.ts';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import type { AnyId } from '../../../simulation/domain/ids.ts';
import { useDateTimeText } from '../../store/date-clock.ts';
import { useDatacenter, useNameOf, useStore } from '../../store/hooks.tsx';
import { useDerived } from '../../store/selectors/rows.ts';
import { useTables } from '../../store/use-tables.ts';
import type { Action } from '../../ui/menus/action.ts';
import { Button } from '../../ui/controls/button.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { ColumnsButton, PersistentGrid } from '../../ui/grid/persistent-grid.tsx';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { useOneSelected } from '../../ui/input/use-one-selected.ts';
import { useSettled } from '../../ui/input/use-settled.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { eventDestinationOf } from '../../view-models/event-target.ts';
import { NotInDatacenter } from '../../ui/controls/not-in-datacenter.tsx';
import { eventColumns } from './event-columns.tsx';
import { EventDetails } from './event-details.tsx';
import { isMinLevel, LevelButton, type MinLevel } from './level-button.tsx';
import './events.css';
import { eventSeverity, opensOnWarnings } from './opening.ts';

const rowId = ({ id }: SimEvent): string => String(id);

/**
 * Moves the description to the end, where it takes the remaining width. It is not sortable, so that its text is built
 * only for visible rows.
 */
const arranged = (columns: readonly GridColumn<SimEvent>[]): readonly GridColumn<SimEvent>[] => {
  const changes: Record<string, Partial<GridColumn<SimEvent>>> = {
    time: { width: 172 },
    description: { sortable: false, width: 240 },
  };
  const all = columns.map((column) => ({ ...column, ...changes[column.id] }));
  return [...all.filter(({ id }) => id !== 'description'), ...all.filter(({ id }) => id === 'description')];
};

type EventsViewProps = ViewProps & { onKill: (host: null) => void };

/** The URL value for all levels. The URL holds the level in place of a tab. */
const ALL_LEVELS = 'all';

/** The API refuses longer search texts, and a prefix of this length is enough to find an event. */
const LONGEST_SEARCHED = 100;

/** Returns the lowest level to list. `isOpening` is true until the view has written its initial level into the URL. */
const useLevel = ({ tab, onTab, selected, query, within }: ViewProps) => {
  const isPlain = tab === null && selected === null && within === null && query === '';
  const narrows = useDerived((store) => isPlain && opensOnWarnings(store));
  useEffect(() => {
    if (narrows) onTab('warning');
  }, [narrows, onTab]);
  const level: MinLevel | undefined = isMinLevel(tab) ? tab : undefined;
  return { level: narrows ? 'warning' : level, isOpening: narrows };
};

export function EventsView({ onKill, ...props }: EventsViewProps) {
  const { selected, onSelect, onTab, query, onQuery, within, goTo } = props;
  const { level, isOpening } = useLevel(props);
  const store = useStore();
  const tables = useTables();
  const nameOf = useNameOf();
  const clock = useDateTimeText();
  const text = useSettled(query).trim().slice(0, LONGEST_SEARCHED);
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const wanted = { level, q: text || undefined, about: within ?? undefined };
  const { rows, isLoading, problem, retry } = useAllEvents(wanted);
  const goToTime = useGoToTime();
  const target = (event: SimEvent) => eventDestinationOf(event, tables);
  const open = (event: SimEvent) => {
    const found = target(event);
    if (found) goTo(found.view, found.selected);
  };
  const columns = arranged(eventColumns({ nameOf, clock, target, goToTime, onOpen: open }));
  const memory = useGridMemory('events', columns);
  const selection = useOneSelected(selected, onSelect);
  const eventOf = (id: string | null) => rows.find((event) => event.id === Number(id));
  const isFiltered = Object.values(wanted).some((value) => value !== undefined);
  const actionsOf = (event: SimEvent | undefined): Action[] => {
    const found = event && target(event);
    if (!found) return [];
    const { id } = found;
    const its = nameOf(id);
    return [
      { id: 'go', label: `Go to ${its}`, icon: 'eye', run: () => open(event) },
      {
        id: 'own',
        label: `All events of ${its}`,
        icon: 'book',
        run: () => goTo('events', null, null, id),
      },
    ];
  };
  const chosen = eventOf(selected);
  const isUnknown = selected !== null && !isFiltered && !isLoading && problem === null;
  const showAll = () => goTo('events', null, ALL_LEVELS);
  const empty = isFiltered ? (
    <EmptyState
      icon="search"
      title="No events match the filter"
      action={{ label: 'Show all events', run: showAll }}
    />
  ) : isRedacted ? (
    <EmptyState icon="book" title="No events yet">
      Windows has logged nothing. That does not mean that nothing is wrong.
    </EmptyState>
  ) : (
    <EmptyState icon="book" title="No events yet" action={{ label: 'Kill a node…', run: () => onKill(null) }}>
      Nothing has happened in this datacenter. Every failure and every action is logged here.
    </EmptyState>
  );
  return (
    <ViewLayout
      title="Events"
      count={
        isLoading ? 'Loading…' : isFiltered ? `${formatQuantity(rows.length, 'event')} found` : undefined
      }
      tools={
        <>
          <SearchBox value={query} onChange={onQuery} />
          <LevelButton level={level} onChange={(next) => onTab(next ?? ALL_LEVELS)} />
          <ColumnsButton memory={memory} />
        </>
      }
      main={
        <div className="events">
          {within !== null && (
            <p className="events-tools">
              <span>
                Only <strong>{nameOf(within as AnyId)}</strong>
              </span>
              {rows.length > 0 && <Button onClick={showAll}>Show all events</Button>}
            </p>
          )}
          {problem !== null && (
            <p role="alert" className="events-tools">
              The events could not be read. {problem.detail} <Button onClick={retry}>Try again</Button>
            </p>
          )}
          <div className="events-grid">
            <PersistentGrid
              label="Events"
              memory={memory}
              rows={rows}
              getRowId={rowId}
              {...selection}
              actionsOf={([id]) => actionsOf(eventOf(id))}
              onActivate={open}
              selectFirst={!isLoading && !isOpening}
              impactOf={level ? () => eventSeverity(store.getState()) : undefined}
              emptyText={isLoading ? 'Loading events…' : empty}
            />
          </div>
        </div>
      }
      rows={30}
      details={
        chosen ? (
          <EventDetails fact={chosen} target={target(chosen)} onOpen={() => open(chosen)} />
        ) : isUnknown ? (
          <NotInDatacenter noun="event" one="an event" onShowAll={showAll} />
        ) : rows.length > 0 ? null : undefined
      }
      sections={[
        {
          title: 'Event',
          actions: actionsOf(chosen),
          emptyText: 'Select an event to see the available actions.',
        },
      ]}
    />
  );
}
