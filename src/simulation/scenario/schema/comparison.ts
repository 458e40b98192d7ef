/**
 * Numbers and times in conditions: exact, at least (`>=2`), at most (`<=60s`), or both (`>=1m <=2m`). A drill also has
 * sliding limits (`60s..2m`), which are partly met between their two values.
 */
import { z } from 'zod';
import type { Amount } from '../../domain/replay/condition.ts';
import { DURATION_PATTERN, parseDuration } from './duration.ts';
import { wholeSchema } from './fields.ts';

const valueOf = (written: string): number => parseDuration(written) ?? Number(written);

/** Parses a comparison. `none` is the value from which a sliding limit is not met at all. */
const rangeOf = (wanted: Amount): { min: number; max: number; none?: number } => {
  const [full, none] = String(wanted).split('..');
  if (none !== undefined) return { min: -Infinity, max: valueOf(full), none: valueOf(none) };
  const range = { min: -Infinity, max: Infinity };
  for (const part of full.split(' ')) {
    const value = valueOf(part.replace(/^[<>]=/, ''));
    if (!part.startsWith('<=')) range.min = value;
    if (!part.startsWith('>=')) range.max = value;
  }
  return range;
};

/** The highest value that meets a comparison in full. */
export const upperLimitOf = (wanted: Amount): number => rangeOf(wanted).max;

const isWithin = (found: number, wanted: Amount): boolean => {
  const { min, max } = rangeOf(wanted);
  return found >= min && found <= max;
};

/** How much of the upper limit is met, from 0 to 1. */
export const shareBelow = (found: number, wanted: Amount): number => {
  const { max, none = max } = rangeOf(wanted);
  if (found <= max) return 1;
  return found >= none ? 0 : (none - found) / (none - max);
};

/** How much of both limits is met, from 0 to 1. */
export const shareWithin = (found: number, wanted: Amount): number =>
  found < rangeOf(wanted).min ? 0 : shareBelow(found, wanted);

const compared = (value: string): string => `^([<>]=${value}|>=${value} <=${value})$`;

const comparison = (pattern: string, error: string) =>
  z
    .string({ error })
    .max(90, { error, abort: true })
    .regex(new RegExp(pattern), { error, abort: true })
    .refine((wanted) => isWithin(rangeOf(wanted).min, wanted), {
      error: 'the lower limit must not be above the upper limit',
    });

const NUMBER_ERROR = 'a whole number, or a comparison such as ">=2", "<=3" or ">=2 <=3", is needed';

export const amount = (max: number, unit?: string) =>
  z.union([wholeSchema(0, max, unit), comparison(compared(String.raw`\d{1,9}`), NUMBER_ERROR)], {
    error: NUMBER_ERROR,
  });

export const timeAmount = comparison(
  `${DURATION_PATTERN}|${compared(DURATION_PATTERN.slice(1, -1))}`,
  'a time such as "90s", or a comparison such as "<=2m" or ">=1m <=2m", is needed',
);

/** Adds sliding limits to the values of a field. `value` is the pattern of one value. */
const orSliding = <T extends z.ZodType>(plain: T, value: string, examples: string) => {
  const error = `${examples} is needed, with the lower value first`;
  const sliding = z
    .string({ error })
    .max(90, { error, abort: true })
    .regex(new RegExp(String.raw`^${value}\.\.${value}$`), { error, abort: true })
    .refine((wanted) => rangeOf(wanted).max < rangeOf(wanted).none!, { error });
  return z.union([plain, sliding], { error });
};

export const slidingAmount = orSliding(
  amount(1_000_000),
  String.raw`\d{1,9}`,
  'a whole number, a comparison such as "<=3", or a sliding limit such as "3..8"',
);

export const slidingTime = orSliding(
  timeAmount,
  DURATION_PATTERN.slice(1, -1),
  'a time, a comparison such as "<=2m", or a sliding limit such as "60s..2m"',
);
