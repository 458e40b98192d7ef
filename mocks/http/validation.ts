/** Errors in a part of a request: the field, the reason, and what is allowed instead. */
import type { z } from '../../src/api/contract/schema.ts';
import { shortened, shown } from '../../src/simulation/domain/text/shown.ts';
import { problem, type Problem } from './problem.ts';

export type FieldError = { field: string; reason: string; next: string };

/** A request can have millions of errors, and the first few show what is wrong with it. */
const MAX_ERRORS = 10;

const TYPES: Partial<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  object: 'an object',
  record: 'an object',
  array: 'a list',
};

const written = (values: readonly unknown[]) => values.map((value) => JSON.stringify(value)).join(', ');
const oneOf = (values: readonly unknown[]) =>
  values.length === 1 ? written(values) : `one of ${written(values)}`;

const size = (origin: string, amount: number | bigint, bound: 'at most' | 'at least'): string => {
  if (origin === 'string') return `text of ${bound} ${amount} ${amount === 1 ? 'character' : 'characters'}`;
  if (origin === 'array') return `a list of ${bound} ${amount} ${amount === 1 ? 'entry' : 'entries'}`;
  return `a number of ${bound} ${amount}`;
};

/** Completes "must be …" for all values without a text in the contract. */
const needed = (issue: z.core.$ZodRawIssue): string => {
  switch (issue.code) {
    case 'invalid_type':
      return TYPES[issue.expected] ?? 'a different type of value';
    case 'invalid_value':
      return oneOf(issue.values);
    case 'invalid_union':
      return 'options' in issue && Array.isArray(issue.options) ? oneOf(issue.options) : 'a documented value';
    case 'too_big':
      return size(issue.origin, issue.maximum, 'at most');
    case 'too_small':
      return size(issue.origin, issue.minimum, 'at least');
    default:
      return 'as openapi.json describes it';
  }
};

export const fieldErrorOf = (field: string, value: unknown, mustBe: string): FieldError => ({
  field,
  reason: `is ${value === undefined ? 'missing' : shown(value)}; it must be ${mustBe}`,
  next: `${value === undefined ? 'Add' : 'Correct'} "${field}" and send the request again.`,
});

const unknownField = (field: string, known: readonly string[] | null): FieldError => {
  const right = known === null ? 'The fields of this request are in openapi.json.' : knownHere(known);
  return { field, reason: 'is not a known field', next: `Remove "${field}". ${right}` };
};

const knownHere = (known: readonly string[]) =>
  known.length === 0 ? 'No fields are expected here.' : `Known fields: ${known.join(', ')}.`;

const valueAt = (whole: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce<unknown>(
    (at, key) =>
      typeof at === 'object' && at !== null && Object.hasOwn(at, key)
        ? (at as Record<PropertyKey, unknown>)[key]
        : undefined,
    whole,
  );

type Part = {
  /** Name of this part, for errors that do not concern a single field. */
  name: 'path' | 'query' | 'body';
  value: unknown;
  /** The allowed top-level fields, if there is one list of them. */
  known: readonly string[] | null;
};

const faultsOf = (issue: z.core.$ZodIssue, { name, value, known }: Part): FieldError[] => {
  // A repeated parameter is a list here, but the sender only knows its name.
  const named = (path: readonly PropertyKey[]) => (name === 'query' ? path.slice(0, 1) : path);
  const place = (path: readonly PropertyKey[]) =>
    named(path)
      .map((part) => shortened(String(part)))
      .join('.') || name;
  if (issue.code === 'unrecognized_keys')
    return issue.keys
      .slice(0, MAX_ERRORS)
      .map((key) => unknownField(place([...issue.path, key]), issue.path.length === 0 ? known : null));
  return [fieldErrorOf(place(issue.path), valueAt(value, issue.path), issue.message)];
};

/** Field names are in quotation marks, because some of them are ordinary words. */
export const invalid = (part: 'query' | 'body' | 'header', ...faults: FieldError[]): Problem => {
  const [{ field, reason, next }] = faults;
  return problem(`invalid-${part}`, {
    detail: `${field === 'body' ? 'The body' : `"${field}"`} ${reason}.`,
    field,
    next,
    ...(faults.length > 1 && { errors: faults.map((it) => ({ field: it.field, reason: it.reason })) }),
  });
};

export const readPart = (schema: z.ZodType, part: Part): unknown => {
  const read = schema.safeParse(part.value, { error: needed });
  if (read.success) return read.data;
  const faults = read.error.issues.slice(0, MAX_ERRORS).flatMap((issue) => faultsOf(issue, part));
  throw invalid(part.name === 'body' ? 'body' : 'query', ...faults.slice(0, MAX_ERRORS));
};
