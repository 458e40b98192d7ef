import { describe, expect, it } from 'vitest';
import { textTableOf } from './grid-table.ts';
import type { GridColumn, GridList } from './grid-types.ts';
import { clipboardTextOf, csvOf } from './spreadsheet-text.ts';

type Row = { name: string; host: string; change: number };

const columns: GridColumn<Row>[] = [
  { id: 'name', title: 'Name', value: ({ name }) => name },
  { id: 'host', title: 'Host', value: ({ host }) => host },
  { id: 'change', title: 'Change', numeric: true, value: ({ change }) => change },
];

const listOf = (rows: Row[], more: Partial<GridList<Row>> = {}): GridList<Row> => ({
  label: 'Virtual machines',
  rows,
  columns,
  getRowId: ({ name }) => name,
  ...more,
});

const ROWS = [
  { name: 'WEB01', host: 'NODE2', change: 2 },
  { name: 'SQL01', host: 'NODE1', change: -1 },
  { name: 'WEB02', host: 'NODE1', change: 7 },
];

const nameAs = (name: string): string => textTableOf(listOf([{ name, host: '', change: 0 }]))[1][0];

describe('a list as a table', () => {
  it('given a filter, an order and a hidden column, then the table has what the list shows', () => {
    const sort = { column: 'change', descending: true };
    expect(textTableOf(listOf(ROWS, { filterText: 'web', sort, hiddenColumns: ['host'] }))).toEqual([
      ['Name', 'Change'],
      ['WEB02', '7'],
      ['WEB01', '2'],
    ]);
  });

  it('given groups by a hidden column, then that column stands in for their headings', () => {
    const table = textTableOf(listOf(ROWS, { groupBy: 'host', hiddenColumns: ['host', 'change'] }));
    expect(table.map(String)).toEqual(['Name,Host', 'SQL01,NODE1', 'WEB02,NODE1', 'WEB01,NODE2']);
  });

  it('given a selection, then only its rows are copied, and a negative amount stays a number', () => {
    expect(clipboardTextOf(textTableOf(listOf(ROWS), new Set(['SQL01'])))).toBe(
      'Name\tHost\tChange\r\nSQL01\tNODE1\t-1',
    );
  });

  it.each(['=1+1', '+SUM(A1)', '-2+3', '@A1', ' =A1', '＝A1', '007', '1E5', '1-2', '12:30', 'MAR1', 'TRUE'])(
    'given the name %s, which a spreadsheet would run or convert, then it is marked as text',
    (name) => expect(nameAs(name)).toBe(`'${name}`),
  );

  it.each(['VM-01', '2008R2', 'MARKETING', 'May', 'Büro 1'])(
    'given the name %s, then it is unchanged',
    (name) => expect(nameAs(name)).toBe(name),
  );

  it('given commas and quotes in a name, then the file keeps it in one cell', () => {
    expect(csvOf(textTableOf(listOf([{ name: 'a,"b"', host: 'ü', change: 1 }])))).toBe(
      '\uFEFFName,Host,Change\r\n"a,""b""",ü,1\r\n',
    );
  });
});
