import { useMemo, useRef, useState, type RefObject } from 'react';
import { isRecord } from '../../../lib/is-record.ts';
import type { Action } from '../menus/action.ts';
import { useIsColumn } from '../layout/column.ts';
import type { GridColumn, GridList, GridSizing, GridSort } from './grid-types.ts';
import { useStored } from '../stored.ts';

type SavedLayout = {
  hidden: readonly string[];
  /** The columns that were checked when the user added one. They are shown even if they do not fit. */
  pinned?: readonly string[];
  sort: GridSort | null;
  sizing: GridSizing;
  groupBy: string | null;
};

export type GridMemory<Row> = SavedLayout & {
  columns: readonly GridColumn<Row>[];
  setSort: (sort: GridSort | null) => void;
  setSizing: (sizing: GridSizing) => void;
  /** Called by the grid with the columns that it shows. */
  setShown: (ids: readonly string[]) => void;
  listRef: RefObject<GridList<Row> | null>;
  columnActions: readonly Action[];
  groupActions: readonly Action[];
};

/**
 * Remembers how the user arranged a grid (columns, order, widths, groups) under `name`. The first column contains the name
 * of the row and cannot be hidden.
 */
export function useGridMemory<Row>(
  name: string,
  all: readonly GridColumn<Row>[],
  { hidden = [], groupBy = null }: { hidden?: readonly string[]; groupBy?: string | null } = {},
): GridMemory<Row> {
  const isColumn = useIsColumn();
  const columns = useMemo(() => (isColumn ? narrowed(all) : all), [all, isColumn]);
  const untouched: SavedLayout = { hidden, sort: null, sizing: {}, groupBy };
  const [kept, keep] = useStored(`failover-lab.grid.${name}`, untouched, isSavedLayout);
  const [shown, setShown] = useState<readonly string[]>([]);
  const listRef = useRef<GridList<Row>>(null);
  const toggle = (id: string) =>
    keep(
      shown.includes(id)
        ? { ...kept, hidden: [...kept.hidden, id] }
        : {
            ...kept,
            hidden: kept.hidden.filter((other) => other !== id),
            pinned: [...new Set([...(kept.pinned ?? []), ...shown, id])],
          },
    );
  const columnAction = ({ id, title }: GridColumn<Row>, index: number): Action => ({
    id: `column-${id}`,
    label: title,
    checked: shown.includes(id),
    disabled: index === 0 ? 'This column is always shown.' : undefined,
    run: () => toggle(id),
  });
  const groupAction = ({ id, title }: { id: string | null; title: string }): Action => ({
    id: `group-${id}`,
    label: title,
    checked: kept.groupBy === id,
    oneOf: true,
    run: () => keep({ ...kept, groupBy: id }),
  });
  return {
    ...kept,
    columns,
    setSort: (sort) => keep({ ...kept, sort }),
    setSizing: (sizing) => keep({ ...kept, sizing }),
    setShown,
    listRef,
    columnActions: [
      ...shortened(columns.map(columnAction)),
      {
        id: 'reset',
        label: 'Reset columns',
        icon: 'refresh',
        separatorBefore: true,
        run: () => keep(untouched),
      },
    ],
    groupActions: shortened(
      [{ id: null, title: 'No groups' }, ...columns.slice(1).filter(({ picture }) => !picture)].map(
        groupAction,
      ),
    ),
  };
}

/**
 * Adapts columns to a narrow window: the most important stay, and the others are dropped from the right until the rest
 * fit. A picture column needs no width, because it gets its own line.
 */
const narrowed = <Row>(columns: readonly GridColumn<Row>[]): GridColumn<Row>[] => {
  const isChosen = columns.some(({ narrow }) => narrow !== undefined);
  return columns.map((column, index) =>
    column.picture
      ? { ...column, width: 0, grow: 0, optional: undefined }
      : (isChosen ? column.narrow !== undefined : index < 2)
        ? { ...column, width: column.narrow ?? column.width, optional: undefined }
        : { ...column, optional: index + 1 },
  );
};

/** A menu has at most 12 entries, and the header's menu needs two for other things. */
const MAX_COLUMNS = 10;

const shortened = (actions: Action[]): Action[] =>
  actions.length <= MAX_COLUMNS
    ? actions
    : [
        ...actions.slice(0, MAX_COLUMNS - 1),
        { id: 'more', label: 'More columns', items: actions.slice(MAX_COLUMNS - 1) },
      ];

const isIds = (value: unknown): boolean =>
  Array.isArray(value) && value.every((id) => typeof id === 'string');

const isSort = (value: unknown): boolean =>
  value === null ||
  (isRecord(value) && typeof value.column === 'string' && typeof value.descending === 'boolean');

function isSavedLayout(value: unknown): value is SavedLayout {
  return (
    isRecord(value) &&
    isIds(value.hidden) &&
    isIds(value.pinned ?? []) &&
    isSort(value.sort) &&
    isRecord(value.sizing) &&
    Object.values(value.sizing).every((width) => typeof width === 'number' && Number.isFinite(width)) &&
    (value.groupBy === null || typeof value.groupBy === 'string')
  );
}
