/** Reads a file or pasted cells into sheets. The kind of a file follows from its content, never from its name. */
import { decode } from './decode.ts';
import { readDelimited } from './delimited.ts';
import { checkTableLimit, UnreadableTableError, type Book, type TableProblem } from './sheet.ts';
import { readWorkbook } from './workbook.ts';

export const isArchive = ([p, k, kind]: Uint8Array): boolean => p === 0x50 && k === 0x4b && kind < 9;

export const readBlobBytes = async (source: Blob): Promise<Uint8Array> => {
  try {
    return new Uint8Array(await source.arrayBuffer());
  } catch {
    throw new UnreadableTableError({ reason: 'The file could not be read.', next: 'Choose the file again.' });
  }
};

const bookOf = async (bytes: Uint8Array): Promise<Book> => {
  if (isArchive(bytes)) return { form: 'Excel workbook', sheets: await readWorkbook(bytes) };
  const { text, encoding } = decode(bytes);
  const { rows, separators } = readDelimited(text);
  return { form: `Text with ${separators}, ${encoding}`, sheets: [{ name: '', rows }] };
};

export const readBook = async (source: Blob): Promise<Book | { problem: TableProblem }> => {
  try {
    checkTableLimit('bytes', source.size);
    const book = await bookOf(await readBlobBytes(source));
    if (book.sheets.some(({ rows }) => rows.some((row) => row.some((cell) => cell !== '')))) return book;
    return { problem: { reason: 'The table is empty.', next: 'Choose a table with headings and rows.' } };
  } catch (error) {
    if (error instanceof UnreadableTableError) return { problem: error.problem };
    throw error;
  }
};
