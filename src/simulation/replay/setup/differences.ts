/** Writes into a file the settings that differ between two readings. Whatever is equal in both stays as it was written. */
import { isRecord } from '../../../lib/is-record.ts';
import type { Scenario, ScenarioHost } from '../../domain/scenario.ts';
import { same } from '../../../lib/same.ts';
import type { Settings } from './read/settings.ts';
import type { Row, Rows } from './read/source.ts';
import type { FlatLun } from './read/storage.ts';

type Plain = Record<string, unknown>;
type Reading = Pick<Settings, 'general' | 'lists'>;

/** Returns a deep copy without undefined fields, so that the file shares nothing with the world. */
const cleaned = <T>(value: T): T => (value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T));

const merged = (written: unknown, before: unknown, now: unknown): unknown => {
  if (same(before, now)) return written;
  if (!isRecord(written) || !isRecord(before) || !isRecord(now)) return cleaned(now);
  const result = { ...written };
  for (const key of new Set([...Object.keys(before), ...Object.keys(now)])) {
    result[key] = merged(written[key], before[key], now[key]);
    if (result[key] === undefined) delete result[key];
  }
  return result;
};

/** Writes every setting, also those that have not changed. */
const spelledOut = (written: unknown, now: unknown): unknown => {
  if (!isRecord(written) || !isRecord(now)) return cleaned(now);
  const settings = Object.keys(now).map((key) => [key, spelledOut(written[key], now[key])]);
  return cleaned({ ...written, ...Object.fromEntries(settings) } as Plain);
};

const mergedRow = (written: Plain, before: Plain, now: Plain, isSpelledOut: boolean): Plain => {
  const row = (isSpelledOut ? spelledOut(written, now) : merged(written, before, now)) as Plain;
  if (row === written || !Array.isArray(row.assumed)) return row;
  // A value that an action has set is no assumption.
  return { ...row, assumed: row.assumed.filter((field: string) => same(before[field], now[field])) };
};

/** Returns `written` itself if nothing differs. */
const mergedRows = (
  written: readonly Plain[] | undefined,
  before: Rows,
  now: Rows,
  isSpelledOut: boolean,
) => {
  if (!isSpelledOut && same([...before], [...now])) return written;
  const byName = new Map(written?.map((row) => [row.name, row]));
  return Array.from(now, ([key, row]) => {
    const was = before.get(key);
    const own = was && byName.get(was.name);
    return own ? mergedRow(own, was, row, isSpelledOut) : cleaned(row);
  });
};

/** `bare` is all or nothing, so a host that was worked on lists what it still lacks instead. */
const withoutBare = (hosts: readonly ScenarioHost[], file: Scenario, now: Rows): ScenarioHost[] => {
  const untouched = new Set(file.hosts);
  const rows = [...now.values()] as Row<ScenarioHost>[];
  return hosts.map((host, i) => {
    if (!host.bare || untouched.has(host)) return host;
    const { bare: _, ...rest } = host;
    return { ...rest, ...cleaned({ lacks: rows[i].lacks, nics: rows[i].nics }) } as ScenarioHost;
  });
};

const nested = ({ luns, ...file }: Scenario & { luns: FlatLun[] }): Scenario => {
  const byArray = Map.groupBy(luns, ({ array }) => array);
  const lunsOf = (name: string) => (byArray.get(name) ?? []).map(({ array: _array, ...lun }) => lun);
  return { ...file, arrays: file.arrays.map((array) => ({ ...array, luns: lunsOf(array.name) })) };
};

/**
 * Returns `file` itself if nothing differs. Otherwise new objects lack their defaults, and new virtual machines their
 * host, until they are placed and the result is parsed.
 */
export const withDifferences = (
  file: Scenario,
  before: Reading,
  now: Reading,
  spellsOutMachines = false,
): Scenario => {
  const luns = file.arrays.flatMap(({ name: array, luns: own }) => own.map((lun) => ({ ...lun, array })));
  const flat: Plain = { ...file, luns };
  const result = { ...(merged(flat, before.general, now.general) as Plain) };
  for (const list of Object.keys(now.lists) as (keyof Reading['lists'])[]) {
    const rows = mergedRows(
      flat[list] as Plain[] | undefined,
      before.lists[list],
      now.lists[list],
      spellsOutMachines && list === 'vms',
    );
    if (rows) result[list] = rows;
  }
  if (same(result, flat)) return file;
  const changed = nested(result as Parameters<typeof nested>[0]);
  return { ...changed, hosts: withoutBare(changed.hosts, file, now.lists.hosts) };
};

/** Gives each row the id that its namesake has in `like`, because a changed file builds a world with other ids. */
export const withIdsOf = ({ general, lists }: Reading, like: Reading): Reading => {
  const keyed = (list: keyof Reading['lists']): Rows => {
    const rows = new Map(Array.from(lists[list].values(), (row) => [row.name, row]));
    return new Map(Array.from(like.lists[list], ([id, { name }]) => [id, rows.get(name)!]));
  };
  const names = Object.keys(lists) as (keyof Reading['lists'])[];
  return { general, lists: Object.fromEntries(names.map((list) => [list, keyed(list)])) as Reading['lists'] };
};
