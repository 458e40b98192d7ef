/** Decides which columns of a grid fit, and how wide each is. */
import type { GridColumn, GridSizing } from './grid-types.ts';

const DEFAULT_WIDTH = 120;
/** Computer names have at most 15 characters. Longer names end in an ellipsis. */
const MAX_LETTERS = 15;
/** The average width of a capital letter in the system fonts, in pixels. */
const LETTER = 9.2;
/** The left plus right padding of a cell, and also of a row. */
const PADDING = 16;
const ICON = 20;
/** The number of rows sampled for the length of names. The first rows are representative of thousands. */
const SAMPLE = 128;

type AvailableSpace<Row> = {
  rows: readonly Row[];
  /** 0 until the grid is laid out. No column is dropped then. */
  width: number;
  scale: number;
  sizing: GridSizing;
  pinned: readonly string[];
};

const minWidthOf = <Row>(column: GridColumn<Row>, { rows, scale, sizing }: AvailableSpace<Row>): number => {
  if (column.width === 0) return 0;
  const names = column.names ? rows.slice(0, SAMPLE) : [];
  const letters = Math.max(0, ...names.map((row) => String(column.value(row) ?? '').length));
  const ofNames = Math.min(letters, MAX_LETTERS) * LETTER + PADDING + (column.hasIcon ? ICON : 0);
  return sizing[column.id] ?? Math.ceil(Math.max(column.width ?? DEFAULT_WIDTH, ofNames) * scale);
};

/** Returns the widths of the shown columns. Optional columns are dropped, highest `optional` first, until the rest fit. */
export function fitColumns<Row>(columns: readonly GridColumn<Row>[], space: AvailableSpace<Row>): GridSizing {
  const shown = new Map(columns.map((column) => [column, minWidthOf(column, space)]));
  let spare = space.width && [...shown.values()].reduce((rest, one) => rest - one, space.width - PADDING);
  const mayLeave = columns.filter(({ id, optional }) => optional && !space.pinned.includes(id));
  for (const column of mayLeave.toSorted((a, b) => b.optional! - a.optional!)) {
    if (spare >= 0) break;
    spare += shown.get(column)!;
    shown.delete(column);
  }
  const shareOf = ({ id, grow = 1 }: GridColumn<Row>) => (id in space.sizing ? 0 : grow);
  const shares = [...shown.keys()].reduce((sum, column) => sum + shareOf(column), 0);
  const perShare = Math.max(0, spare) / (shares || 1);
  return Object.fromEntries(
    [...shown].map(([column, width]) => [column.id, width + Math.floor(perShare * shareOf(column))]),
  );
}

/**
 * Returns the widths of the columns before `column`. They are fixed when it is resized, so that its edge follows the
 * pointer.
 */
export const widthsBefore = (widths: GridSizing, column: string): GridSizing =>
  Object.fromEntries(Object.entries(widths).slice(0, Object.keys(widths).indexOf(column)));
