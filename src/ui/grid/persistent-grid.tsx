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
   * The entries of a row's context menu, for the selected rows: the same as in the actions pane. null while they are loading:
   * the menu opens when they are there.
   */
  actionsOf?: (ids: readonly string[]) => readonly Action[] | null;
};

type Open = { at: MenuPoint; ids: readonly string[] | 'header' };

/** A grid that stays as it was arranged, with the menus of its rows and of its header. */
export function PersistentGrid<Row extends object>(props: PersistentGridProps<Row>) {
  const { memory, actionsOf, ...rest } = props;
  const [open, setOpen] = useState<Open | null>(null);
  const ofHeader: Action[] = [
    ...memory.columnActions,
    { id: 'group-by', label: 'Group by', icon: 'group', items: memory.groupActions },
  ];
  // Made while the menu is open, not when it opened: a tick on a column is seen, and so is a row that changes.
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

/** For the title of the pane: the same choice of columns as in the context menu of the header, and the export of the list. */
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
