import { useState } from 'react';
import type { Action } from '../menus/action.ts';
import { DataGrid } from './data-grid.tsx';
import { ExportButton } from './export-button.tsx';
import type { DataGridProps } from './grid-types.ts';
import { ContextMenu, MenuButton, type MenuPoint } from '../menus/menu.tsx';
import type { GridMemory } from './use-grid-memory.ts';

type Remembered =
  | 'columns'
  | 'sort'
  | 'onSortChange'
  | 'columnSizing'
  | 'onColumnSizingChange'
  | 'hiddenColumns'
  | 'pinnedColumns'
  | 'onColumnsShown'
  | 'groupBy'
  | 'onHeaderContextMenu'
  | 'onContextMenu';

type PersistentGridProps<Row> = Omit<DataGridProps<Row>, Remembered> & {
  memory: GridMemory<Row>;
  /**
   * Returns the context menu entries for the selected rows, the same as in the Actions pane. While it returns null,
   * they are loading and the menu waits to open.
   */
  actionsOf?: (ids: readonly string[]) => readonly Action[] | null;
};

type Open = { at: MenuPoint; ids: readonly string[] | 'header' };

/** A grid that remembers its layout, with context menus for its rows and its header. */
export function PersistentGrid<Row extends object>(props: PersistentGridProps<Row>) {
  const { memory, actionsOf, ...rest } = props;
  const [open, setOpen] = useState<Open | null>(null);
  const ofHeader: Action[] = [
    ...memory.columnActions,
    { id: 'group-by', label: 'Group by', icon: 'group', items: memory.groupActions },
  ];
  // Computed on every render, so that an open menu reflects column check marks and changing rows.
  const actions = open === null ? [] : open.ids === 'header' ? ofHeader : (actionsOf?.(open.ids) ?? []);
  return (
    <>
      <DataGrid
        {...rest}
        columns={memory.columns}
        hiddenColumns={memory.hidden}
        pinnedColumns={memory.pinned}
        onColumnsShown={memory.setShown}
        listRef={memory.listRef}
        sort={memory.sort}
        onSortChange={memory.setSort}
        columnSizing={memory.sizing}
        onColumnSizingChange={memory.setSizing}
        groupBy={memory.groupBy}
        onContextMenu={actionsOf && (({ ids, at }) => setOpen({ ids, at }))}
        onHeaderContextMenu={({ at }) => setOpen({ ids: 'header', at })}
      />
      <ContextMenu
        at={open?.at ?? null}
        actions={actions}
        onClose={() => setOpen(null)}
        label={open?.ids === 'header' ? 'Columns' : `Actions of ${props.label}`}
      />
    </>
  );
}

/** Buttons for a pane's title: the same column menu as in the header's context menu, and the export menu. */
export function ColumnsButton<Row extends object>({ memory }: { memory: GridMemory<Row> }) {
  return (
    <>
      <MenuButton label="Columns" icon="columns" actions={memory.columnActions} />
      <ExportButton list={memory.listRef} />
    </>
  );
}

export function GroupButton<Row>({ memory }: { memory: GridMemory<Row> }) {
  return <MenuButton label="Group" icon="group" actions={memory.groupActions} />;
}
