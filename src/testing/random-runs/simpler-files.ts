/**
 * Simplifies a datacenter file by removing objects with everything that mentions them, and by resetting settings to
 * defaults.
 */
import { isDeepStrictEqual } from 'node:util';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import type { CaseFile } from './case-file.ts';

type Branch = Record<string, unknown>;

const isBranch = (value: unknown): value is Branch => typeof value === 'object' && value !== null;

/** Removes list items that are in `gone` or refer to a name in it, and adds their names to `gone`. */
const strip = (value: unknown, gone: Set<string>): unknown => {
  if (!isBranch(value)) return value;
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, strip(inner, gone)]));
  return value.flatMap((item: unknown) => {
    if (typeof item === 'string') return gone.has(item) ? [] : [item];
    if (!isBranch(item)) return [item];
    if (Object.values(item).every((inner) => typeof inner !== 'string' || !gone.has(inner)))
      return [strip(item, gone)];
    if (typeof item.name === 'string') gone.add(item.name);
    return [];
  });
};

/** Returns the file without an object and its dependents: a host's virtual machines, or a machine's actions. */
export const withoutThing = (file: CaseFile, name: string): CaseFile => {
  const gone = new Set([name]);
  for (;;) {
    const { size } = gone;
    const stripped = strip(file, gone) as CaseFile;
    if (gone.size === size) return stripped;
  }
};

/** Returns the names of removable objects, each list in reverse order. */
export const thingsIn = (file: CaseFile): string[] => {
  const names = (list: unknown) => ((list ?? []) as { name: string }[]).map(({ name }) => name).toReversed();
  const arrays = (file.arrays ?? []) as Branch[];
  return [
    ...names(file.vms),
    ...names(file.hosts),
    ...arrays.flatMap(({ luns }) => names(luns)),
    ...names(file.networks),
  ];
};

type FieldPath = readonly (string | number)[];

const branchAt = (file: CaseFile, path: FieldPath): Branch =>
  path.reduce<Branch>((branch, key) => branch[key] as Branch, file);

/** The file without some of its settings. */
export const withoutSettings = (file: CaseFile, places: readonly FieldPath[]): CaseFile => {
  const simpler = structuredClone(file);
  for (const path of places) delete branchAt(simpler, path.slice(0, -1))[path.at(-1)!];
  return simpler;
};

const fieldsUnder = (value: unknown, path: FieldPath): FieldPath[] => {
  if (Array.isArray(value)) return value.flatMap((item, i) => fieldsUnder(item, [...path, i]));
  return isBranch(value)
    ? Object.entries(value).flatMap(([key, inner]) => [...fieldsUnder(inner, [...path, key]), [...path, key]])
    : [];
};

/** Removes settings that equal their default, and returns the file with the paths of the remaining optional settings. */
export const optionalSettings = (file: CaseFile): { file: CaseFile; places: FieldPath[] } => {
  const meant = parseScenario(file);
  const idle: FieldPath[] = [];
  const places: FieldPath[] = [];
  for (const path of fieldsUnder({ ...file, orders: [] }, [])) {
    if (path.length < 2 && path[0] !== 'startsAt') continue;
    const read = parseScenario(withoutSettings(file, [path]));
    if (!read.ok) continue;
    (isDeepStrictEqual(read, meant) ? idle : places).push(path);
  }
  return { file: withoutSettings(file, idle), places };
};
