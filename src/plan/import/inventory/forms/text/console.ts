/** Finds the tables and lists in a command's output. Every non-empty line ends up in one of them, or in `stray`. */
import { cleanCell } from '../../../../../lib/tables/sheet.ts';
import { checkTableCount, type Table, type Tables } from '../table.ts';
import { readConsoleTable, type NumberedLine } from './console-table.ts';
import { tablesOfObjects, type ObjectEntry } from './objects.ts';

const DASHES = /^\s*-[-\s]*$/;
const PROPERTY = /^([A-Za-z][\w.()%]*(?: [\w.()%]+){0,3}) +:(?: (.*))?$/;

/** Errors and warnings, which a console prints between the rows. */
const MESSAGE = /^(\S*\w-\w+ ?: |[A-Z]{5,}: |At line:|\+ |\s+\+ \w+ +: )/;

/**
 * Whether `text` is the row of dashes below table headings. An underlined title is not: it has one run of dashes, and
 * several words or other columns.
 */
const isRuleBelow = (above: string | undefined, text: string): boolean =>
  DASHES.test(text) &&
  above !== undefined &&
  !/[,;|]/.test(above) &&
  /\p{L}/u.test(above) &&
  (/-\s+-/.test(text) || (above.trim() === 'Name' && text.trim() === '----'));

/** Detects Format-List output, which aligns the colons of an object's properties. A single property line is not enough. */
const isList = (texts: readonly string[]): boolean => {
  const first = texts.findIndex((text) => PROPERTY.test(text));
  if (first === -1 || !texts.some((text) => /^(VMName|Name|QuorumResource|ClusterObject) +:/i.test(text)))
    return false;
  return (
    texts
      .slice(first + 1)
      .find((text) => /^\S/.test(text))
      ?.indexOf(':') === texts[first].indexOf(':')
  );
};

/** Replaces no-break spaces, with which a web page keeps columns aligned. */
const plain = (text: string): string => text.replaceAll('\u00A0', ' ').trimEnd();

export const isConsoleOutput = (texts: readonly string[]): boolean =>
  texts.some((text, i) => isRuleBelow(texts[i - 1], text)) || isList(texts.map(plain));

/**
 * Moves Format-List properties into `entries`, and returns the other lines. A long value continues, indented, on the
 * next line.
 */
const takeLists = (lines: readonly NumberedLine[], entries: ObjectEntry[], width: number): NumberedLine[] => {
  let open: { entry: ObjectEntry; key: string; line: number } | null = null;
  return lines.filter(({ number, text }, i) => {
    const follows = open?.line === number - 1 ? open : null;
    const [, key, value = ''] = (!MESSAGE.test(text) && PROPERTY.exec(text)) || [];
    if (key !== undefined) {
      const entry =
        follows && !follows.entry.cells.has(key)
          ? follows.entry
          : { place: `line ${number}`, cells: new Map() };
      if (entry !== follows?.entry) entries.push(entry);
      entry.cells.set(key, cleanCell(value));
      open = { entry, key, line: number };
    } else if (follows && text.startsWith('   ')) {
      const before = String(follows.entry.cells.get(follows.key));
      // Only a line that is full can end inside a word.
      const space = lines[i - 1].text.length < width || before.endsWith(',') ? ' ' : '';
      follows.entry.cells.set(follows.key, before + space + cleanCell(text));
      follows.line = number;
    } else return true;
    return false;
  });
};

/**
 * Returns the first heading line above the dashes. A line that only continues headings has fewer words than there are
 * columns.
 */
const startOfHeadings = (lines: readonly NumberedLine[], rule: number, earliest: number): number => {
  const columns = lines[rule].text.trim().split(/\s+/).length;
  let start = rule - 1;
  const isPart = () => lines[start].text.trim().split(/\s+/).length < columns;
  while (start > earliest && lines[start - 1].number === lines[start].number - 1 && isPart()) start -= 1;
  return start;
};

export const readConsole = (texts: readonly string[], firstLine: number): Tables => {
  const entries: ObjectEntry[] = [];
  const filled = texts.flatMap((text, i) =>
    text.trim() === '' ? [] : { number: firstLine + i, text: plain(text) },
  );
  const width = texts.reduce((max, text) => Math.max(max, PROPERTY.test(text) ? text.length : 0), 0);
  const rest = takeLists(filled, entries, width);
  const lines = rest.filter(({ text }) => !MESSAGE.test(text));
  const rules = [...lines.keys()].filter((i) => isRuleBelow(lines[i - 1]?.text, lines[i].text));
  checkTableCount(rules);
  const starts = rules.map((rule, i) => startOfHeadings(lines, rule, (rules[i - 1] ?? -1) + 1));
  const read = rules.map((rule, i) =>
    readConsoleTable(lines.slice(starts[i], rule), lines[rule].text, lines.slice(rule + 1, starts[i + 1])),
  );
  const tables: Table[] = [...read.map(({ table }) => table), ...tablesOfObjects(entries)];
  const stray = [
    rest.filter(({ text }) => MESSAGE.test(text)),
    lines.slice(0, starts[0]),
    ...read.map((it) => it.stray),
  ];
  return {
    tables,
    stray: stray
      .flat()
      .sort((a, b) => a.number - b.number)
      .map(({ text }) => text),
  };
};
