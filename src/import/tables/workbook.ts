/** Reads an Excel workbook, and stops as soon as it exceeds a limit. */
import { Unzip, UnzipInflate } from 'fflate';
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

/** Deflate expands at most about 1,000 times, so one step adds no more than 16 MB. */
const STEP = 16_384;

const joined = (chunks: readonly Uint8Array[]): Uint8Array => {
  const whole = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return whole;
};

/**
 * Unzips the wanted parts, and returns a function that gives a part's text. Counts the bytes as they are unpacked,
 * because the sizes in an archive's headers can be false.
 */
const unpack = (bytes: Uint8Array, isWanted: (part: string) => boolean, maxBytes?: number) => {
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
    checkTableLimit('unpackedBytes', total, maxBytes);
  }
  if (failure !== null) throw notAWorkbook();
  return (part: string): string | undefined => {
    const chunks = parts.get(part);
    return chunks && new TextDecoder().decode(joined(chunks));
  };
};

const [BOOK, LINKS] = ['xl/workbook.xml', 'xl/_rels/workbook.xml.rels'];

/** Days from 1970 back to the day 0 of Excel. Workbooks of old Macs count from 1904. */
const firstDayOf = (book: string): number =>
  /^(1|true)$/.test(elementsIn(book, 'workbookPr').at(0)?.date1904 ?? '') ? -24_107 : -25_569;

const indexOf = (bytes: Uint8Array) => {
  const textOf = unpack(bytes, (part) => part === BOOK || part === LINKS);
  const book = textOf(BOOK) ?? '';
  const links = elementsIn(textOf(LINKS) ?? '', 'Relationship').map(({ Id, Type = '', Target = '' }) => ({
    id: Id,
    type: Type.split('/').at(-1),
    part: unescaped(Target).replace(/^(\/?xl\/)?/, 'xl/'),
  }));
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
  return { sheets, strings: partOf('sharedStrings'), styles: partOf('styles'), firstDay: firstDayOf(book) };
};

const sheetsIn = (bytes: Uint8Array, options: WorkbookOptions): Sheet[] => {
  const { sheets, strings, styles, firstDay } = indexOf(bytes);
  const skipped = new Set(options.skipped?.(sheets.map(({ name }) => name)));
  const wanted = new Set([
    strings,
    styles,
    ...sheets.flatMap(({ name, part }) => (skipped.has(name) ? [] : part)),
  ]);
  const textOf = unpack(bytes, (part) => wanted.has(part), options.unpackedBytes);
  const shared = {
    strings: sharedStringsIn(textOf(strings) ?? ''),
    dateStyles: dateStylesIn(textOf(styles) ?? ''),
    firstDay,
  };
  let cells = 0;
  return sheets.map(({ name, part }) => {
    const xml = skipped.has(name) ? '' : textOf(part);
    if (xml === undefined) throw notAWorkbook();
    const rows = rowsIn(xml, shared, cells);
    cells += rows.length * (rows.at(0)?.length ?? 0);
    return { name, rows };
  });
};

export const readWorkbook = (bytes: Uint8Array, options: WorkbookOptions = {}): Sheet[] => {
  try {
    return sheetsIn(bytes, options);
  } catch (error) {
    throw error instanceof UnreadableTableError ? error : notAWorkbook();
  }
};
