import type { ReactNode } from 'react';
import { explained, type ExplainedWord } from '../text/explained.tsx';
import './plain-table.css';

export type TableColumn<Row> = {
  title: string;
  cell: (row: Row) => ReactNode;
  numeric?: boolean;
  /** The term whose explanation is attached to the title. */
  word?: ExplainedWord;
};

type PlainTableProps<Row> = {
  title: string;
  rows: readonly Row[];
  /** The first column is the row header. */
  columns: readonly TableColumn<Row>[];
  rowId: (row: Row) => string;
  emptyText?: string;
};

const classOf = ({ numeric }: { numeric?: boolean }) => (numeric ? 'ui-numeric' : undefined);

/** A short table of details, without selection. For long lists, use `DataGrid`. */
export function PlainTable<Row>({ title, rows, columns, rowId, emptyText }: PlainTableProps<Row>) {
  const [first, ...others] = columns;
  return (
    <table className="ui-table">
      <caption>{title}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column.title} scope="col" className={classOf(column)}>
              {explained(column.word, column.title)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={rowId(row)}>
            <th scope="row">{first.cell(row)}</th>
            {others.map((column) => (
              <td key={column.title} className={classOf(column)}>
                {column.cell(row)}
              </td>
            ))}
          </tr>
        ))}
        {rows.length === 0 && (
          <tr>
            <td colSpan={columns.length} className="ui-table-empty">
              {emptyText ?? 'None.'}
            </td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
