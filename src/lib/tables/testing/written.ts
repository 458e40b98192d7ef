/** Writes tables in the formats that users and their programs save. */
import { strToU8, zipSync } from 'fflate';
import { columnLetters, type Cell } from '../sheet.ts';

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

const cellXml = (cell: Cell, address: string): string => {
  if (cell === '') return '';
  if (typeof cell === 'number') return `<c r="${address}"><v>${cell}</v></c>`;
  if (cell === '#N/A') return `<c r="${address}" t="e"><v>#N/A</v></c>`;
  return `<c r="${address}" t="inlineStr"><is><t>${escaped(cell)}</t></is></c>`;
};

const rowXml = (cells: readonly Cell[], i: number): string =>
  `<row r="${i + 1}">${cells.map((cell, column) => cellXml(cell, columnLetters(column) + (i + 1))).join('')}</row>`;

const RELATIONS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

/** Builds a workbook. Each sheet is given as rows or as their XML. */
export const workbookOf = (sheets: Record<string, readonly Cell[][] | string>): Uint8Array<ArrayBuffer> => {
  const all = Object.entries(sheets);
  const names = all.map(([name], i) => `<sheet name="${name}" sheetId="${i + 1}" r:id="r${i}"/>`);
  const links = all.map(
    (_, i) => `<Relationship Id="r${i}" Type="${RELATIONS}/worksheet" Target="worksheets/${i}.xml"/>`,
  );
  const parts = [
    ['xl/workbook.xml', `<workbook xmlns:r="${RELATIONS}"><sheets>${names.join('')}</sheets></workbook>`],
    ['xl/_rels/workbook.xml.rels', `<Relationships>${links.join('')}</Relationships>`],
    ...all.map(([, rows], i) => [
      `xl/worksheets/${i}.xml`,
      `<worksheet><sheetData>${typeof rows === 'string' ? rows : rows.map(rowXml).join('')}</sheetData></worksheet>`,
    ]),
  ];
  return zipSync(Object.fromEntries(parts.map(([name, xml]) => [name, strToU8(xml)])), { level: 1 });
};

export const ENCODINGS = {
  'UTF-8': (text: string) => Buffer.from(text),
  'UTF-8 with a mark': (text: string) => Buffer.from(`\uFEFF${text}`),
  'UTF-16LE': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'UTF-16BE': (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'Windows-1252': (text: string) => Buffer.from(text, 'latin1'),
};

export type TextStyle = {
  separator: string;
  lineEnd: string;
  quotesAll: boolean;
  decimalMark: string;
  thousands: string;
};

export const textOf = (rows: readonly Cell[][], style: TextStyle): string => {
  const numberText = (value: number): string => {
    const [whole, ...fraction] = String(value).split('.');
    return [whole.replaceAll(/\B(?=(\d{3})+$)/g, style.thousands), ...fraction].join(style.decimalMark);
  };
  const cellText = (cell: Cell): string => {
    const text = typeof cell === 'number' ? numberText(cell) : cell;
    const isQuoted = style.quotesAll || text.includes(style.separator) || text.includes('"');
    return isQuoted ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return rows.map((row) => row.map(cellText).join(style.separator) + style.lineEnd).join('');
};
