/** Finds the lines on which the values of a JSON text begin. */
import { visit, type JSONPath } from 'jsonc-parser';
import { withoutLongGaps } from '../../lib/parsing/long-gaps.ts';
import { fieldOf } from './problems.ts';

/** A field and everything that contains it, such as `vms[3].luns[0]`, `vms[3].luns`, `vms[3]` and `vms`. */
const withParents = (field: string): string[] => {
  const cut = Math.max(field.lastIndexOf('.'), field.lastIndexOf('['));
  return cut <= 0 ? [field] : [field, ...withParents(field.slice(0, cut))];
};

/** Finds the lines of some fields. Skips the contents of all others, because the text can be very large. */
const linesOf = (text: string, wanted: ReadonlySet<string>): Map<string, number> => {
  const lines = new Map<string, number>();
  const note = (_at: number, _length: number, line: number, _column: number, path: () => JSONPath) => {
    const field = fieldOf(path());
    if (wanted.has(field)) lines.set(field, line + 1);
    return field === '' || wanted.has(field);
  };
  visit(withoutLongGaps(text).short, {
    onObjectBegin: note,
    onArrayBegin: note,
    // Without these two, the parser does not notice where a skipped value ends.
    onObjectEnd: () => {},
    onArrayEnd: () => {},
    onLiteralValue: (_, ...place) => void note(...place),
  });
  return lines;
};

/** Returns the line of a field or, if it is missing, the line of the object that should contain it. */
export const linesIn = (text: string, fields: readonly string[]): ((field: string) => number) => {
  const lines = linesOf(text, new Set(fields.flatMap(withParents)));
  return (field) => lines.get(withParents(field).find((part) => lines.has(part)) ?? '') ?? 1;
};
