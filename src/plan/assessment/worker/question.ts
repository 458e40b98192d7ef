/** The request and response types of an assessment of a table of servers. */
import type { Assessment } from '../model/assessment.ts';
import type { ConsolidationPrice } from '../model/price.ts';
import type { Figures } from '../../../simulation/domain/business-figures/money.ts';
import type { TableChoices } from '../../../lib/tables/fields.ts';
import type { TableReading } from '../../../lib/tables/records.ts';
import type { OtherRow } from '../../../lib/tables/rows.ts';
import type { TableProblem } from '../../../lib/tables/sheet.ts';
import type { HostsInput } from '../model/hosts.ts';

export type AssessmentQuestion = {
  /** The file name, or a label in its place. */
  title: string;
  source: Blob;
  choices: TableChoices;
  hosts: HostsInput;
  /** The prices and rates that the user has entered, of both price lists. */
  figures?: Partial<Figures> | undefined;
  /** The user has agreed to assess the table without its rows that have problems. */
  leaveOut: boolean;
};

/** The first entries of a list, and how many it has. */
export type TruncatedList<T> = { first: T[]; count: number };

export type AssessmentFindings = {
  /** The table is the user's, not the sample. */
  isOwn: boolean;
  reading: TableReading;
  /** The labels of required fields without a column. */
  missing: string[];
  problems: TruncatedList<TableProblem>;
  /** How many rows are servers, and how many have problems. */
  rows: { good: number; bad: number };
  others: TruncatedList<OtherRow>;
  /** For each field, the number of servers without a value. */
  empty: Partial<Record<string, number>>;
  /** null if there are no servers, or while problems are neither corrected nor accepted. */
  assessment: Assessment | null;
  /** The file of the proposed datacenter, or the reason why there is none. */
  datacenter: Blob | string;
  /** null without a datacenter. */
  price: ConsolidationPrice | null;
};

export type AssessmentAnswer = AssessmentFindings | { problem: TableProblem };
