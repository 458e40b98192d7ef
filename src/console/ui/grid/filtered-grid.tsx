/** A grid with a filters pane. The pane stands under the tree, or is a sheet while the tree is not shown. */
import { use, useEffect, useEffectEvent, useState, type ComponentProps } from 'react';
import { createPortal } from 'react-dom';
import { EmptyState } from '../controls/empty-state.tsx';
import { ToolButton } from '../controls/tool-button.tsx';
import { FiltersDockContext } from '../layout/column.ts';
import { Sheet } from '../layout/sheet.tsx';
import { isAnyChecked, passing, type CheckedFilters, type FilterGroup } from './filters.ts';
import { FiltersPane } from './filters-pane.tsx';
import { filterBy, rowTextOf } from './grid-search.ts';
import { PersistentGrid } from './persistent-grid.tsx';

/** The state that a view's grid shares with the button in its title. */
export function useFilters() {
  const [checked, setChecked] = useState<CheckedFilters>({});
  const [isSheetOpen, setSheetOpen] = useState(false);
  return { checked, setChecked, isSheetOpen, setSheetOpen };
}

type Filters = ReturnType<typeof useFilters>;

export function FiltersButton({ filters }: { filters: Filters }) {
  if (use(FiltersDockContext)) return null;
  const count = Object.values(filters.checked).flat().length;
  const label = count > 0 ? `Filters (${count})` : 'Filters';
  return <ToolButton action={{ id: 'filters', label, run: () => filters.setSheetOpen(true) }} />;
}

export type FilteredGridProps<Row extends object> = ComponentProps<typeof PersistentGrid<Row>> & {
  groups: readonly FilterGroup<Row>[];
  filters: Filters;
};

export function FilteredGrid<Row extends object>({ groups, filters, ...grid }: FilteredGridProps<Row>) {
  const { rows, getRowId, selection, memory, revealId, filterText = '' } = grid;
  const { checked, setChecked } = filters;
  const dock = use(FiltersDockContext);
  const passes = passing(groups, checked);
  // Hidden rows leave the selection, because an action must not affect them.
  const change = (next: CheckedFilters) => {
    setChecked(next);
    const ids = rows.filter(passing(groups, next)).map(getRowId);
    const kept = new Set(ids.filter((id) => selection?.has(id)));
    if (kept.size !== selection?.size) grid.onSelectionChange?.(kept);
  };
  // A link or the search may lead to a row that the filters hide.
  const reveal = useEffectEvent(() => {
    if (rows.some((row) => getRowId(row) === revealId && !passes(row))) setChecked({});
  });
  useEffect(() => {
    if (revealId) reveal();
  }, [revealId]);
  const textOf = rowTextOf(memory.columns);
  const passesText = filterBy(filterText, textOf);
  const pane = <FiltersPane {...{ groups, rows, passesText, checked }} onChange={change} />;
  const noMatch = (
    <EmptyState
      icon="search"
      title={`No ${grid.noun} matches the filters`}
      action={{ label: 'Show all', run: () => change({}) }}
    />
  );
  return (
    <>
      <PersistentGrid
        {...grid}
        rows={isAnyChecked(checked) ? rows.filter(passes) : rows}
        emptyText={rows.length > 0 ? noMatch : grid.emptyText}
      />
      {dock && createPortal(pane, dock)}
      {!dock && filters.isSheetOpen && (
        <Sheet title="Filters" onClose={() => filters.setSheetOpen(false)}>
          {pane}
        </Sheet>
      )}
    </>
  );
}
