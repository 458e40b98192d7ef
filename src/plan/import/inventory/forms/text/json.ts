/** Reads what ConvertTo-Json and the collector write: one object, a list of them, or an object of such lists. */
import { isRecord } from '../../../../../lib/is-record.ts';
import {
  cleanCell,
  shortenedCell,
  UnreadableTableError,
  type Cell,
} from '../../../../../lib/tables/sheet.ts';
import { checkTableCount, type Table, type Tables } from '../table.ts';
import { tablesOfObjects } from './objects.ts';

const COLLECTOR_FORMAT = 'failover-lab-inventory/1';

type JsonObject = Record<string, unknown>;

/**
 * The properties that represent a nested object. Remoting wraps a state in `Value` or `value`, as PowerShell 5.1 does
 * some lists.
 */
const REPRESENTING_KEYS = ['Path', 'FriendlyVolumeName', 'Name', 'name', 'Value', 'value'];

/**
 * Flattens a value to a cell. Beyond its -Depth, ConvertTo-Json writes an object as its name, so both forms give the
 * same text.
 */
const cellOf = (value: unknown, depth = 3): Cell => {
  if (typeof value === 'number') return value;
  if (typeof value === 'string' || typeof value === 'boolean') return cleanCell(String(value));
  if (depth === 0) return '';
  if (Array.isArray(value)) return value.map((item) => cellOf(item, depth - 1)).join(', ');
  return isRecord(value) ? cellOf(value[REPRESENTING_KEYS.find((key) => value[key]) ?? ''], depth - 1) : '';
};

const OF_A_RECORD = /^((vm|server|host) ?)?name$|^(vm|quorumresource|clusterobject)$/i;

const hasSections = (value: JsonObject): boolean =>
  !Object.keys(value).some((key) => OF_A_RECORD.test(key)) &&
  Object.values(value).some((it) => isRecord(it) || (Array.isArray(it) && it.some(isRecord)));

const checkFormat = ({ format }: JsonObject): void => {
  if (typeof format !== 'string' || !format.startsWith('failover-lab') || format === COLLECTOR_FORMAT) return;
  throw new UnreadableTableError(
    format.startsWith('failover-lab-inventory/')
      ? {
          reason: `The file has the format ${shortenedCell(format)}, which this version cannot read.`,
          next: 'Run the collector script of this version.',
        }
      : {
          reason: 'The file was written by Failover Lab, and is not an inventory.',
          next: 'Use File, Open, or a command such as "weak-points".',
        },
  );
};

const SECTION_DEPTH = 3;

const tablesIn = (value: unknown, name: string, depth: number): Table[] => {
  const objects = [value].flat(2).filter(isRecord);
  if (objects.length === 1) checkFormat(objects[0]);
  if (objects.length === 1 && depth < SECTION_DEPTH && hasSections(objects[0]))
    return Object.entries(objects[0]).flatMap(([key, it]) => tablesIn(it, shortenedCell(key), depth + 1));
  const entries = objects.map((object, i) => ({
    place: `entry ${i + 1}`,
    cells: new Map(Object.entries(object).map(([key, it]) => [key, cellOf(it)])),
  }));
  return tablesOfObjects(entries, name);
};

/** Returns the index after the value that begins at `start`, or -1 if it is cut off. */
const endOfValue = (text: string, start: number): number => {
  let [depth, isQuoted] = [0, false];
  for (let at = start; at < text.length; at += 1) {
    const character = text[at];
    if (character === '\\') at += 1;
    else if (character === '"') isQuoted = !isQuoted;
    else if (isQuoted) continue;
    else if (character === '{' || character === '[') depth += 1;
    else if ((character === '}' || character === ']') && (depth -= 1) === 0) return at + 1;
  }
  return -1;
};

const parsed = (text: string, start: number, end: number, firstLine: number): unknown => {
  try {
    // Removes line breaks, which a console also inserts inside strings, and trailing commas left by deleting the last
    // entry by hand.
    return JSON.parse(text.slice(start, end === -1 ? undefined : end).replaceAll(/,(?=\s*[\]}])|\n/g, ''));
  } catch {
    const line = firstLine + text.slice(0, start).split('\n').length - 1;
    throw new UnreadableTableError({
      reason: `The JSON that begins in line ${line} is ${end === -1 ? 'cut off' : 'not valid'}.`,
      next: 'Write the output to a file with Out-File, and import that file.',
    });
  }
};

/** Matches JSON at the start of a line, but not `[HV01]: PS>` or `[datastore] folder`. */
export const JSON_START = /^[ \t]*(\{\s*["}]|\[\s*[{[\]])/m;

/** The text can have several JSON values, appended with `>>`, and other lines between them. */
export const readJson = (text: string, firstLine: number): Tables & { isCollector: boolean } => {
  const [values, stray]: [unknown[], string[]] = [[], []];
  for (let at = 0; at < text.length;) {
    const skipped = text.slice(at).search(JSON_START);
    const start = skipped === -1 ? text.length : at + skipped;
    for (const line of text.slice(at, start).split('\n')) if (/[^\s,]/.test(line)) stray.push(line);
    if (skipped === -1) break;
    at = endOfValue(text, start);
    values.push(parsed(text, start, at, firstLine));
  }
  // Consecutive objects form one list, as in a file with one object per line.
  const isLoose = (value: unknown) => isRecord(value) && !hasSections(value);
  const lists = [values.filter(isLoose), ...values.filter((value) => !isLoose(value))];
  checkTableCount(lists);
  return {
    tables: lists.flatMap((list) => tablesIn(list, '', 0)),
    stray,
    isCollector: values.some((value) => isRecord(value) && value.format === COLLECTOR_FORMAT),
  };
};
