/** Size limits of one import. Rows, columns and cells have the limits of every table. */
import { formatCount } from '../../../../lib/format/format.ts';
import { TABLE_LIMITS } from '../../../../lib/tables/sheet.ts';

const MB = 1_024 * 1_024;

/** The sizes leave room for vInfo with 25,000 machines and all its columns. */
export const INVENTORY_LIMITS = {
  files: 100,
  /** For all files together. */
  bytes: 64 * MB,
  /** For the sheets that are read from one workbook. */
  unpackedBytes: 128 * MB,
  /** Sheets or outputs of commands in one file. */
  tables: 500,
} as const;

export const INVENTORY_LIMITS_TEXT = `Up to ${INVENTORY_LIMITS.files} files with ${INVENTORY_LIMITS.bytes / MB} MB in all, and ${formatCount(TABLE_LIMITS.rows)} rows in a table.`;
