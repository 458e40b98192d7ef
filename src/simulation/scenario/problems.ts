/** The problems of a datacenter file: the field, the reason and the next step. */
import type { z } from 'zod';
import { shortened, shown } from '../domain/text/shown.ts';
import { MAX_PROBLEMS } from './limits.ts';

export type ScenarioProblem = {
  /** Path of the offending value, as in `vms[3].luns[0]`; empty for the file itself. */
  field: string;
  reason: string;
  next: string;
};

export const TOO_LARGE: ScenarioProblem = {
  field: '',
  reason: 'The file is larger than 32 MB.',
  next: 'Remove data that is not needed. A datacenter with 1,000 hosts and 25,000 virtual machines takes less than 32 MB.',
};

export type FieldPath = readonly (string | number)[];

export const fieldOf = (path: readonly PropertyKey[]): string =>
  path.reduce<string>(
    (field, part) =>
      typeof part === 'number'
        ? `${field}[${part}]`
        : field === ''
          ? String(part)
          : `${field}.${String(part)}`,
    '',
  );

const KINDS: Partial<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  boolean: 'true or false, without quotes,',
  object: 'an object { … } with fields',
};

/** Describes the expected type of a value if the schema has no error text for it. */
export const needed = (issue: z.core.$ZodRawIssue): string =>
  `${(issue.code === 'invalid_type' && KINDS[issue.expected]) || 'another kind of value'} is needed`;

const sentence = (words: string): string => `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;

const valueAt = (file: unknown, path: readonly PropertyKey[]): unknown =>
  path.reduce<unknown>(
    (value, part) =>
      typeof value === 'object' && value !== null && Object.hasOwn(value, part)
        ? (value as Record<PropertyKey, unknown>)[part]
        : undefined,
    file,
  );

/** Turns a schema issue into problems: one for each unknown field of an object, otherwise one. */
export const schemaProblemsOf = (issue: z.core.$ZodIssue, file: unknown): ScenarioProblem[] => {
  if (issue.code === 'unrecognized_keys')
    return issue.keys.slice(0, MAX_PROBLEMS).map((key) => ({
      field: fieldOf([...issue.path, shortened(key)]),
      reason: 'This field does not exist here.',
      next: 'Remove it, or look up the correct name in the schema.',
    }));
  const value = valueAt(file, issue.path);
  return [
    {
      field: fieldOf(issue.path),
      reason: value === undefined ? 'This field is missing.' : `The value is ${shown(value)}.`,
      next: sentence(issue.message),
    },
  ];
};
