/** Finds sheets and columns by the exact headings of `columns.ts`, before similar headings are tried. */
import { compact, type TableChoices, type TableFields } from '../../../../lib/tables/fields.ts';
import { tableLayoutOf } from '../../../../lib/tables/layout.ts';
import type { Cell } from '../../../../lib/tables/sheet.ts';
import { headingsIn, OF_OTHER_SHEETS, unreadIn, type KnownSheet } from './columns.ts';
import type { TableForm } from './form.ts';

const loosely = (heading: Cell): string => String(heading).toLowerCase().replaceAll(' ', '');

/**
 * Finds a column, trying the exact spelling first: a custom attribute can have the same heading, often in another
 * letter case.
 */
const columnIndexOf = (wanted: string, headings: readonly Cell[], isLast: boolean): number | undefined =>
  [String, loosely]
    .flatMap((spelled) =>
      headingsIn(wanted).map((one) =>
        headings[isLast ? 'findLastIndex' : 'findIndex']((it) => spelled(it) === spelled(one)),
      ),
    )
    .find((index) => index !== -1);

/**
 * Maps fields to columns. A field whose exact heading is missing takes a similar one, unless that is a known unread
 * column.
 */
export const columnsOf = (
  sheet: KnownSheet,
  fields: TableFields,
  headings: readonly Cell[],
  chosen: TableChoices['columns'] = {},
): TableChoices['columns'] => {
  const exact = Object.fromEntries(
    Object.entries(sheet.read).flatMap(([key, wanted]) => {
      const index = columnIndexOf(wanted, headings, fields[key].last === true);
      return index === undefined || Object.values(chosen).includes(index) ? [] : [[key, index]];
    }),
  );
  const columns = { ...exact, ...chosen };
  const unread = new Set(unreadIn(sheet).map(compact));
  const rows = [headings.map((it) => (unread.has(compact(it)) ? '' : it))];
  return tableLayoutOf({ form: '', sheets: [{ name: '', rows }] }, fields, {
    sheet: 0,
    headingRow: 1,
    columns,
  }).columns;
};

/** This many exact headings are no coincidence. */
const MIN_EXACT_HEADINGS = 10;
const MIN_OTHER_SHEET_HEADINGS = 4;

/**
 * Returns the form of a sheet that was exported whole, or `extra` for an RVTools sheet that is not read. Custom
 * attributes do not matter: one called Memory does not turn vDisk into vInfo.
 */
export const wholeSheetOf = (
  headings: readonly Cell[],
  forms: readonly TableForm[],
): TableForm | 'extra' | undefined => {
  if (headings.length < MIN_EXACT_HEADINGS) return undefined;
  const own = new Set(headings);
  const count = (all: readonly string[]) => all.filter((it) => own.has(it)).length;
  const whole = forms.flatMap((form) => {
    const { sheet } = form;
    if (!sheet?.needs.every((key) => count(headingsIn(sheet.read[key])) > 0)) return [];
    const all = [...Object.values(sheet.read).flatMap(headingsIn), ...unreadIn(sheet)];
    return count(all) >= MIN_EXACT_HEADINGS ? { form, all, count: count(all) } : [];
  });
  const best = whole.toSorted((a, b) => b.count - a.count).at(0);
  const others = OF_OTHER_SHEETS.map((list) =>
    count(headingsIn(list).filter((it) => !best?.all.includes(it))),
  );
  // A user may have copied columns of those sheets into vInfo, which then matches far more than the headings that all
  // sheets share.
  const isExtra =
    own.has('VM') &&
    Math.max(...others) >= MIN_OTHER_SHEET_HEADINGS &&
    (best?.count ?? 0) < 2 * MIN_EXACT_HEADINGS;
  return isExtra && own.has('VI SDK Server') ? 'extra' : best?.form;
};
