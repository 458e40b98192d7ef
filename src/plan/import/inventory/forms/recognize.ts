/** Finds the form of a table by its headings, never by the name of its file or sheet. */
import { compact } from '../../../../lib/tables/fields.ts';
import { filledIn, SEARCHED_ROWS } from '../../../../lib/tables/layout.ts';
import { UnreadableTableError, type Cell } from '../../../../lib/tables/sheet.ts';
import { CLUSTER_CMDLETS } from './cluster-cmdlets.ts';
import { COLLECTED } from './collected.ts';
import { wholeSheetOf } from './exact-columns.ts';
import type { HeadingClues, TableForm } from './form.ts';
import { AZURE_MIGRATE } from './lists.ts';
import { LIVE_OPTICS } from './live-optics.ts';
import { MACHINE_CMDLETS } from './machine-cmdlets.ts';
import { PROXMOX } from './proxmox.ts';
import { RVTOOLS_DEVICES } from './rvtools-devices.ts';
import { isOfRvTools, POWERCLI_FORMS, RVTOOLS_FORMS } from './rvtools.ts';
import type { Table } from './table.ts';

/** The first matching form wins. */
const FORMS: readonly TableForm[] = [
  AZURE_MIGRATE,
  PROXMOX,
  ...POWERCLI_FORMS,
  ...RVTOOLS_FORMS,
  ...RVTOOLS_DEVICES,
  ...LIVE_OPTICS,
  ...COLLECTED,
  ...MACHINE_CMDLETS,
  ...CLUSTER_CMDLETS,
];

/** Forms that are matched as whole sheets, because only RVTools has custom attributes. */
const WHOLE_SHEETS = [...RVTOOLS_FORMS, ...RVTOOLS_DEVICES];

const cluesOf = (headings: readonly Cell[], below: readonly Cell[], command: string): HeadingClues => {
  const names = headings.map(compact);
  const all = [
    ...names,
    ...names.filter((_, i) => String(headings[i]).startsWith('#')).map((it) => `#${it}`),
  ].join('\n');
  const whole = (pattern: string) => new RegExp(`^(${pattern})$`, 'm');
  return {
    has: (...patterns) => patterns.every((pattern) => whole(pattern).test(all)),
    hasProperty: (name) => headings.some((it) => String(it).toLowerCase().startsWith(name)),
    first: (pattern) => String(below[names.findIndex((name) => whole(pattern).test(name))] ?? ''),
    command,
  };
};

/**
 * Returns the cmdlet that printed the table: the last one outside of parentheses. Empty if the line has several
 * commands.
 */
const commandIn = (prompt: string): string => {
  const line = prompt.slice(0, 2_000).replaceAll(/\([^()]*\)|@\{[^{}]*(\{[^{}]*\}[^{}]*)*\}/g, '');
  return line.includes(';')
    ? ''
    : (line
        .toLowerCase()
        .match(/\bget-\w+/g)
        ?.at(-1) ?? '');
};

/** `extra`: an RVTools sheet with no needed data. `rvtools`: probably such a sheet. */
export type RecognizedTable = { headingRow: number } & (
  | { form: TableForm }
  | { form: null; is: 'extra' | 'rvtools' | 'unknown' }
);

export const recognize = ({ rows, prompt = '' }: Table): RecognizedTable => {
  const filled: number[] = [];
  for (let i = 0; i < rows.length && filled.length <= SEARCHED_ROWS; i += 1)
    if (filledIn(rows[i]).length > 0) filled.push(i);
  for (const [n, i] of filled.slice(0, SEARCHED_ROWS).entries()) {
    const clues = cluesOf(rows[i], rows[filled[n + 1]] ?? [], commandIn(prompt));
    if (clues.has('classid2e4f\\w+'))
      throw new UnreadableTableError({
        reason: 'The file has the layout of Format-Table or Format-List, but not the data.',
        next: 'Export again, with Select-Object in place of the Format command.',
      });
    const form = wholeSheetOf(rows[i], WHOLE_SHEETS) ?? FORMS.find(({ fits }) => fits(clues));
    if (form === 'extra') return { form: null, is: form, headingRow: i + 1 };
    if (form) return { form, headingRow: i + 1 };
    if (isOfRvTools(clues)) return { form: null, is: 'rvtools', headingRow: i + 1 };
  }
  return { form: null, is: 'unknown', headingRow: 1 };
};
