/** Recognizes the columns of a list by their values, where the vocabulary does not know their headings. */
import { compact } from '../../../../lib/tables/fields.ts';
import type { TableLayout } from '../../../../lib/tables/layout.ts';
import { NO_VALUE } from '../../../../lib/tables/records.ts';
import type { Cell } from '../../../../lib/tables/sheet.ts';
import { headingWordsOf } from './contradictions.ts';
import type { Table } from './table.ts';
import { lookUpWord, powerStates } from './values.ts';

const SAMPLE_ROWS = 200;

/** Returns the first values of a column. */
export const firstValuesIn = ({ rows }: Table, headingRow: number, column: number): string[] =>
  rows
    .slice(headingRow, headingRow + SAMPLE_ROWS)
    .map((cells) => String(cells[column] ?? ''))
    .filter((it) => !NO_VALUE.test(it));

/** Allows for notes, totals and typing errors. */
export const isMostly = (values: readonly string[], fits: (value: string) => boolean): boolean =>
  3 * values.filter(fits).length >= Math.max(1, 2 * values.length);

const SYSTEM =
  /^(microsoft |ms )?win(dows)? ?(server |srv )?(\d|xp|vista|server$)|^windows$|^(\S+ ){0,4}(linux|ubuntu|debian|centos|rhel|sles|suse|freebsd|solaris|photon)(?![a-z])/i;

export const isSystem = (value: string): boolean => SYSTEM.test(value);

/** The things beside a computer's size, place and state that lists keep columns about. */
const OTHER_SUBJECT =
  /\b(nics?|mac|ip(v\d)?|vlan|ports?|serial|uuid|tags?|owner|contact|department|environment|edition|phone|date|year|warranty|price|cost|rack|notes?|comments?|description|backup|monitoring|tools|licen[cs]e|template|target|planned)\b/;

export const isAboutOther = (heading: Cell): boolean => OTHER_SUBJECT.test(headingWordsOf(heading));

const STATES = powerStates();
const ABOUT_POWER = /^(vm|server|machine|guest|current|run)?(power(?!sav|man|plan|sup)|stat|etat|estado)/;

const TESTS: Record<string, (values: readonly string[], heading: string) => boolean> = {
  // On and Off can also be those of a firewall, and a machine that is wrongly taken to be off gets no host.
  power: (values, heading) =>
    isMostly(values, (it) => lookUpWord(it, STATES) !== undefined) &&
    (ABOUT_POWER.test(heading) || values.some((it) => /^powered ?o(n|ff)$/i.test(it))),
  system: (values, heading) => isMostly(values, isSystem) && !/host|hypervisor|^new/.test(heading),
};

/** Returns a column for each fact that has none, if the values of a free column leave no doubt. The fullest one wins. */
export const columnsByValues = (table: Table, { headings, headingRow, columns }: TableLayout) => {
  const lacking = Object.keys(TESTS).filter((key) => columns[key] === null);
  const free = (lacking.length > 0 ? [...headings.keys()] : [])
    .filter((i) => !Object.values(columns).includes(i) && !isAboutOther(headings[i]))
    .map((column) => ({ column, values: firstValuesIn(table, headingRow, column) }))
    .toSorted((a, b) => b.values.length - a.values.length);
  return Object.fromEntries(
    lacking.map((key) => [
      key,
      free.find(({ column, values }) => TESTS[key](values, compact(headings[column])))?.column ?? null,
    ]),
  );
};
