/** Splits a text at its prompts, and reads each output as JSON, console output or CSV. */
import { readDelimited } from '../../../../../lib/tables/delimited.ts';
import { checkTableLimit, TABLE_LIMITS, UnreadableTableError } from '../../../../../lib/tables/sheet.ts';
import { checkTableCount, type Tables } from '../table.ts';
import { isConsoleOutput, readConsole } from './console.ts';
import { JSON_START, readJson } from './json.ts';

const PROMPT = /^\s*(\[[^\]]{1,255}\]:\s?)?(PS|PowerCLI)(\s([A-Za-z]+:|\/|Microsoft\.)[^>]{0,260})?\s?>/;

/** The first line of Export-Csv in Windows PowerShell 5.1. A spreadsheet adds quotation marks and separators. */
const TYPE_LINE = /^"?#TYPE [\w.]/;

// oxlint-disable-next-line no-control-regex -- PowerShell 7 colors its headings
const COLOR = /\x1B\[[\d;]*m/g;

/** The lines allowed per row, because Format-List and JSON take a line for each property. */
const LINES_OF_A_ROW = 40;

/** A Markdown code fence, as chats and wikis add it. */
const FENCE = /^\s*(`{3,}|~{3,}) ?[\w-]*\s*$/;

const MARKDOWN_HEADING = /^#{1,6} /;

/** Blanks the fences of a Markdown text, and the headings between its blocks, which a table would take for rows. */
const withoutMarkdown = (lines: string[]): string[] => {
  if (!lines.some((line) => FENCE.test(line))) return lines;
  let isInBlock = false;
  return lines.map((line) => {
    if (FENCE.test(line)) isInBlock = !isInBlock;
    return FENCE.test(line) || (!isInBlock && MARKDOWN_HEADING.test(line)) ? '' : line;
  });
};

/** Matches a line of CSV headings. A sentence differs by the spaces after its commas. */
const CSV_HEADINGS = /^(?![\s{[])(?!.*[,:] ).*?([,;]).*?\1/;

/** `isCsv` is null until the first non-empty line. CSV cells can contain anything, even prompts and tables. */
type Output = { prompt: string; firstLine: number; lines: string[]; isCsv: boolean | null };

const outputsIn = (text: string): Output[] => {
  const lines = text.replaceAll(COLOR, '').split(/\r{0,2}\n|\r/, LINES_OF_A_ROW * TABLE_LIMITS.rows + 1);
  checkTableLimit('rows', lines.length / LINES_OF_A_ROW);
  const outputs: Output[] = [{ prompt: '', firstLine: 1, lines: [], isCsv: null }];
  let isInCell = false;
  for (const [i, line] of withoutMarkdown(lines).entries()) {
    const output = outputs.at(-1)!;
    const isPrompt = PROMPT.test(line);
    if (output.prompt !== '' && output.lines.length === 0 && line.startsWith('>>')) {
      output.prompt += line.slice(2);
      output.firstLine += 1;
    } else if (!isInCell && (isPrompt || TYPE_LINE.test(line))) {
      if (output.isCsv === null) outputs.pop();
      checkTableCount(outputs);
      outputs.push({ prompt: isPrompt ? line : output.prompt, firstLine: i + 2, lines: [], isCsv: null });
    } else {
      output.lines.push(line);
      if (output.isCsv === null && line.trim() !== '') output.isCsv = CSV_HEADINGS.test(line.slice(0, 500));
      if (output.isCsv && line.split('"').length % 2 === 0) isInCell = !isInCell;
    }
  }
  return outputs.filter(({ isCsv }) => isCsv !== null);
};

/** JSON can follow a few lines of warnings. Further down, it is part of a cell. */
const LINES_BEFORE_JSON = 10;

const isJson = (lines: readonly string[]): boolean => {
  const head = lines
    .slice(0, 1_000)
    .filter((line) => line.trim() !== '')
    .slice(0, LINES_BEFORE_JSON)
    .join('\n');
  const start = head.search(JSON_START);
  return start !== -1 && !head.slice(0, start).includes('"');
};

/** Whether the lines look like CSV. Below a prompt, text that is neither a table nor CSV is a message. */
const hasSeparators = (lines: readonly string[]): boolean => {
  const [first, second = ''] = lines.filter((line) => line.trim() !== '');
  const isShared = (mark: string) =>
    first.includes(mark) && first.split(mark).length === second.split(mark).length;
  return /^"[^"]*"([,;\t]|$)/.test(first) || [',', ';', '\t'].some(isShared);
};

/** A table must begin within this many lines. */
const SEARCHED_LINES = 2_000;

const readOutput = ({ prompt, firstLine, lines, isCsv }: Output): Tables & { kind: string } => {
  if (!isCsv && isJson(lines)) {
    const { isCollector, ...json } = readJson(lines.join('\n'), firstLine);
    return { ...json, kind: isCollector ? 'Collector file' : 'JSON' };
  }
  const head = lines.slice(0, SEARCHED_LINES);
  if (!isCsv && (isConsoleOutput(head) || (prompt !== '' && !hasSeparators(head))))
    return { ...readConsole(lines, firstLine), kind: 'Console output' };
  // Leading empty lines preserve the row numbers that a spreadsheet shows.
  const { rows, separators } = readDelimited(
    '\n'.repeat(prompt === '' ? firstLine - 1 : 0) + lines.join('\n'),
  );
  return { tables: [{ name: '', rows }], stray: [], kind: `Text with ${separators}` };
};

/** `kinds`: the formats that were found, as shown to the user. */
export const readOutputs = (text: string): Tables & { kinds: string[] } => {
  if (/^\s*<[?!a-z]/i.test(text))
    throw new UnreadableTableError({
      reason: 'The file is XML or HTML.',
      next: 'Export the same objects with Export-Csv or ConvertTo-Json, or save the table as .xlsx.',
    });
  const read = outputsIn(text).map((output) => ({ prompt: output.prompt, ...readOutput(output) }));
  return {
    tables: read.flatMap(({ tables, prompt }) => tables.map((table) => ({ ...table, prompt }))),
    stray: read.flatMap(({ stray }) => stray),
    kinds: [...new Set(read.map(({ kind }) => kind))],
  };
};
