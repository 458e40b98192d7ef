import {
  useId,
  useImperativeHandle,
  useRef,
  useState,
  type CSSProperties,
  type DragEvent,
  type KeyboardEvent,
  type MouseEvent,
} from 'react';
import { startDragging } from '../input/dragging.ts';
import { useListExport } from './export-button.tsx';
import { widthsBefore } from './grid-columns.ts';
import { GridEmpty } from './grid-empty.tsx';
import { GridHeader, headerElementId } from './grid-header.tsx';
import { entryElementId, GridLine } from './grid-row.tsx';
import { entryIndexAt, locate, typeaheadTextOf, nextSort, pointBelow } from './grid-navigation.ts';
import { modeOf, selectionAfter, type SelectMode } from './grid-selection.ts';
import { type DataGridProps, type GridColumn, type GridSizing, type GridSort } from './grid-types.ts';
import type { MenuPoint } from '../menus/menu.tsx';
import { useControllable } from '../controls/use-controllable.ts';
import { handleGridKey } from './use-grid-keys.ts';
import { useGridColumns } from './use-grid-columns.ts';
import { useArrivals, useCount, useFirstSelected, useReveal, useFocusOfView } from './use-grid-effects.ts';
import { useGridModel } from './use-grid-model.ts';
import { useGridWindow } from './use-grid-window.ts';
import { useLineKeys } from './use-line-keys.ts';
import { useHeldOrder } from '../input/use-held-order.ts';
import { useShownFirst } from '../input/use-shown-first.ts';
import { useTypeahead } from '../input/typeahead.ts';
import { useWrappedHeight } from './use-wrapped-height.ts';
import './data-grid.css';

type Cursor = { id: string; index: number };
const nothing: ReadonlySet<string> = new Set();
const noSizing: GridSizing = {};

/**
 * A virtualized list for many thousands of rows. It has one tab stop: the grid holds the focus and points to its
 * current line with `aria-activedescendant`, so that the focus survives live updates of the lines.
 */
