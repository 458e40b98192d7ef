import { EmptyState } from '../controls/empty-state.tsx';
import type { DataGridProps } from './grid-types.ts';

/** Replaces the rows when there are none, or when none match the filter. */
export function GridEmpty<Row>(props: DataGridProps<Row> & { span: number; focusGrid: () => void }) {
  const { rows, span, noun = 'item', filterText = '', onClearFilter, emptyText, focusGrid } = props;
  // The button disappears, so the focus must move to the grid.
  const clear = () => {
    onClearFilter?.();
    focusGrid();
  };
  return (
    <div role="row" aria-rowindex={2} className="ui-grid-empty">
      <div role="gridcell" aria-colspan={span}>
        {rows.length === 0 ? (
          (emptyText ?? 'There are no items to show.')
        ) : (
          <EmptyState
            icon="search"
            title={`No ${noun} matches “${filterText.trim()}”`}
            action={onClearFilter && { label: 'Clear filter', run: clear }}
          >
            A row must contain every word of the filter. Hidden columns count, too.
          </EmptyState>
        )}
      </div>
    </div>
  );
}
