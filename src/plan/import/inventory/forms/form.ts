/** A form describes one kind of table: how its headings identify it, which columns it has, and how each row is read. */
import type { TableFields, TableRecord } from '../../../../lib/tables/fields.ts';
import type { Platform } from '../inventory.ts';
import type { KnownSheet } from './columns.ts';
import type { Facts, FactOrigin } from './facts.ts';
import type { FindingCollector } from './findings.ts';
import type { Vocabulary } from './values.ts';

/** Tests on a candidate heading row. Patterns match whole headings, as normalized by `compact`. */
export type HeadingClues = {
  /** Whether every pattern matches a heading. A heading that begins with a number sign also matches with `#` in front. */
  has: (...patterns: string[]) => boolean;
  /** Whether a heading begins with this name of a property, which has no spaces. */
  hasProperty: (name: string) => boolean;
  /** Returns the first value below a heading. */
  first: (pattern: string) => string;
  /** The last cmdlet with the verb Get in the prompt above, in lowercase. */
  command: string;
};

export type RowContext = {
  facts: Facts;
  findings: FindingCollector;
  origin: FactOrigin;
  /** The row's location, as shown to the user. */
  place: string;
  hasColumn: (field: string) => boolean;
  isList: boolean;
  /** The computer and cluster named in the prompt above the table. */
  asked: { computer: string | null; cluster: string | null };
  /** Returns null for a word that the vocabulary lacks, and reports it. */
  meaning: <T>(text: string | null, vocabulary: Vocabulary<T>) => T | null;
};

export type TableForm<F extends TableFields = TableFields> = {
  title: string;
  platform: Platform | null;
  fits: (clues: HeadingClues) => boolean;
  fields: F;
  /** The exact headings of its fields, and its other columns. */
  sheet?: KnownSheet;
  /** What its rows are. A row without a name is left out, unless it is a machine with a state, system or host. */
  lists?: 'machines' | 'hosts';
  /** The table is written by hand, so it has no known headings. */
  isList?: true;
  read(record: TableRecord<F>, at: RowContext): void;
};

/**
 * Defines a form, and infers its record type from the fields. The cast is safe, because `readTable` builds records from
 * the same fields.
 */
export const form = <const F extends TableFields>(described: TableForm<F>): TableForm =>
  described as unknown as TableForm;