export function DataGrid<Row extends object>(props: DataGridProps<Row>) {
  const { label, rows, getRowId, singleSelect = false, groupBy = null, filterText = '' } = props;
  const gridId = useId();
  const frame = useRef<HTMLDivElement>(null);
  const [owned, setOwned] = useControllable(props.selection, nothing, props.onSelectionChange);
  const [selection, setSelection] = useShownFirst(owned, setOwned);
  const [sort, setSort] = useControllable<GridSort | null>(props.sort, null, props.onSortChange);
  const [sizing, setSizing] = useControllable(props.columnSizing, noSizing, props.onColumnSizingChange);
  const [collapsed, setCollapsed] = useState(nothing);
  const [cursor, setCursor] = useState<Cursor | null>(null);
  const [anchor, setAnchor] = useState<string | null>(null);
  const [headerColumn, setHeaderColumn] = useState<number | null>(null);

  const asked = JSON.stringify([sort, groupBy, filterText]);
  const held = useHeldOrder(asked);
  const typeahead = useTypeahead();
  const entries = useGridModel({
    rows,
    columns: props.columns,
    getRowId,
    sort,
    groupBy,
    filterText,
    collapsed,
    heldOrder: held.order,
  });
  const current = headerColumn === null ? locate(entries, cursor) : -1;
  const hasSecondLine = props.columns.some(
    ({ id, width }) => width === 0 && !props.hiddenColumns?.includes(id),
  );
  const wrapped = useWrappedHeight();
  const rowLines = hasSecondLine ? 2 : (props.rowLines ?? wrapped.height);
  const grid = useGridWindow(frame, { count: entries.length, current, rowLines });
  const { columns, widths } = useGridColumns(props, sizing, grid);
  wrapped.fit(entries, columns, { ...grid, widths });
  const drawn = grid.indexes.map((index) => entries[index].id);
  const keys = useLineKeys(drawn, asked);
  useArrivals(gridId, props, drawn);
  useReveal(grid.isMeasured ? props.revealId : null, entries, (index) => {
    setCursor({ id: entries[index].id, index });
    grid.scrollTo(index);
  });
  useFocusOfView(frame);
  useCount(entries, groupBy !== null, props.onCountChange);

  useImperativeHandle(props.listRef, () => ({ ...props, sort }));
  const { copy } = useListExport();

  const moveTo = (index: number, mode: SelectMode, change = setSelection) => {
    const target = entries[index];
    if (!target) return;
    setHeaderColumn(null);
    setCursor({ id: target.id, index });
    if (mode !== 'range') setAnchor(target.id);
    const effective = singleSelect && mode !== 'keep' ? 'only' : mode;
    const next = selectionAfter({ entries, selection, anchor, target, mode: effective });
    // With `selectFirst`, an empty selection would jump to the first row.
    if (next.size > 0 || !props.selectFirst) change(next);
    grid.scrollTo(index);
  };
  // Notify the parent directly. No user input caused this selection, so `useShownFirst` would report it late, when the
  // parent might have navigated elsewhere.
  useFirstSelected(props, entries, selection, (index) => moveTo(index, 'only', setOwned));
  const toggleGroup = (id: string) => {
    const next = new Set(collapsed);
    if (!next.delete(id)) next.add(id);
    setCollapsed(next);
  };
  const sortBy = (column: GridColumn<Row>) => {
    if (column.sortable !== false) setSort(nextSort(sort, column));
  };
  const resize = (column: GridColumn<Row>, width: number) =>
    setSizing({ ...sizing, ...widthsBefore(widths, column.id), [column.id]: width });
  /**
   * Returns the ids that a menu or a drag applies to: the selection if it includes this row, else this row, which
   * becomes the selection.
   */
  const grab = (index: number): string[] => {
    const { id } = entries[index];
    if (selection.has(id)) setCursor({ id, index });
    else moveTo(index, 'only');
    return selection.has(id) ? [...selection] : [id];
  };
  const openMenu = (index: number, at?: MenuPoint) => {
    const entry = entries[index];
    if (entry?.kind !== 'row' || !props.onContextMenu) return;
    const ids = grab(index);
    props.onContextMenu({ row: entry.row, ids, at: at ?? pointBelow(entryElementId(gridId, entry.id)) });
  };
  const openHeaderMenu = (column: GridColumn<Row>, at?: MenuPoint) =>
    props.onHeaderContextMenu?.({
      column: column.id,
      at: at ?? pointBelow(headerElementId(gridId, column.id)),
    });

  const typeTo = (event: KeyboardEvent) => {
    // Keys such as Shift and Tab need not build the list of all names.
    if (event.key.length > 1) return;
    const names = entries.map((entry) => typeaheadTextOf(entry, columns[0]));
    const index = typeahead(event, names, current);
    if (index !== null) moveTo(index, 'only');
  };
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    // A control inside a cell handles its own keys.
    if (event.target !== event.currentTarget) return;
    const handled = handleGridKey(event, {
      entries,
      columns,
      widths,
      current,
      headerColumn,
      pageSize: grid.pageSize(),
      singleSelect,
      moveTo,
      moveToHeader: setHeaderColumn,
      selectAll: setSelection,
      copy: () => copy({ ...props, sort }, selection.size > 0 ? selection : undefined),
      toggleGroup,
      activate: (row) => props.onActivate?.(row),
      openMenu,
      openHeaderMenu,
      sortBy,
      resize,
    });
    if (handled) event.preventDefault();
    else typeTo(event);
  };
  const onClick = (event: MouseEvent<HTMLDivElement>) => {
    const index = entryIndexAt(event.target);
    if (index === null) return;
    const entry = entries[index];
    moveTo(index, modeOf(event));
    if (entry?.kind === 'group' && (event.target as Element).closest('[data-toggle]')) toggleGroup(entry.id);
  };
  const onDoubleClick = (event: MouseEvent<HTMLDivElement>) => {
    const entry = entries[entryIndexAt(event.target) ?? -1];
    if (entry?.kind === 'row') props.onActivate?.(entry.row);
    else if (entry && !(event.target as Element).closest('[data-toggle]')) toggleGroup(entry.id);
  };
  const onContextMenu = (event: MouseEvent<HTMLDivElement>) => {
    event.preventDefault();
    const at = { x: event.clientX, y: event.clientY };
    const header = (event.target as Element).closest<HTMLElement>('[data-column]');
    const column = columns.find((candidate) => candidate.id === header?.dataset.column);
    const index = entryIndexAt(event.target);
    if (column) openHeaderMenu(column, at);
    else if (index !== null) openMenu(index, at);
  };
  const onDragStart = (event: DragEvent<HTMLDivElement>) => {
    const index = entryIndexAt(event.target);
    if (index !== null) startDragging(event, grab(index));
  };
  const onFocus = () => {
    if (cursor || entries.length === 0) return;
    const index = Math.max(
      0,
      entries.findIndex((entry) => selection.has(entry.id)),
    );
    setCursor({ id: entries[index].id, index });
  };

  const activeId =
    headerColumn !== null && columns[headerColumn]
      ? headerElementId(gridId, columns[headerColumn].id)
      : entries[current] && entryElementId(gridId, entries[current].id);

  return (
    <div
      ref={frame}
      role="grid"
      aria-label={label}
      aria-rowcount={entries.length + 1}
      aria-colcount={columns.length}
      aria-multiselectable={!singleSelect}
      aria-activedescendant={activeId}
      tabIndex={0}
      className="ui-grid"
      style={
        {
          '--grid-columns': `${Object.values(widths).filter(Boolean).join('px ')}px`,
          '--row-lines': rowLines,
        } as CSSProperties
      }
      onKeyDown={onKeyDown}
      onClick={onClick}
      onDoubleClick={onDoubleClick}
      onContextMenu={onContextMenu}
      onDragStart={onDragStart}
      onFocus={onFocus}
      onPointerMove={() => held.hold(entries)}
      onPointerLeave={held.release}
    >
      <GridHeader
        gridId={gridId}
        columns={columns}
        sort={sort}
        widths={widths}
        activeColumn={headerColumn}
        onSort={sortBy}
        onResize={resize}
      />
      <div
        role="rowgroup"
        className="ui-grid-body"
        style={
          entries.length > 0
            ? { height: `calc(${entries.length * rowLines} * var(--row-height))` }
            : undefined
        }
      >
        {grid.indexes.map((index, at) => (
          <GridLine
            key={keys[at]}
            gridId={gridId}
            entry={entries[index]}
            columns={columns}
            index={index}
            selected={selection.has(entries[index].id)}
            draggable={props.draggable}
            active={index === current}
          />
        ))}
        {entries.length === 0 && (
          <GridEmpty {...props} span={columns.length} focusGrid={() => frame.current?.focus()} />
        )}
      </div>
    </div>
  );
}
