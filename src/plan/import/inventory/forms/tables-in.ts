/** Turns the bytes of a file into tables, whatever program wrote them. */
import { decode } from '../../../../lib/tables/decode.ts';
import { isArchive } from '../../../../lib/tables/read-book.ts';
import { UnreadableTableError } from '../../../../lib/tables/sheet.ts';
import { DamagedWorkbookError } from '../../../../lib/tables/workbook-xml.ts';
import { readWorkbook } from '../../../../lib/tables/workbook.ts';
import { INVENTORY_LIMITS } from './limits.ts';
import { unstacked } from './stacked.ts';
import { checkTableCount, type Tables } from './table.ts';
import { readOutputs } from './text/outputs.ts';

const RVTOOLS_EXTRAS =
  /^(tab)?(v(Partition|Floppy|USB|Snapshot|Tools|Source|RP|HBA|Switch|SC[_+]VMK|License|FileInfo|Health|MetaData)|dv(Switch|Port))$/i;
const RVTOOLS_DEVICES = /^(tab)?v(CPU|Memory|Disk|Network|CD|NIC|Port|MultiPath)$/i;

const sheetsAmong = (names: string[], kind: RegExp): string[] =>
  names.some((name) => /^(tab)?vInfo$/i.test(name)) ? names.filter((name) => kind.test(name)) : [];

/** Sheets that were not unpacked: `skipped` are not needed, and `tooLarge` are needed but exceed the limits. */
export type FileTables = Tables & { savedAs: string; skipped: string[]; tooLarge?: string[] };

/** Skips unneeded sheets, which make up most of a large export and would push it over the limits. */
const readSheets = async (bytes: Uint8Array, withDevices: boolean): Promise<FileTables> => {
  const unread = (names: string[]) => ({
    skipped: sheetsAmong(names, RVTOOLS_EXTRAS),
    tooLarge: withDevices ? [] : sheetsAmong(names, RVTOOLS_DEVICES),
  });
  const tables = await readWorkbook(bytes, {
    skipped: (names) => Object.values(unread(names)).flat(),
    unpackedBytes: INVENTORY_LIMITS.unpackedBytes,
  });
  return { tables, stray: [], savedAs: 'Excel workbook', ...unread(tables.map(({ name }) => name)) };
};

const readWithinLimits = async (bytes: Uint8Array): Promise<FileTables> => {
  try {
    return await readSheets(bytes, true);
  } catch (error) {
    if (error instanceof DamagedWorkbookError) throw error;
    return readSheets(bytes, false);
  }
};

const read = async (bytes: Uint8Array): Promise<FileTables> => {
  if (isArchive(bytes)) return readWithinLimits(bytes);
  const { text, encoding } = decode(bytes);
  const { kinds, ...found } = readOutputs(text);
  return { ...found, savedAs: [...kinds, encoding].join(', '), skipped: [] };
};

export const tablesIn = async (bytes: Uint8Array): Promise<FileTables> => {
  const found = await read(bytes);
  const tables = found.tables
    .flatMap(unstacked)
    .filter(({ rows }) => rows.some((row) => row.some((cell) => cell !== '')));
  checkTableCount(tables);
  if (tables.length > 0) return { ...found, tables };
  throw new UnreadableTableError({
    reason: found.stray.length > 0 ? 'The text contains no table.' : 'The file is empty.',
    next: 'Choose an export with headings and rows, or copy the whole output of the command.',
  });
};
