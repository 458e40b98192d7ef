/** Works out the height that rows need for the columns that wrap. All rows of a grid have the same height. */
import { useState } from 'react';
import { columnText, type GridColumn, type GridEntry, type GridSizing } from './grid-types.ts';

/** A generous width of a letter in a sentence, the padding of a cell, and the heights of a line and a row, in pixels. */
const LETTER = 6.9;
const PADDING = 16;
const LINE = 18;
const ROW = 26;

/** Counts the lines of a text that breaks between words. Measuring the page would force a layout at every frame. */
const linesOf = (text: string, lettersPerLine: number): number => {
  let [lines, used] = [1, -1];
  for (const { length } of text.split(' ')) {
    const fits = used < 0 || used + 1 + length <= lettersPerLine;
    [lines, used] = fits ? [lines, used + 1 + length] : [lines + 1, length];
  }
  return lines;
};

/** `width` is that of the grid, or 0 until it is laid out. `scale` is that of the font. */
type Space = { width: number; widths: GridSizing; scale: number };

const heightOf = <Row>(
  entries: readonly GridEntry<Row>[],
  columns: readonly GridColumn<Row>[],
  { widths, scale }: Space,
): number => {
  const lines = columns
    .filter(({ id, wraps }) => wraps && widths[id] > 0)
    .flatMap((column) => {
      const letters = (widths[column.id] - PADDING) / (LETTER * scale);
      return entries.map((it) => (it.kind === 'row' ? linesOf(columnText(column, it.row), letters) : 1));
    });
  return 1 + ((Math.max(1, ...lines) - 1) * LINE) / ROW;
};

/**
 * Returns the height of a row as a multiple of the default, and a function to call during rendering with the lines and the
 * indexes of those that are drawn. Scrolling only makes rows grow, or they would keep changing their height.
 */
export const useWrappedHeight = () => {
  const [{ list, height }, set] = useState({ list: '', height: 1 });
  const fit = <Row>(
    entries: readonly GridEntry<Row>[],
    columns: readonly GridColumn<Row>[],
    space: Space & { indexes: readonly number[] },
  ) => {
    const { width, indexes } = space;
    const drawn = indexes.map((index) => entries[index]);
    const needed = width > 0 ? heightOf(drawn, columns, space) : 1;
    const now = [width, entries.length, entries.at(0)?.id].join();
    const mayShrink = now !== list && indexes[0] === 0;
    if (needed > height || (needed < height && mayShrink)) set({ list: now, height: needed });
  };
  return { height, fit };
};
