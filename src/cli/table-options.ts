/** The option `--table` of the command `import`, which takes the same corrections as the review page. */
import {
  ROW_KINDS,
  type InventoryTable,
  type InventoryTableChoices,
} from '../plan/import/inventory/inventory.ts';
import { BadInput } from './input.ts';

/** `table` counts the tables of all files from 1, as the command lists them. */
export type TableOption = { text: string; table: number; key: string; value: string };

/** Whether an option changes which fields or columns its table has, so that it must be applied before the others. */
export const changesLayout = ({ key }: TableOption): boolean => key === 'rows' || key === 'headings';

export const tableOptionIn = (text: string): TableOption => {
  const [, table, key, value] = /^(\d+)\.([\w.]+)=(.*)$/.exec(text) ?? [];
  if (table) return { text, table: Number(table), key, value };
  throw new BadInput(
    `--table ${text} is not understood. Write it like 2.rows=hosts, 2.cores=D or 2.memory.unit=GB.`,
  );
};

/** Returns each value that an option can have, with the choices that follow from it. */
const alternativesFor = (
  key: string,
  { fields, reading }: InventoryTable,
  before: InventoryTableChoices,
): [string, InventoryTableChoices][] => {
  if (key === 'rows') return ROW_KINDS.map((rows) => [rows, { rows }]);
  if (key === 'headings')
    return Array.from({ length: 21 }, (_, headingRow) => [String(headingRow), { headingRow }]);
  if (key === 'decimal')
    return [
      ['point', { decimalMark: '.' }],
      ['comma', { decimalMark: ',' }],
    ];
  const field = key.replace(/\.unit$/, '');
  if (!Object.hasOwn(fields, field)) return [];
  if (field !== key)
    return (
      fields[field].amount?.units.map(({ name }) => [name, { units: { ...before.units, [field]: name } }]) ??
      []
    );
  // A title begins with the column's letters.
  return [...reading!.titles.keys(), null].map((column) => [
    column === null ? 'none' : reading!.titles[column].title.split(' ')[0],
    { columns: { ...before.columns, [field]: column } },
  ]);
};

export const withTableOption = (
  { text, key, value }: TableOption,
  table: InventoryTable,
  before: InventoryTableChoices = {},
): InventoryTableChoices => {
  const alternatives = alternativesFor(key, table, before);
  const chosen = alternatives.find(([one]) => one.toLowerCase() === value.toLowerCase());
  if (chosen) return { ...before, ...chosen[1] };
  const keys = ['rows', 'headings', 'decimal', ...Object.keys(table.fields)];
  throw new BadInput(
    alternatives.length > 0
      ? `--table ${text} is not possible. Choose one of ${alternatives.map(([one]) => one).join(', ')}.`
      : `--table ${text} names nothing in this table. The keys are: ${keys.join(', ')}.`,
  );
};
