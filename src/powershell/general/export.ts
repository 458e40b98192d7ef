/** The CSV and JSON cmdlets, with the output formats of Windows PowerShell 5.1. */
import type { CommandInvocation } from '../language/cmdlet.ts';
import { fromOutput, itemsOf, toText, typeNameOf } from '../language/convert.ts';
import { NotSimulated, ShellError } from '../language/errors.ts';
import { joinedWithinLimit, checkLimit } from '../language/limits.ts';
import { getProperty, propertyNames, spellingOf } from '../language/members/members.ts';
import { PsObject } from '../language/object-type.ts';
import {
  CustomObject,
  DateTime,
  EnumValue,
  Hashtable,
  isNull,
  TimeSpan,
  type Value,
} from '../language/values.ts';
import { formatted } from '../language/values/format-text.ts';
import { isNumeric, plain } from '../language/values/numbers.ts';
import { FORMATTED } from '../output/formatter.ts';
import { asText, FILE, gatheringSteps, INPUT, writeToFile, SWITCH, utility } from './define.ts';

const CSV = { NoTypeInformation: { ...SWITCH, aliases: ['NTI'] }, UseCulture: SWITCH } as const;

type CsvOptions = { Delimiter: string | undefined; NoTypeInformation: boolean };

/** Returns objects as CSV lines. The first object decides the columns, unless the file to append to has `existing` ones. */
async function csvLines(
  items: readonly Value[],
  options: CsvOptions,
  call: CommandInvocation<unknown>,
  existing?: readonly string[],
): Promise<string[]> {
  const { Delimiter = ',', NoTypeInformation } = options;
  const [first] = items;
  if (first === undefined) return [];
  if (Delimiter.length !== 1) throw new NotSimulated('The delimiter must be one character.');
  if (FORMATTED.is(first) || first instanceof Hashtable || itemsOf(first))
    throw new NotSimulated(
      `${typeNameOf(first)} is not supported in CSV. Use Select-Object or [pscustomobject].`,
    );
  const names = existing ?? propertyNames(first, call.context);
  const field = (value: Value) =>
    isNull(value)
      ? ''
      : `"${(value instanceof CustomObject ? toText(value) : formatted(value)).replaceAll('"', '""')}"`;
  const lines = existing
    ? []
    : [...(NoTypeInformation ? [] : [`#TYPE ${typeNameOf(first)}`]), names.map(field).join(Delimiter)];
  for (const item of items) {
    const fields: string[] = [];
    for (const name of names) fields.push(field(await getProperty(item, name, call.context)));
    lines.push(joinedWithinLimit(fields, Delimiter));
    call.spend(names.length + lines.at(-1)!.length / 32);
  }
  return lines;
}

const convertToCsv = utility({
  name: 'ConvertTo-Csv',
  summary: 'Returns objects as lines of comma-separated values.',
  example: 'Get-VM | Select-Object Name, Status | ConvertTo-Csv -NoTypeInformation',
  parameters: { InputObject: { ...INPUT, position: 0 }, Delimiter: { type: 'string', position: 1 }, ...CSV },
  begin: (args, call) => gatheringSteps(call, (items) => csvLines(items, args, call)),
});

