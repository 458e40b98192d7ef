/** Reads an Excel workbook, and stops as soon as it exceeds a limit. */
import { Uint8ArrayReader, ZipReader, type FileEntry } from '@zip.js/zip.js/lib/zip-core-custom.js';
import { checkTableLimit, UnreadableTableError, type Sheet } from './sheet.ts';
import {
  dateStylesIn,
  elementsIn,
  notAWorkbook,
  rowsIn,
  sharedStringsIn,
  unescaped,
} from './workbook-xml.ts';

export type WorkbookOptions = {
  /** Given the names of all sheets, returns those that are read as empty, without being unpacked. */
  skipped?: (names: string[]) => string[];
  /** Overrides the default limit. */
  unpackedBytes?: number;
};

/** The files of an archive by name. */
type Parts = ReadonlyMap<string, FileEntry>;

/** Programs differ in how they fill the headers of an archive, so only sizes and checksums decide what is damaged. */
const ZIP_OPTIONS = { checkCrc32: true, strictness: 'tolerant', useWebWorkers: false } as const;

const partsIn = async (bytes: Uint8Array): Promise<Parts> => {
  const entries = await new ZipReader(new Uint8ArrayReader(bytes), ZIP_OPTIONS).getEntries();
  return new Map(entries.flatMap((entry) => (entry.directory ? [] : [[entry.filename, entry]])));
};

/** Checks the limit before anything is unpacked. zip.js stops at a part that exceeds the size in its header. */
const checkSize = (parts: Parts, names: readonly string[], maxBytes?: number): void => {
  const bytes = names.reduce((sum, name) => sum + (parts.get(name)?.uncompressedSize ?? 0), 0);
  checkTableLimit('unpackedBytes', bytes, maxBytes);
};

const textOf = async (parts: Parts, name: string): Promise<string> =>
  new TextDecoder().decode(await parts.get(name)?.arrayBuffer());

const [BOOK, LINKS] = ['xl/workbook.xml', 'xl/_rels/workbook.xml.rels'];

/** Days from 1970 back to the day 0 of Excel. Workbooks of old Macs count from 1904. */
const firstDayOf = (book: string): number =>
  /^(1|true)$/.test(elementsIn(book, 'workbookPr').at(0)?.date1904 ?? '') ? -24_107 : -25_569;

const indexOf = async (parts: Parts) => {
  checkSize(parts, [BOOK, LINKS]);
  const book = await textOf(parts, BOOK);
  const links = elementsIn(await textOf(parts, LINKS), 'Relationship').map(
    ({ Id, Type = '', Target = '' }) => ({
      id: Id,
      type: Type.split('/').at(-1),
      part: unescaped(Target).replace(/^(\/?xl\/)?/, 'xl/'),
    }),
  );
  const byId = new Map(links.map((it) => [it.id, it]));
  const partOf = (type: string) => links.find((it) => it.type === type)?.part ?? `xl/${type}.xml`;
  // Skips sheets that are charts.
  const sheets = elementsIn(book, 'sheet').flatMap(({ name = '', ...others }) => {
    const link = byId.get(Object.entries(others).find(([key]) => key.endsWith(':id'))?.[1]);
    return link?.type === 'worksheet' ? { name: unescaped(name), part: link.part } : [];
  });
  // Sheets must not share a part, which would otherwise be read once for each of them.
  if (sheets.length === 0 || new Set(sheets.map(({ part }) => part)).size < sheets.length)
    throw notAWorkbook();
  // Names have no checksum. Without its styles, a workbook would have numbers in place of its dates.
  if ([...sheets, ...links.filter(({ type }) => type === 'styles')].some(({ part }) => !parts.has(part)))
    throw notAWorkbook();
  return { sheets, strings: partOf('sharedStrings'), styles: partOf('styles'), firstDay: firstDayOf(book) };
};

const sheetsIn = async (parts: Parts, options: WorkbookOptions): Promise<Sheet[]> => {
  const { sheets, strings, styles, firstDay } = await indexOf(parts);
  const skipped = new Set(options.skipped?.(sheets.map(({ name }) => name)));
  const wanted = sheets.flatMap(({ name, part }) => (skipped.has(name) ? [] : part));
  checkSize(parts, [strings, styles, ...wanted], options.unpackedBytes);
  const shared = {
    strings: sharedStringsIn(await textOf(parts, strings)),
    dateStyles: dateStylesIn(await textOf(parts, styles)),
    firstDay,
  };
  const read: Sheet[] = [];
  let cells = 0;
  for (const { name, part } of sheets) {
    const rows = skipped.has(name) ? [] : rowsIn(await textOf(parts, part), shared, cells);
    cells += rows.length * (rows.at(0)?.length ?? 0);
    read.push({ name, rows });
  }
  return read;
};

export const readWorkbook = async (bytes: Uint8Array, options: WorkbookOptions = {}): Promise<Sheet[]> => {
  try {
    return await sheetsIn(await partsIn(bytes), options);
  } catch (error) {
    throw error instanceof UnreadableTableError ? error : notAWorkbook();
  }
};
