import { nameKey } from '../../domain/names.ts';
import type { ReportProblem } from './check.ts';
import type { FieldPath } from '../problems.ts';

/** Reports the second and every further use of a name. */
export const checkUnique = (
  names: readonly { name: string; path: FieldPath }[],
  what: string,
  report: ReportProblem,
): void => {
  const seen = new Map<string, string>();
  for (const { name, path } of names) {
    const key = nameKey(name);
    const other = seen.get(key);
    if (other !== undefined)
      report(
        path,
        other === name
          ? `Another ${what} already has the name ${name}.`
          : `Another ${what} already has the name ${other}, and Windows treats both as the same name.`,
        'Choose a different name.',
      );
    seen.set(key, other ?? name);
  }
};

const MAX_NAMED = 5;

type Summary = { some: string; byKey: ReadonlyMap<string, string> };
/** Cached for each table of names, because a file can have thousands of unknown names. */
const summaries = new WeakMap<ReadonlyMap<string, unknown>, Summary>();

const summaryOf = (things: ReadonlyMap<string, unknown>): Summary => {
  const cached = summaries.get(things);
  if (cached !== undefined) return cached;
  const names = [...things.keys()];
  const some = names.slice(0, MAX_NAMED).join(', ');
  const summary = {
    some: `${some}${names.length > MAX_NAMED ? ' …' : ''}`,
    byKey: new Map(names.map((name) => [nameKey(name), name])),
  };
  summaries.set(things, summary);
  return summary;
};

const nextStep = (name: string, things: ReadonlyMap<string, unknown>, what: string): string => {
  if (things.size === 0) return `Add this ${what} to the file.`;
  const { some, byKey } = summaryOf(things);
  const same = byKey.get(nameKey(name));
  return same === undefined
    ? `Use a name that the file defines: ${some}.`
    : `Write ${same}, exactly as it is defined.`;
};

/** Reports a name that is not defined in the file, and returns whether it is. */
export const checkKnown = (
  name: string,
  things: ReadonlyMap<string, unknown>,
  what: string,
  path: FieldPath,
  report: ReportProblem,
): boolean => {
  if (things.has(name)) return true;
  report(path, `There is no ${what} with the name ${name}.`, nextStep(name, things, what));
  return false;
};
