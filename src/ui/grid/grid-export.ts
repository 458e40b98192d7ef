/** Copies a list, or saves it as a CSV file, and returns what to tell the user. */
import { formatQuantity } from '../../format/format.ts';
import { toClipboard } from '../clipboard.ts';
import { download } from '../download.ts';
import type { Notice } from '../notices.tsx';
import { clipboardTextOf, csvOf, tableOf } from './grid-table.ts';
import type { GridList } from './grid-types.ts';

export const saveList = <Row extends object>(list: GridList<Row>): void =>
  download(list.label, new Blob([csvOf(tableOf(list))], { type: 'text/csv;charset=utf-8' }), 'csv');

/** A page that was loaded over plain HTTP has no clipboard, but may still answer the Copy command. */
const byCommand = (text: string): boolean => {
  const write = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', write);
  // oxlint-disable-next-line typescript/no-deprecated
  const isCopied = 'execCommand' in document && document.execCommand('copy');
  document.removeEventListener('copy', write);
  return isCopied;
};

/** `only`: the ids of the rows to copy; without it, all of them. */
export const copyList = async <Row extends object>(
  list: GridList<Row>,
  only?: ReadonlySet<string>,
): Promise<Notice> => {
  const table = tableOf(list, only);
  const text = clipboardTextOf(table);
  if ((await toClipboard(text)) || byCommand(text))
    return {
      kind: 'info',
      title: `Copied ${formatQuantity(table.length - 1, 'row')}`,
      text: 'The clipboard has a table that you can paste into a spreadsheet.',
    };
  return {
    kind: 'error',
    title: 'The list was not copied',
    text: 'The browser does not let this page use the clipboard.',
    action: { label: 'Save as CSV', run: () => saveList(list) },
  };
};
