/** A report as Markdown and as CSV. Names come from users, and must not become markup or formulas. */
import type { MachineDowntime, Report } from '../../domain/outages/report.ts';
import { SECOND } from '../../domain/units.ts';
import { capitalized, sentences } from '../../domain/diagnosis/wording.ts';
import { lengthText } from '../../domain/services/length-text.ts';
import { timeText } from '../../domain/text/clock-text.ts';
import { formatDuration } from '../../format/format.ts';
import type { Rename } from '../../format/renamer.ts';
import { dateText, momentText } from '../../store/clock.ts';
import { adviceDetail, adviceRows, LINK_LABEL, NO_LINK } from './report-text.ts';
import type { Page } from './report-parcels.ts';
import { headRows } from './report-head.ts';

const stampOf = (startsAt: string, at: number): string =>
  `${dateText(startsAt, at)} ${timeText(startsAt, at)}`;

const escaped = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>|&~#$@]|:(?=\/\/)|(?<=www)\./gi, String.raw`\$&`);

const causesText = ({ causes }: MachineDowntime): string =>
  causes.map((cause) => cause.replace(/\.$/, '')).join('. ');

/** The head of the page, and in place of its picture the rows from which that is drawn. */
export const markdownOf = (
  { report, text, services, advice, link }: Omit<Page, 'replay'>,
  rename: Rename,
): string => {
  const safe = (words: string) => escaped(rename(words));
  const clock = (at: number) => momentText(report.startsAt, at, 0);
  const list = (items: string[]) => items.map((item) => `- ${safe(item)}`).join('\n');
  const table = (columns: string[], rows: string[][]) =>
    rows.length > 0 &&
    [columns, columns.map(() => '---'), ...rows]
      .map((cells) => `| ${cells.map(safe).join(' | ')} |`)
      .join('\n');
  const sections = {
    'What happened': table(
      ['Time', 'Event'],
      report.moments.map((it) => [clock(it.at), it.note ? `${it.text}. ${it.note}` : it.text]),
    ),
    'What users noticed': table(
      ['Service', 'From', 'Time in each state', 'Cause', 'Effect'],
      services.map((it) => [it.name, clock(it.from), lengthText(it), capitalized(it.cause), it.notice]),
    ),
    Downtime: table(
      ['Virtual machine', 'From', 'Until', 'Downtime', 'Memory', 'Cause', 'Saved work lost'],
      report.machines.map((it) => [
        it.name,
        clock(it.firstDownAt),
        it.lastBackAt === null ? 'Still down' : clock(it.lastBackAt),
        formatDuration(it.downtimeMs),
        it.lostMemory ? 'Lost' : 'Not lost',
        causesText(it),
        it.workLost,
      ]),
    ),
    'Still unprotected': list(report.unprotected.map(({ title, detail }) => sentences(title, detail))),
    'What would have helped':
      advice &&
      list([
        sentences(advice.title, adviceDetail(advice, report)),
        ...adviceRows(advice, report).map((it) => `${it.label}: ${it.text}`),
      ]),
  };
  const blocks = [
    `# Incident report: ${safe(report.name)}`,
    `${text.period}, simulated by Failover Lab`,
    sentences(`**${safe(text.headline)}**`, ...text.lead.map(safe)),
    ...headRows(text).map((row) => `**${row.label}:** ${safe(row.text)}`),
    list(text.figures.map(({ label, value, caption }) => `${label}: ${value}${caption && ` (${caption})`}`)),
    ...Object.entries(sections).map(([title, body]) => body && `## ${title}\n\n${body}`),
    typeof link === 'string' ? `[${LINK_LABEL}](<${link}>)` : link && NO_LINK[link.because],
  ];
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
  Causes: causesText,
  'Longest reason': ({ reason }) => reason,
  'Saved work lost': ({ workLost }) => workLost,
};

/** Excel reads a file as UTF-8 only if it begins with a byte order mark. */
export const csvOf = ({ machines, startsAt }: Pick<Report, 'machines' | 'startsAt'>): string => {
  const rows = machines.map((machine) => Object.values(CSV_COLUMNS).map((cell) => cell(machine, startsAt)));
  return `\uFEFF${[Object.keys(CSV_COLUMNS), ...rows].map((row) => `${row.map(csvCell).join(',')}\r\n`).join('')}`;
};
