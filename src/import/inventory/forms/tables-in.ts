/** Turns the bytes of a file into tables, whatever program wrote them. */
import { decode } from '../../tables/decode.ts';
import { isArchive } from '../../tables/read-book.ts';
import { Unreadable } from '../../tables/sheet.ts';
import { readWorkbook } from '../../tables/workbook.ts';
import { INVENTORY_LIMITS } from './limits.ts';
import { unstacked } from './stacked.ts';
import { checkTableCount, type Tables } from './table.ts';
import { readOutputs } from './text/outputs.ts';

const RVTOOLS_EXTRAS =
  /^(tab)?(v(CPU|Memory|Disk|Partition|Network|Floppy|CD|USB|Snapshot|Tools|Source|RP|HBA|NIC|Switch|Port|SC[_+]VMK|MultiPath|License|FileInfo|Health|MetaData)|dv(Switch|Port))$/i;

/** These sheets are most of a large export, and would take it beyond the limits. */
const extrasAmong = (names: string[]): string[] =>
  names.some((name) => /^(tab)?vInfo$/i.test(name)) ? names.filter((name) => RVTOOLS_EXTRAS.test(name)) : [];

/** `skipped`: the names of sheets that were not unpacked. */
export type FileTables = Tables & { savedAs: string; skipped: string[] };

const read = async (bytes: Uint8Array): Promise<FileTables> => {
  if (isArchive(bytes)) {
    const tables = await readWorkbook(bytes, {
      skipped: extrasAmong,
      unpackedBytes: INVENTORY_LIMITS.unpackedBytes,
    });
    return {
      tables,
      stray: [],
      savedAs: 'Excel workbook',
      skipped: extrasAmong(tables.map(({ name }) => name)),
    };
  }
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
  throw new Unreadable({
    reason: found.stray.length > 0 ? 'The text contains no table.' : 'The file is empty.',
    next: 'Choose an export with headings and rows, or copy the whole output of the command.',
  });
};
