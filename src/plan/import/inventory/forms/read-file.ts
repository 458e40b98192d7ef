/** Reads the planned tables of one file into facts, and reports those that are not read. */
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { filledIn } from '../../../../lib/tables/layout.ts';
import { cleanCell, shortenedCell, type TableProblem } from '../../../../lib/tables/sheet.ts';
import type { Inventory, InventoryFile } from '../inventory.ts';
import { offeredColumnsIn } from '../review-text.ts';
import { noFacts, type RepeatedSheet } from './facts.ts';
import { FindingCollector } from './findings.ts';
import { isRead, missingColumnsIn, type PlannedTable } from './plan-tables.ts';
import { proxmoxTableProblem } from './proxmox.ts';
import { locationOf, readTable, recordsOf, type FileContext } from './read-table.ts';
import { REPEATED } from './repeated.ts';
import type { Table } from './table.ts';
import type { FileTables } from './tables-in.ts';
import { rivalriesIn } from './rivals.ts';
import { spareColumnsIn } from './spare-columns.ts';
import { understood } from './understood.ts';
import type { UnreadMachines } from './unread.ts';

const isOfRvTools = ({ found }: PlannedTable): boolean => !found.form && found.is !== 'unknown';

/** A further sheet of RVTools is needless beside vInfo, or if another table has its machines. */
const isNeedless = (plan: PlannedTable, { machines }: Pick<Inventory, 'machines'>): boolean => {
  if (!isOfRvTools(plan)) return false;
  if (machines.some(({ isOfVmware }) => isOfVmware)) return true;
  const { rows } = plan.table;
  const [names, column] = [
    new Set(machines.map(({ name }) => name)),
    rows[plan.found.headingRow - 1].indexOf('VM'),
  ];
  return column === -1 ? names.size > 0 : rows.some((cells) => names.has(String(cells[column])));
};

const problemOf = (
  plans: readonly PlannedTable[],
  merged: Pick<Inventory, 'machines'>,
): TableProblem | null => {
  if (plans.some((it) => isRead(it) || it.choices.rows === 'none')) return null;
  if (plans.every(isOfRvTools))
    return plans.every((it) => isNeedless(it, merged))
      ? null
      : {
          reason: 'The file is an export of RVTools without the columns VM and Memory of vInfo.',
          next: 'Add the sheet vInfo. If this is that sheet, choose its columns.',
        };
  const missing = new Set(plans.flatMap(({ reading }) => (reading ? missingColumnsIn(reading) : [])));
  return (
    proxmoxTableProblem(plans.map(({ table }) => table)) ?? {
      reason: `The file has no known form, and no column was found for ${[...missing].join(' or ')}.`,
      next: 'Choose the columns, or give them the headings Name and Memory (GB).',
    }
  );
};

const describe = (context: FileContext, table: Table): string => {
  const rows = table.rows.filter((row) => filledIn(row).length > 0);
  const location = locationOf(context, table, table.rowName && 1);
  return `${location ? `${location}: ` : ''}${shortenedCell(filledIn(rows[0]).join(', '), 60)} (${formatQuantity(rows.length, 'row')})`;
};

/** Tables of one form are counted together. */
const counted = (read: readonly InventoryFile['forms'][number][]): InventoryFile['forms'] =>
  [...Map.groupBy(read, ({ title }) => title)].map(([title, all]) => ({
    title,
    rows: all.reduce((sum, { rows }) => sum + rows, 0),
  }));

/** Once the user has chosen a fact's column, its rivals do not matter. */
const reportRivals = (plan: PlannedTable, context: FileContext): void => {
  const { form, read: records } = plan.reading!;
  const [place, { titles }] = [locationOf(context, plan.table), records.reading];
  for (const { key, read, other } of rivalriesIn(plan))
    if (plan.choices.columns?.[key] === undefined)
      context.findings.add(
        'rival-column',
        `${place && `${place}: `}${form.fields[key].label} is read from ${titles[read].title}, not from ${titles[other].title}`,
      );
};

