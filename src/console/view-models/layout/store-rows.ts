/** Places equipment and backup stores in rows: those of a site below or beside its arrays, and all others below the whole picture. */
import type { ServerId, StoreId } from '../../../simulation/domain/ids.ts';
import type { Box, Span } from './geometry.ts';

export type RowId = StoreId | ServerId;

/** `columns` is the number of stores in a full row. */
export type StoreRow = Box & { ids: RowId[]; columns: number; place: 'outside' | 'below' | 'beside' };

/** `gap` lies above each row, and holds the wires of its stores. */
export const STORE = { h: 24, gap: 8, minWidth: 230, maxOutside: 380 };

type RowsInput = { ids: readonly RowId[] | undefined; span: Span; isOneRow: boolean };

const columnsOf = ({ ids = [], span, isOneRow }: RowsInput): number =>
  Math.max(1, isOneRow ? ids.length : Math.min(ids.length, Math.floor(span.w / STORE.minWidth)));

export const storesHeightOf = (input: RowsInput): number =>
  Math.ceil((input.ids?.length ?? 0) / columnsOf(input)) * (STORE.h + STORE.gap);

export const storeRowsOf = (input: RowsInput, top: number, place: StoreRow['place']): StoreRow[] => {
  const [{ ids = [], span }, columns] = [input, columnsOf(input)];
  return Array.from({ length: Math.ceil(ids.length / columns) }, (_, i) => ({
    x: span.x,
    w: span.w,
    y: top + STORE.gap + i * (STORE.h + STORE.gap),
    h: STORE.h,
    ids: ids.slice(i * columns, (i + 1) * columns),
    columns,
    place,
  }));
};
