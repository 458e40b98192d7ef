/** The table type that every file is converted to before forms are recognized. */
import { UnreadableTableError, type Sheet } from '../../../../lib/tables/sheet.ts';
import { INVENTORY_LIMITS } from './limits.ts';

export type Table = Sheet & {
  /** Labels a row for the user, such as `line 12` or `entry 3`. The default is `row 7`. */
  rowName?: (row: number) => string;
  /** The prompt and command above the table in pasted text. */
  prompt?: string;
};

/** `stray`: lines of a paste that belong to no table. */
export type Tables = { tables: Table[]; stray: string[] };

export const checkTableCount = ({ length }: readonly unknown[]): void => {
  if (length <= INVENTORY_LIMITS.tables) return;
  throw new UnreadableTableError({
    reason: `The file has more than ${INVENTORY_LIMITS.tables} tables.`,
    next: 'Export the virtual machines of all hosts with one command, or run the collector script.',
  });
};
