/** Reads an Excel workbook, after checking that it stays within the limits when it is unpacked and laid out. */
import { strFromU8, strToU8, Unzip, UnzipInflate, zipSync } from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import { checkLimit, cleanCell, Unreadable, type Cell, type Sheet } from './sheet.ts';

export type WorkbookOptions = {
  /** Given the names of all sheets, returns those that are read as empty, without being unpacked. */
  skipped?: (names: string[]) => string[];
  /** Instead of the usual limit. */
  unpackedBytes?: number;
};

/** Deflate expands at most about 1,000 times, so one step adds no more than 16 MB. */
const STEP = 16_384;
const EXCEL_ROWS = 1_048_576;

const notAWorkbook = () =>
  new Unreadable({
    reason: 'The file is damaged, or is another kind of archive than an Excel workbook.',
    next: 'Save the table as an Excel workbook (.xlsx) or as CSV UTF-8.',
  });

/** Counts the bytes as they come out, because the sizes in the headers of an archive can be false. */
const unpack = (bytes: Uint8Array, isWanted: (part: string) => boolean, most?: number) => {
  const parts = new Map<string, Uint8Array<ArrayBuffer>[]>();
  let total = 0;
  let failure: Error | null = null;
  const archive = new Unzip((file) => {
    if (!/^xl\/.*\.(xml|rels)$/.test(file.name) || !isWanted(file.name)) return;
    const chunks: Uint8Array<ArrayBuffer>[] = [];
    parts.set(file.name, chunks);
    file.ondata = (error, chunk) => {
      if (error) failure = error;
      else total += chunks[chunks.push(chunk) - 1].length;
    };
    file.start();
  });
  archive.register(UnzipInflate);
  for (let at = 0; at < bytes.length && failure === null; at += STEP) {
    archive.push(bytes.subarray(at, at + STEP), at + STEP >= bytes.length);
    checkLimit('unpackedBytes', total, most);
  }
  if (failure !== null) throw notAWorkbook();
  return parts;
};

const INDEX = ['xl/workbook.xml', 'xl/_rels/workbook.xml.rels'];
const EMPTY_SHEET = '<worksheet><sheetData/></worksheet>';

const attributeOf = (tag: string, name: string): string =>
  new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1] ?? '';

const skippedParts = async (bytes: Uint8Array, { skipped }: WorkbookOptions): Promise<Set<string>> => {
  if (skipped === undefined) return new Set();
  const parts = unpack(bytes, (part) => INDEX.includes(part));
  const [book, links] = await Promise.all(INDEX.map((part) => new Blob(parts.get(part)).text()));
  const sheets = book.match(/<(?:\w+:)?sheet\s[^<>]*>/g) ?? [];
  const names = new Set(skipped(sheets.map((tag) => attributeOf(tag, 'name'))));
  const ids = new Set(
    sheets.filter((tag) => names.has(attributeOf(tag, 'name'))).map((tag) => attributeOf(tag, '\\w+:id')),
  );
  const targets = (links.match(/<Relationship\s[^<>]*>/g) ?? []).filter((tag) =>
    ids.has(attributeOf(tag, 'Id')),
  );
  return new Set(targets.map((tag) => attributeOf(tag, 'Target').replace(/^(\/?xl\/)?/, 'xl/')));
};

const ADDRESSED = /<(?:\w+:)?(row|c)\s(?:[^<>]*?\s)?r\s*=\s*["']([A-Z]{0,3})([^"'<>]*)["'][^<>]*>/g;

const columnNumber = (letters: string): number =>
  letters === '' ? 0 : 26 * columnNumber(letters.slice(0, -1)) + letters.charCodeAt(letters.length - 1) - 64;

/** Rows times columns of a sheet. The library fills that rectangle, so a single far cell could use all memory. */
const checkedArea = (xml: string): number => {
  let [rows, columns] = [0, 0];
  for (const [tag, kind, letters, row] of xml.matchAll(ADDRESSED)) {
    if (!(Number(row) <= EXCEL_ROWS && Number.isInteger(Number(row)))) throw notAWorkbook();
    // Rows and cells that have only formatting do not count.
    if (kind === 'row' || tag.endsWith('/>')) continue;
    [rows, columns] = [Math.max(rows, Number(row)), Math.max(columns, columnNumber(letters))];
    checkLimit('rows', rows);
    checkLimit('columns', columns);
  }
  return rows * columns;
};

/** The library would read an error such as #N/A as an empty cell. */
const withErrorsAsText = (xml: string): string => xml.replaceAll(/(<(?:\w+:)?c\s[^<>]*?\bt=)"e"/g, '$1"str"');

/**
 * Packs the checked parts again without compression. The library then sees only those, and starts no workers from `blob:`
 * addresses to inflate them, which the content policy forbids.
 */
const checkedArchive = async (bytes: Uint8Array, options: WorkbookOptions): Promise<Uint8Array> => {
  const skipped = await skippedParts(bytes, options);
  const files: Record<string, Uint8Array> = Object.fromEntries(
    [...skipped].map((part) => [part, strToU8(EMPTY_SHEET)]),
  );
  let cells = 0;
  for (const [name, chunks] of unpack(bytes, (part) => !skipped.has(part), options.unpackedBytes)) {
    files[name] = new Uint8Array(await new Blob(chunks).arrayBuffer());
    const xml = strFromU8(files[name]);
    if (!xml.includes('sheetData')) continue;
    checkLimit('cells', (cells += checkedArea(xml)));
    if (xml.includes('t="e"')) files[name] = strToU8(withErrorsAsText(xml));
  }
  return zipSync(files, { level: 0 });
};

const cellOf = (value: unknown): Cell => {
  if (typeof value === 'number') return value;
  if (value instanceof Date) return value.toJSON()?.slice(0, 10) ?? 'a date';
  return typeof value === 'string' || typeof value === 'boolean' ? cleanCell(String(value)) : '';
};

export const readWorkbook = async (bytes: Uint8Array, options: WorkbookOptions = {}): Promise<Sheet[]> => {
  try {
    const sheets = await readXlsxFile(await checkedArchive(bytes, options));
    return sheets.map(({ sheet, data }) => ({ name: sheet, rows: data.map((row) => row.map(cellOf)) }));
  } catch (error) {
    throw error instanceof Unreadable ? error : notAWorkbook();
  }
};
