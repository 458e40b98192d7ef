/** Reads the bytes of a table as text, and refuses other formats and damaged characters. */
import { decodeText, type DecodedText } from '../parsing/decode-text.ts';
import { UnreadableTableError } from './sheet.ts';

const SAVE_AS = 'Save the table as an Excel workbook (.xlsx) or as CSV UTF-8.';

/** Signatures of unreadable formats, matched against the first bytes with one character per byte. */
const NOT_TEXT: readonly [begins: RegExp, reason: string][] = [
  [/^\xD0\xCF\p{Cc}\xE0/u, 'The file is a workbook in the old format (.xls), or is protected by a password.'],
  [/^%PDF/, 'The file is a PDF document.'],
  [/^(\xFF\xFE\0\0|\0\0\xFE\xFF)/, 'The file is saved as UTF-32, which browsers cannot read.'],
];

const checkWhole = (text: string): void => {
  if (text.includes('\0'))
    throw new UnreadableTableError({ reason: 'The file is not a table.', next: SAVE_AS });
  const damaged = text.indexOf('\uFFFD');
  if (damaged === -1) return;
  throw new UnreadableTableError({
    row: text.slice(0, damaged).split(/\r\n?|\n/).length,
    reason: 'The row contains a damaged character.',
    next: 'Type that character again, and save the table as CSV UTF-8.',
  });
};

/** The encoding is shown to the user, because Windows-1252 is a guess. */
export const decode = (bytes: Uint8Array): DecodedText => {
  const head = String.fromCharCode(...bytes.subarray(0, 8));
  const other = NOT_TEXT.find(([begins]) => begins.test(head));
  if (other) throw new UnreadableTableError({ reason: other[1], next: SAVE_AS });
  const decoded = decodeText(bytes);
  checkWhole(decoded.text);
  return decoded;
};