const reportSpareColumns = (plan: PlannedTable, context: FileContext): void => {
  const [place, { titles }] = [locationOf(context, plan.table), plan.reading!.read.reading];
  for (const { column, values } of spareColumnsIn(plan))
    context.findings.add(
      'spare-column',
      `${place && `${place}: `}${titles[column].title}: ${values.join('; ')}`,
    );
};

const repeatedIn = (plan: PlannedTable, context: FileContext): RepeatedSheet | null => {
  const { table, found, choices } = plan;
  const { form, headingRow } = found;
  const repeats = form ? form.platform === 'vmware' && form.lists !== 'machines' : isOfRvTools(plan);
  if (!repeats || choices.rows || !table.rows[headingRow - 1].includes('VM')) return null;
  const rowsOf = () => {
    const apart = { ...context, facts: noFacts(), findings: new FindingCollector() };
    readTable(table, REPEATED, recordsOf(table, REPEATED, { headingRow }), apart);
    return apart.facts.machines;
  };
  return { rowsOf, isUsed: false };
};

/** Returns a function that describes the file after all files are merged: only then is it known what they lack. */
export const readInventoryFile = (
  { stray, skipped, tooLarge = [], savedAs }: FileTables,
  plans: readonly PlannedTable[],
  context: FileContext,
) => {
  const { facts, findings, label, file } = context;
  const repeated = plans.map((plan) => repeatedIn(plan, context));
  facts.repeated.push(...repeated.filter((it) => it !== null));
  const forms = plans
    .filter(isRead)
    .toSorted((a, b) => Number(!a.found.form) - Number(!b.found.form))
    .map((plan) => {
      const { table, reading, guess } = plan;
      if (guess) findings.add(guess, describe(context, table));
      reportRivals(plan, context);
      reportSpareColumns(plan, context);
      return { title: reading!.form.title, rows: readTable(table, reading!.form, reading!.read, context) };
    });
  if (forms.length > 0) {
    for (const name of tooLarge) findings.add('too-large', locationOf(context, { name, rows: [] }));
    for (const name of skipped) findings.add('not-needed', locationOf(context, { name, rows: [] }));
    for (const line of stray)
      findings.add('stray-line', `${label ? `${label}: ` : ''}${shortenedCell(cleanCell(line), 120)}`);
  }
  return (
    merged: Pick<Inventory, 'hosts' | 'machines'>,
    unreadIn: UnreadMachines,
  ): Omit<InventoryFile, 'name'> => {
    const problem = problemOf(plans, merged);
    const tables = plans.map((plan, i) => {
      const [place, isLeft] = [locationOf(context, plan.table), !problem && !isRead(plan)];
      const isGuessedOut = isLeft && (plan.choices.rows ?? 'none') === 'none';
      const table = understood(
        isGuessedOut ? { ...plan, reading: null } : plan,
        shortenedCell(plan.table.name),
        merged,
      );
      const unread = isLeft && plan.choices.rows !== 'none' ? unreadIn(plan) : [];
      if (unread.length > 0)
        findings.add(
          'machines-not-read',
          `${formatQuantity(unread.length, 'more machine is', 'more machines are')} in ${place || 'another table'}: ${listed(unread, 3)}`,
          unread.length,
          file,
        );
      else if (isLeft && plan.choices.rows !== 'none' && !repeated[i]?.isUsed)
        if (isNeedless(plan, merged)) findings.add('not-needed', place, 1, file);
        else findings.add('table-not-read', describe(context, plan.table), 1, file);
      for (const offer of isRead(plan) ? offeredColumnsIn(table) : [])
        findings.add('unread-column', `${place && `${place}: `}${offer}`, 1, file);
      return repeated[i]?.isUsed && isLeft
        ? { ...table, rows: 'other' as const, form: REPEATED.title }
        : table;
    });
    return { forms: counted(forms), savedAs, problem, tables };
  };
};