/** Parses CSV text into rows, skipping empty lines and the #TYPE line. */
function rowsOf(text: string, delimiter: string): string[][] {
  const rows: string[][] = [[]];
  const mark = `\\u${delimiter.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const field = new RegExp(` *(?:"([^"]*(?:""[^"]*)*)")?([^\\n${mark}]*)(\\n|${mark}|$)`, 'gy');
  for (const [, inQuotes = '', rest, end] of text.replace(/^#.*\r?\n/, '').matchAll(field)) {
    rows.at(-1)!.push(inQuotes.replaceAll('""', '"') + rest.replace(/\r$/, ''));
    if (end === '') break;
    if (end === '\n') rows.push([]);
  }
  return rows.filter((row) => row.length > 1 || row[0] !== '');
}

const exportCsv = utility({
  name: 'Export-Csv',
  aliases: ['epcsv'],
  summary: 'Writes objects to a file of comma-separated values, in the memory of the prompt.',
  example: 'Get-VM | Select-Object Name, Status | Export-Csv machines.csv -NoTypeInformation',
  parameters: {
    ...FILE,
    Delimiter: { type: 'string', position: 1 },
    Append: SWITCH,
    InputObject: INPUT,
    ...CSV,
  },
  changes: true,
  begin: (args, call) =>
    gatheringSteps(call, async (items) => {
      const before = (args.Append && call.files.find(args.Path)) || '';
      const [names] = rowsOf(before.split('\n', 2).join('\n'), args.Delimiter ?? ',');
      const missing =
        items.length > 0 && !args.Force && names?.find((it) => spellingOf(items[0], it) === undefined);
      if (missing)
        throw new ShellError(
          `Cannot append CSV content to ${args.Path}. The appended object does not have a property for the column ${missing}.`,
          { category: 'InvalidData', isTerminating: true },
        );
      return writeToFile(call, args.Path, asText(await csvLines(items, args, call, names)), args.Append);
    }),
});

const importCsv = utility({
  name: 'Import-Csv',
  aliases: ['ipcsv'],
  summary: 'Reads a file of comma-separated values that a command of this session wrote.',
  example: 'Import-Csv machines.csv',
  parameters: {
    Path: FILE.Path,
    Encoding: FILE.Encoding,
    Delimiter: { type: 'string', position: 1 },
    Header: { type: 'string', list: true },
    UseCulture: SWITCH,
  },
  begin({ Path, Delimiter = ',', Header }, call) {
    if (Delimiter.length !== 1) throw new NotSimulated('The delimiter must be one character.');
    const rows = rowsOf(call.files.read(Path), Delimiter);
    const names = Header ?? rows.shift() ?? [];
    call.spend(rows.length * names.length);
    return {
      end: () => rows.map((row) => new CustomObject(names.map((name, at) => [name, row[at] ?? null]))),
    };
  },
});

const quoted = (text: string): string =>
  JSON.stringify(text).replaceAll(/['<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);

class JsonWriter {
  readonly #call: CommandInvocation<unknown>;
  readonly #isCompressed: boolean;

  constructor(call: CommandInvocation<unknown>, isCompressed: boolean) {
    this.#call = call;
    this.#isCompressed = isCompressed;
  }

  /** Returns a value as JSON. `column` is where the value begins, because Windows PowerShell indents from there. */
  async text(value: Value, depth: number, column: number): Promise<string> {
    this.#call.spend(4);
    if (isNull(value)) return 'null';
    if (typeof value === 'boolean') return String(value);
    if (isNumeric(value)) return String(plain(value));
    if (value instanceof EnumValue) return String(value.number);
    if (value instanceof DateTime) return `"\\/Date(${Math.round(value.ms)})\\/"`;
    const items = itemsOf(value);
    const isObject = [Hashtable, CustomObject, TimeSpan, PsObject].some((type) => value instanceof type);
    if (depth < 0 || !(items || isObject) || typeNameOf(value) === 'System.Guid')
      return quoted(toText(value));
    const parts: string[] = [];
    let length = 0;
    for (const [name, item] of items?.map((it) => [null, it] as const) ?? (await this.#properties(value))) {
      const lead = name === null ? '' : `${quoted(name)}:${this.#isCompressed ? '' : '  '}`;
      parts.push(lead + (await this.text(item, depth - 1, column + 4 + lead.length)));
      checkLimit('text', (length += parts.at(-1)!.length + column));
    }
    const [open, close] = items ? '[]' : '{}';
    if (this.#isCompressed) return open + parts.join(',') + close;
    const indent = ' '.repeat(column);
    return `${open}\r\n${parts.map((it) => `${indent}    ${it}`).join(',\r\n')}\r\n${indent}${close}`;
  }

  async #properties(value: Value): Promise<(readonly [string, Value])[]> {
    if (value instanceof Hashtable) return value.entries().map((it) => [toText(it.key), it.value]);
    const { context } = this.#call;
    const properties: [string, Value][] = [];
    for (const name of propertyNames(value, context))
      properties.push([name, await getProperty(value, name, context)]);
    return properties;
  }
}

const convertToJson = utility({
  name: 'ConvertTo-Json',
  summary: 'Returns objects as JSON.',
  example: 'Get-VM | Select-Object Name, Memory | ConvertTo-Json',
  parameters: {
    InputObject: { ...INPUT, position: 0 },
    Depth: { type: 'integer', range: [1, 100] },
    Compress: SWITCH,
  },
  begin({ Depth = 2, Compress }, call) {
    const items: Value[] = [];
    return {
      process: ({ InputObject }) => {
        if (InputObject !== undefined) items.push(InputObject);
      },
      end: () =>
        items.length === 0 ? undefined : new JsonWriter(call, Compress).text(fromOutput(items), Depth, 0),
    };
  },
});

export const EXPORTING = [convertToCsv, exportCsv, importCsv, convertToJson];
