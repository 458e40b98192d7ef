import { columnText, type GridColumn } from './grid-types.ts';

/** Returns a predicate that accepts a row if its text contains every word of the filter. */
export function filterBy<Row>(filterText: string, textOf: (row: Row) => string): (row: Row) => boolean {
  const words = filterText.toLowerCase().split(/\s+/).filter(Boolean);
  if (words.length === 0) return () => true;
  return (row) => {
    const text = textOf(row);
    return words.every((word) => text.includes(word));
  };
}

/** Returns a function that gives a row's searchable text, cached for the lifetime of the row object. */
export function rowTextOf<Row>(columns: readonly GridColumn<Row>[]): (row: Row) => string {
  const searched = columns.filter((column) => !column.unsearchable);
  const texts = new WeakMap<object, string>();
  const build = (row: Row) =>
    searched
      .map((column) => columnText(column, row))
      .join('\n')
      .toLowerCase();
  return (row) => {
    if (typeof row !== 'object' || row === null) return build(row);
    let text = texts.get(row);
    if (text === undefined) {
      text = build(row);
      texts.set(row, text);
    }
    return text;
  };
}
