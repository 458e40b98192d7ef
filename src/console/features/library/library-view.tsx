/** The Library view: templates, profiles, disks, ISO images and stored virtual machines. */
import { useMemo, useState } from 'react';
import { laterLibrary } from '../../../simulation/domain/machines/library.ts';
import type { LibraryItem } from '../../../simulation/domain/records/library.ts';
import { useAll } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { runAction } from '../../ui/menus/action.ts';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { ColumnsButton, GroupButton, PersistentGrid } from '../../ui/grid/persistent-grid.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { NotInDatacenter } from '../../ui/controls/not-in-datacenter.tsx';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { useOneSelected } from '../../ui/input/use-one-selected.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { ItemDetails } from './item-details.tsx';
import { itemActions, libraryActions, type LibraryCallbacks } from './library-actions.ts';
import { LIBRARY_COLUMNS } from './library-columns.ts';
import { useNewestVersion } from './newest-host.ts';

const rowId = ({ id }: LibraryItem): string => id;

export function LibraryView(props: ViewProps & Pick<LibraryCallbacks, 'onCommand'>) {
  const { selected, onSelect, query, onQuery, goTo, onCommand } = props;
  const callbacks = { onCommand, readOnly: useReadOnly() };
  const all = useAll('library');
  const os = useNewestVersion();
  // Items from the era of the hosts' Windows version come first.
  const items = useMemo(() => {
    const later = laterLibrary(os).map(({ name }) => name);
    return all.toSorted((a, b) => Number(later.includes(b.name)) - Number(later.includes(a.name)));
  }, [all, os]);
  const itemOf = (id: string | null) => items.find((it) => it.id === id);
  const item = itemOf(selected);
  const memory = useGridMemory('library', LIBRARY_COLUMNS);
  const selection = useOneSelected(selected, onSelect);
  const [count, setCount] = useState<number>();
  const notFound = selected !== null && (
    <NotInDatacenter noun="library item" onShowAll={() => goTo('library')} />
  );
  return (
    <ViewLayout
      title="Library"
      count={count}
      rows={Math.min(14, Math.max(8, items.length))}
      tools={
        <>
          <SearchBox value={query} onChange={onQuery} />
          <GroupButton memory={memory} />
          <ColumnsButton memory={memory} />
        </>
      }
      main={
        <PersistentGrid
          label="Library"
          memory={memory}
          rows={items}
          getRowId={rowId}
          {...selection}
          filterText={query}
          actionsOf={([id]) => itemActions(itemOf(id), callbacks)}
          selectFirst
          noun="library item"
          onClearFilter={() => onQuery('')}
          onCountChange={setCount}
          onActivate={(row) => row.kind !== 'iso' && runAction(itemActions(row, callbacks)[0])}
          emptyText={
            <EmptyState
              icon="library"
              title="The library is empty"
              action={{ label: 'New template…', run: () => onCommand('createTemplate', null) }}
            >
              A template is made from a stopped virtual machine.
            </EmptyState>
          }
        />
      }
      details={item ? <ItemDetails {...props} item={item} /> : notFound || null}
      sections={[
        { title: 'Create', actions: libraryActions(callbacks) },
        {
          title: item?.name ?? 'Library item',
          actions: itemActions(item, callbacks),
          emptyText: 'Select an item to see the available actions.',
        },
      ]}
    />
  );
}
