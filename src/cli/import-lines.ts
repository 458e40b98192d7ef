/** Formats the output of the command `import`. */
import { valueText } from '../plan/inventory-facts/model/fact.ts';
import { formatCount } from '../lib/format/format.ts';
import { totalsOf, type Inventory, type InventoryTable } from '../plan/import/inventory/inventory.ts';
import {
  findingsByKind,
  groupLoadText,
  sizeText,
  tableText,
  totalsText,
} from '../plan/import/inventory/review-text.ts';
import type { ReviewFinding, ImportReview } from '../plan/import/inventory/review.ts';

const MAX_DETAILS = 5;

const findingLines = ({ text, details }: ReviewFinding): string[] => [
  text,
  ...details.slice(0, MAX_DETAILS).map((detail) => `  ${detail}`),
  ...(details.length > MAX_DETAILS
    ? [`  … (${formatCount(details.length)} are listed with --format ndjson)`]
    : []),
];

const section = (title: string, lines: readonly string[]): string[] => [
  `${title}:`,
  ...lines.map((line) => `  ${line}`),
];

export const findingSections = (findings: readonly ReviewFinding[]): string[] =>
  findingsByKind(findings).flatMap(({ title, own }) => section(title, own.flatMap(findingLines)));

/** Lists the column of each fact with its first values, or else the columns that could hold it. */
const fieldLines = ({ rows, fields, reading }: InventoryTable): string[] => {
  const columnText = (column: number) =>
    `${reading!.titles[column].title}: ${reading!.titles[column].examples.join(' · ')}`;
  return Object.entries(rows === 'other' ? {} : fields).flatMap(([key, { offered }]) => {
    const [column, unit] = [reading!.columns[key], reading!.units[key]];
    if (column === null) return [`${key}: no column`, ...offered.map((it) => `  perhaps ${columnText(it)}`)];
    return `${key}${unit ? ` in ${unit.name}` : ''} = ${columnText(column)}`;
  });
};

export const inventoryTableLines = ({ files }: Inventory): string[] => {
  const all = files.flatMap(({ tables }) => tables);
  const linesOf = (table: InventoryTable) => [
    `  Table ${all.indexOf(table) + 1}. ${tableText(table)}`,
    ...fieldLines(table).map((line) => `    ${line}`),
  ];
  return section('Read', [
    ...files.flatMap(({ name, savedAs, tables }) => [`${name}: ${savedAs}`, ...tables.flatMap(linesOf)]),
    'To correct a table, add an option such as --table 1.rows=hosts, --table 1.memory=C or --table 1.memory.unit=GB.',
  ]);
};

export const importLines = (
  inventory: Inventory,
  { findings, questions, groups }: ImportReview,
): string[] => [
  ...inventoryTableLines(inventory),
  ...findingSections(findings),
  ...[...Map.groupBy(questions, ({ origin }) => (origin === 'answered' ? 'Answered' : 'Assumed'))].flatMap(
    ([title, own]) =>
      section(
        title,
        own.map((question) => `${question.label}: ${valueText(question)} [${question.key}]`),
      ),
  ),
  ...section(
    'Result',
    groups.flatMap(({ title, size }) => (size ? `${title}: ${sizeText(size)}. ${groupLoadText(size)}` : [])),
  ),
  totalsText(inventory),
];

const tableJson = ({ name, rows, fields, reading }: InventoryTable) => {
  const columns = Object.entries(fields).map(([key, { offered }]) => ({
    key,
    column: reading!.titles[reading!.columns[key] ?? -1]?.title ?? null,
    offered: offered.map((column) => reading!.titles[column].title),
  }));
  return { name, rows, columns };
};

export const jsonLines = (inventory: Inventory, { findings, questions, groups }: ImportReview): string[] => {
  const { hosts, machines, poweredOn, memoryMB } = totalsOf(inventory);
  return [
    ...inventory.files.map(({ name, forms, savedAs, tables }) => ({
      kind: 'file',
      name,
      forms,
      savedAs,
      tables: tables.map(tableJson),
    })),
    ...findings.map(({ kind, ...finding }) => ({ kind: 'finding', is: kind, ...finding })),
    ...questions.map((it) => ({
      kind: 'assumption',
      key: it.key,
      value: it.value,
      isAnswered: it.origin === 'answered',
      text: `${it.label}: ${valueText(it)}`,
    })),
    ...groups.map(({ title, size }) => ({ kind: 'result', name: title, ...size })),
    { hosts, machines, poweredOn, memoryMB },
  ].map((line) => JSON.stringify(line));
};
