/** A report as Markdown and as CSV. Names come from users, and must not become markup or formulas. */
import type { MachineDowntime, NoLink, Report } from '../../domain/outages/report.ts';
import { SECOND } from '../../domain/units.ts';
import { stampOf } from './periods.ts';
import { LINK_LABEL, NO_LINK, type ReportText, type Section, type Table } from './report-text.ts';

const escaped = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>|&~#$@]|:(?=\/\/)|(?<=www)\./gi, String.raw`\$&`);

const tableOf = ({ columns, rows }: Table): string =>
  [columns, columns.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map(escaped).join(' | ')} |`)
    .join('\n');

const blocksOf = ({ title, table, items = [], note = '' }: Section): string[] => [
  `## ${title}`,
  table ? tableOf(table) : '',
  items.map((item) => `- ${escaped(item)}`).join('\n'),
  escaped(note),
];

export const markdownOf = (
  { title, period, summary, sections }: ReportText,
  link: string | NoLink | null,
): string => {
  const replay = typeof link === 'string' ? `[${LINK_LABEL}](<${link}>)` : link && NO_LINK[link.because];
  const blocks = [`# ${escaped(title)}`, period, `**${summary}**`, ...sections.flatMap(blocksOf), replay];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
};

/** A spreadsheet takes text after an apostrophe literally. In many countries, it also starts a cell at each semicolon. */
const csvCell = (value: string | number): string =>
  typeof value === 'number'
    ? String(value)
    : `"${value.replaceAll(/(?<=^|[;\t\r\n])(?=[\s"]*[=+\-@])/g, "'").replaceAll('"', '""')}"`;

const CSV_COLUMNS: Record<string, (machine: MachineDowntime, startsAt: string) => string | number> = {
  'Virtual machine': ({ name }) => name,
  From: ({ firstDownAt }, startsAt) => stampOf(startsAt, firstDownAt),
  Until: ({ lastBackAt }, startsAt) => (lastBackAt === null ? '' : stampOf(startsAt, lastBackAt)),
  Outages: ({ outages }) => outages,
  'Downtime (s)': ({ downtimeMs }) => downtimeMs / SECOND,
  'Planned downtime (s)': ({ plannedMs }) => plannedMs / SECOND,
  'Memory lost': ({ lostMemory }) => (lostMemory ? 'Yes' : 'No'),
  Causes: ({ causes }) => causes.map((cause) => cause.replace(/\.$/, '')).join('. '),
  'Longest reason': ({ reason }) => reason,
};

/** Excel reads a file as UTF-8 only if it begins with a byte order mark. */
export const csvOf = ({ machines, startsAt }: Pick<Report, 'machines' | 'startsAt'>): string => {
  const rows = machines.map((machine) => Object.values(CSV_COLUMNS).map((cell) => cell(machine, startsAt)));
  return `\uFEFF${[Object.keys(CSV_COLUMNS), ...rows].map((row) => `${row.map(csvCell).join(',')}\r\n`).join('')}`;
};
