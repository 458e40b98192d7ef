/** Schemas for the types of values in a datacenter file, each with its limits and error text. */
import { z } from 'zod';
import { checkNoteLength, LONGEST_NOTE } from '../../domain/connect/note.ts';
import {
  cleanLine,
  cleanName,
  isNameButInvisible,
  isVisible,
  isWhole,
  LINE_PATTERN,
  LINE_RULE,
  NAME_PATTERN,
  NAME_RULE,
} from '../../domain/names.ts';
import { grouped, rangeWords, type Range } from '../../domain/text/ranges.ts';
import { SHARE_PATTERN, SHARE_RULE } from '../../domain/clusters/witness-share.ts';
import { DURATION_PATTERN, parseDuration } from './duration.ts';
import { MOST_PROBLEMS } from '../limits.ts';

z.config({ jitless: true });

const VISIBLE_WORDS = 'a name without invisible characters is needed';
const nameWords = ({ input }: { input?: unknown }): string =>
  isNameButInvisible(input) ? VISIBLE_WORDS : `a name is needed: ${NAME_RULE}`;

/** Names end up in tables, traces and file names; they are shown as text and never as markup. */
export const name = z
  .string({ error: nameWords })
  .overwrite(cleanName)
  .regex(NAME_PATTERN, { error: nameWords })
  .refine(isVisible, { error: nameWords })
  .meta({ description: 'A name, unique among objects of the same kind' });

const LINE_WORDS = `a name is needed: ${LINE_RULE}`;
/** Free text on one line, as people name what has no technical rule. */
export const line = z
  .string({ error: LINE_WORDS })
  .overwrite(cleanLine)
  .regex(LINE_PATTERN, { error: LINE_WORDS });

const shareWords = ({ input }: { input?: unknown }): string =>
  isNameButInvisible(input) ? VISIBLE_WORDS : `${SHARE_RULE}, is needed`;

export const witnessShare = z
  .string({ error: shareWords })
  .overwrite(cleanName)
  .regex(SHARE_PATTERN, { error: shareWords })
  .refine(isVisible, { error: shareWords });

const CHECKPOINT_WORDS = 'a name of 1 to 100 characters is needed';
/** Hyper-V allows any characters; the default name contains the date and time. */
export const checkpointName = z
  .string({ error: CHECKPOINT_WORDS })
  .overwrite(cleanName)
  .min(1, { error: CHECKPOINT_WORDS })
  .max(100, { error: CHECKPOINT_WORDS })
  .refine(isVisible, { error: VISIBLE_WORDS });

export const text = (most: number) =>
  z
    .string({ error: `text with no more than ${most} characters is needed` })
    .max(most, { error: `text with no more than ${most} characters is needed` })
    .refine(isWhole, { error: 'text without damaged characters is needed' });

const numberError = (range: Range) => ({
  error: ({ input }: { input?: unknown }) => `${rangeWords(range, input)} is needed`,
});

export const whole = (least: number, most: number, unit?: string) => {
  const error = numberError({ least, most, unit, whole: true });
  return z.int(error).min(least, error).max(most, error);
};

export const measure = (least: number, most: number, unit?: string) => {
  const error = numberError({ least, most, unit, whole: false });
  return z.number(error).min(least, error).max(most, error);
};

const YEAR_MS = 366 * 24 * 3_600_000;

/** Simulated milliseconds, written as `90s`, `2m` or `1h30m`. */
export const duration = z
  .string({ error: 'a time such as "90s", "2m" or "1h30m" is needed' })
  .max(40, { error: 'a time such as "90s", "2m" or "1h30m" is needed' })
  .regex(new RegExp(DURATION_PATTERN), { error: 'a time such as "90s", "2m" or "1h30m" is needed' })
  .transform((written) => parseDuration(written) ?? 0)
  .refine((ms) => ms <= YEAR_MS, { error: 'it must be one year or less' });

/** The longest list of values that an error text includes. */
const MOST_LISTED = 24;
const listed = (values: readonly string[]) =>
  values.length <= MOST_LISTED
    ? values.join(', ')
    : `${values.slice(0, MOST_LISTED).join(', ')} … (all ${values.length} are in the schema)`;

export const oneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.enum(values, { error: `it must be one of: ${listed(values)}` });

const PLACE_WORDS = 'a place such as "SCSI 0:1" or "IDE 1:1" is needed';
export const place = z
  .string({ error: PLACE_WORDS })
  .regex(/^(IDE [01]:[01]|SCSI [0-3]:([0-9]|[1-5][0-9]|6[0-3]))$/, { error: PLACE_WORDS })
  .meta({
    description: 'Bus, controller and position, such as SCSI 0:1; default: the next free SCSI channel',
  });

/** Zod passes the issues of a list on as the arguments of one call, and 200,000 of them overflow the stack. */
const FIRST_PROBLEMS = z.superRefine((_, { issues }) => void issues.splice(MOST_PROBLEMS), {
  when: () => true,
});

export const list = <T extends z.ZodType>(item: T, most: number, least = 0) => {
  const error = `a list of ${least > 0 ? `${least} to` : 'at most'} ${grouped(most)} entries is needed`;
  return z.array(item, { error }).min(least, { error }).max(most, { error }).check(FIRST_PROBLEMS);
};

export const noteText = z.string().refine((note) => checkNoteLength(note) === null, {
  error: `at most ${LONGEST_NOTE} characters are allowed`,
});
