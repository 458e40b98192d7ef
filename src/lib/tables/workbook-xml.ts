/** Reads the values from the XML of a workbook (ECMA-376, SpreadsheetML). */
import { Parser } from 'saxen';
import { checkTableLimit, cleanCell, UnreadableTableError, type Cell } from './sheet.ts';

const EXCEL_ROWS = 1_048_576;

export class DamagedWorkbookError extends UnreadableTableError {}

export const notAWorkbook = () =>
  new DamagedWorkbookError({
    reason: 'The file is damaged, or is another kind of archive than an Excel workbook.',
    next: 'Save the table as an Excel workbook (.xlsx) or as CSV UTF-8.',
  });

const ENTITIES: Partial<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/**
 * Decodes XML entities, and escapes such as `_x000D_`, which Excel writes for characters that XML does not allow. The
 * decoder of saxen garbles characters above U+FFFF.
 */
export const unescaped = (text: string): string =>
  text.replaceAll(
    /&(?:#x([\da-f]{1,6})|#(\d{1,7})|(\w{2,4}));|_x([\da-f]{4})_/gi,
    (all, ...found: (string | undefined)[]) => {
      const [hex, decimal, name, own] = found;
      if (name !== undefined) return ENTITIES[name] ?? all;
      const code = decimal === undefined ? Number.parseInt(hex ?? own!, 16) : Number(decimal);
      return code <= 0x10_ff_ff ? String.fromCodePoint(code) : all;
    },
  );

type Attributes = Partial<Record<string, string>>;

/** Names have no namespace. `close` gets the values (`v`) and texts (`t`) since the last cell or string began. */
type Visitor = {
  open?: (name: string, attributes: () => Attributes) => void;
  close?: (name: string, text: string) => void;
};

const localName = (name: string): string => name.slice(name.indexOf(':') + 1);

const CDATA_OR_TAG = /<!\[CDATA\[.*?(?:\]\]>|$)|(<\w(?:"[^"<]*"|'[^'<]*'|[^"'<>])*>)/gs;
const VALUE_OR_EQUALS = /("[^"]*"|'[^']*')|(?<!\s)\s*=\s*/g;

/** Removes spaces around the `=` of attributes, which XML allows and saxen does not. Excel writes none. */
const withPlainAttributes = (xml: string): string =>
  /=(?:\s+|(?<=\s=))["']/.test(xml)
    ? xml.replaceAll(CDATA_OR_TAG, (all, tag?: string) =>
        tag === undefined ? all : tag.replaceAll(VALUE_OR_EQUALS, (_, value?: string) => value ?? '='),
      )
    : xml;

/** Throws if the XML is damaged. `rPh` holds the pronunciation of Japanese text, and is skipped. */
const walk = (xml: string, { open, close }: Visitor): void => {
  if (xml === '') return;
  let [text, isInValue, isPhonetic] = ['', false, false];
  new Parser()
    .on('openTag', (tag, attributes) => {
      const name = localName(tag);
      if (name === 'c' || name === 'si') text = '';
      isPhonetic ||= name === 'rPh';
      isInValue = name === 'v' || (name === 't' && !isPhonetic);
      open?.(name, attributes);
    })
    .on('text', (part) => {
      if (isInValue) text += /&|_x/.test(part) ? unescaped(part) : part;
    })
    .on('cdata', (part) => {
      if (isInValue) text += part;
    })
    .on('closeTag', (tag) => {
      const name = localName(tag);
      isInValue = false;
      isPhonetic &&= name !== 'rPh';
      close?.(name, text);
    })
    // The parser would skip an attribute that it cannot read, and a cell would lose its type or its address.
    .on('warn', () => {
      throw notAWorkbook();
    })
    .parse(withPlainAttributes(xml));
};

/** Returns the attributes of the elements with this name. With `within`, only of those inside that element. */
export const elementsIn = (xml: string, wanted: string, within?: string): Attributes[] => {
  const elements: Attributes[] = [];
  let isWithin = within === undefined;
  walk(xml, {
    open: (name, attributes) => {
      isWithin ||= name === within;
      if (isWithin && name === wanted) elements.push(attributes());
    },
    close: (name) => (isWithin &&= name !== within),
  });
  return elements;
};

export const sharedStringsIn = (xml: string): string[] => {
  const strings: string[] = [];
  walk(xml, { close: (name, text) => name === 'si' && strings.push(cleanCell(text)) });
  return strings;
};

const BUILT_IN_DATES = /^(1[4-9]|2[0-27-9]|3[0-6]|4[5-7]|5[0-8])$/;

/** For each style of a cell, whether it shows a number as a date or a time. */
export const dateStylesIn = (xml: string): boolean[] => {
  const codes = new Map(elementsIn(xml, 'numFmt').map((it) => [it.numFmtId, unescaped(it.formatCode ?? '')]));
  return elementsIn(xml, 'xf', 'cellXfs').map(({ numFmtId: id = '' }) => {
    const code = codes
      .get(id)
      ?.slice(0, 255)
      .replaceAll(/"[^"]*"|[\\_*].|\[[^\]]*\]|General/gi, '');
    return code === undefined
      ? BUILT_IN_DATES.test(id)
      : /[dmyhs]/i.test(code) && !/[#?]|^[^.,]*0/.test(code);
  });
};

/** `firstDay`: the workbook's day 0, in days since 1970. */
export type WorkbookContext = {
  strings: readonly string[];
  dateStyles: readonly boolean[];
  firstDay: number;
};

const cellOf = (text: string, type: string, style: number, shared: WorkbookContext): Cell => {
  if (text === '') return '';
  if (type === 's') {
    const string = shared.strings[Number(text)] as string | undefined;
    if (string === undefined) throw notAWorkbook();
    return string;
  }
  if (type === 'b') return text === '1' || text === 'true' ? 'true' : 'false';
  if (type === 'd') return text.slice(0, 10);
  const number = type === 'n' ? Number(text) : NaN;
  // An error such as #N/A is text, too.
  if (!Number.isFinite(number)) return cleanCell(text);
  if (!shared.dateStyles[style]) return number;
  return new Date((number + shared.firstDay) * 86_400_000).toJSON()?.slice(0, 10) ?? 'a date';
};

/** Returns the row and the column of an address such as `AB12`, from 1. The address of a row has the column 0. */
const placeOf = (address: string): [row: number, column: number] => {
  let [at, column] = [0, 0];
  for (; address[at] >= 'A' && address[at] <= 'Z'; at += 1)
    column = 26 * column + address.charCodeAt(at) - 64;
  const row = Number(address.slice(at));
  if (!Number.isInteger(row) || row < 1 || row > EXCEL_ROWS) throw notAWorkbook();
  return [row, column];
};

/**
 * Returns a sheet's rows, padded to equal length. Rows and cells with only formatting do not count. `used`: the number
 * of cells in other sheets.
 */
export const rowsIn = (xml: string, shared: WorkbookContext, used: number): Cell[][] => {
  const rows: Cell[][] = [];
  let [row, column, width] = [0, 0, 0];
  let current: Attributes = {};
  const store = (cell: Cell) => {
    if (row < 1 || column < 1) throw notAWorkbook();
    if (row > rows.length || column > width) {
      width = Math.max(width, column);
      checkTableLimit('rows', row);
      checkTableLimit('columns', width);
      checkTableLimit('cells', used + Math.max(row, rows.length) * width);
      while (rows.length < row) rows.push([]);
    }
    const cells = rows[row - 1];
    while (cells.length < column - 1) cells.push('');
    cells[column - 1] = cell;
  };
  walk(xml, {
    // A row or cell without an address follows the previous one.
    open: (name, attributes) => {
      if (name !== 'c' && name !== 'row') return;
      current = attributes();
      if (current.r !== undefined) [row, column] = placeOf(current.r);
      else [row, column] = name === 'c' ? [row, column + 1] : [row + 1, 0];
    },
    close: (name, text) => {
      const cell = name === 'c' ? cellOf(text, current.t ?? 'n', Number(current.s ?? 0), shared) : '';
      if (cell !== '') store(cell);
    },
  });
  for (const cells of rows) while (cells.length < width) cells.push('');
  return rows;
};
