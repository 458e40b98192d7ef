/** Copies a list, or saves it as a CSV file. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { exportData } from '../export/export-data.ts';
import { textExportRequest, type ExportRequest } from '../export/export-request.ts';
import type { Notice } from '../layout/notices.tsx';
import { textTableOf } from './grid-table.ts';
import { clipboardTextOf, csvOf } from './spreadsheet-text.ts';
import type { GridList } from './grid-types.ts';

export const csvExportRequest = <Row extends object>(list: GridList<Row>): ExportRequest =>
  textExportRequest(
    'listCsv',
    (rename) => ({
      title: rename(list.label),
      file: new Blob([csvOf(textTableOf(list, undefined, rename))], { type: 'text/csv;charset=utf-8' }),
      extension: 'csv',
    }),
    list.source,
  );

export const saveList = <Row extends object>(list: GridList<Row>) => exportData(csvExportRequest(list));

/** Copies a list, and returns the notification to show, if any. `only` limits the copy to these row ids. */
export const copyList = async <Row extends object>(
  list: GridList<Row>,
  only?: ReadonlySet<string>,
): Promise<Notice | null> => {
  let rows = 0;
  const request = textExportRequest(
    'listCopy',
    (rename) => {
      const table = textTableOf(list, only, rename);
      rows = table.length - 1;
      return { text: clipboardTextOf(table) };
    },
    list.source,
  );
  const outcome = await exportData(request);
  if (outcome === 'canceled') return null;
  if (outcome === 'sent')
    return {
      kind: 'info',
      title: `Copied ${formatQuantity(rows, 'row')}`,
      text: 'The clipboard has a table that you can paste into a spreadsheet.',
    };
  return {
    kind: 'error',
    title: 'The list was not copied',
    text: 'The browser does not let this page use the clipboard.',
    action: { label: 'Save as CSV', run: () => void saveList(list) },
  };
};
