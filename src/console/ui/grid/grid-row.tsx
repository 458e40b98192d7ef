import { memo } from 'react';
import { columnText, type GridColumn, type GridEntry } from './grid-types.ts';
import { Icon } from '../controls/icons.tsx';

export function entryElementId(gridId: string, entryId: string): string {
  return `${gridId}-${entryId.replace(/\s/g, '_')}`;
}

type RowProps<Row> = {
  gridId: string;
  id: string;
  row: Row;
  columns: readonly GridColumn<Row>[];
  index: number;
  selected: boolean;
  draggable?: boolean;
  active: boolean;
};

function RowLine<Row>({ gridId, id, row, columns, index, selected, active, draggable }: RowProps<Row>) {
  return (
    <div
      id={entryElementId(gridId, id)}
      role="row"
      aria-rowindex={index + 2}
      aria-selected={selected}
      draggable={draggable}
      data-entry={index}
      className={rowClass('ui-grid-row', selected, active)}
      style={lineStyleAt(index)}
    >
      {columns.map((column, at) => {
        const content = column.render ? column.render(row) : columnText(column, row);
        return (
          <div
            key={column.id}
            role="gridcell"
            aria-colindex={at + 1}
            translate={column.names && 'no'}
            className={cellClass(column, typeof content !== 'string')}
          >
            {content}
          </div>
        );
      })}
    </div>
  );
}

type GroupProps = {
  gridId: string;
  entry: Extract<GridEntry<never>, { kind: 'group' }>;
  index: number;
  span: number;
  active: boolean;
};

const GroupRow = memo(function GroupRow({ gridId, entry, index, span, active }: GroupProps) {
  return (
    <div
      role="row"
      aria-rowindex={index + 2}
      data-entry={index}
      className={rowClass('ui-grid-row ui-grid-group', false, active)}
      style={lineStyleAt(index)}
    >
      <div
        id={entryElementId(gridId, entry.id)}
        role="gridcell"
        aria-expanded={!entry.collapsed}
        aria-colspan={span}
        className="ui-grid-group-cell"
      >
        <span data-toggle className="ui-grid-toggle">
          <Icon name={entry.collapsed ? 'chevron-right' : 'chevron-down'} size={12} />
        </span>
        <span className="ui-grid-group-text">{entry.text}</span>
        <span className="ui-grid-group-count">({entry.count})</span>
      </div>
    </div>
  );
});

type EntryProps<Row> = {
  gridId: string;
  entry: GridEntry<Row>;
  columns: readonly GridColumn<Row>[];
  index: number;
  selected: boolean;
  draggable?: boolean;
  active: boolean;
};

function PlainLine<Row>({ gridId, entry, columns, index, selected, active, draggable }: EntryProps<Row>) {
  if (entry.kind === 'group')
    return <GroupRow gridId={gridId} entry={entry} index={index} span={columns.length} active={active} />;
  return (
    <RowLine
      gridId={gridId}
      id={entry.id}
      row={entry.row}
      columns={columns}
      index={index}
      selected={selected}
      draggable={draggable}
      active={active}
    />
  );
}

// The grid re-renders on every update. `memo` limits that to the rows that changed.
export const GridLine = memo(PlainLine) as typeof PlainLine;

function lineStyleAt(index: number) {
  return { transform: `translateY(${index * 100}%)` };
}

function cellClass<Row>(column: GridColumn<Row>, rich: boolean): string {
  return `ui-grid-cell${column.numeric && !column.bar ? ' ui-numeric' : ''}${rich ? ' ui-rich' : ''}${column.picture ? ' ui-grid-picture' : ''}${column.wraps ? ' ui-grid-wraps' : ''}`;
}

function rowClass(base: string, selected: boolean, active: boolean): string {
  let name = base;
  if (selected) name += ' ui-selected';
  if (active) name += ' ui-active';
  return name;
}
