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
import { grouped, rangeText, type NumberRange } from '../../domain/text/ranges.ts';
import { SHARE_PATTERN, SHARE_RULE } from '../../domain/clusters/witness-share.ts';
import { DURATION_PATTERN, parseDuration } from './duration.ts';
import { MAX_PROBLEMS } from '../limits.ts';

z.config({ jitless: true });

const VISIBLE_ERROR = 'a name without invisible characters is needed';
const nameError = ({ input }: { input?: unknown }): string =>
  isNameButInvisible(input) ? VISIBLE_ERROR : `a name is needed: ${NAME_RULE}`;

/** Names end up in tables, traces and file names; they are shown as text and never as markup. */
export const name = z
  .string({ error: nameError })
  .overwrite(cleanName)
  .regex(NAME_PATTERN, { error: nameError })
  .refine(isVisible, { error: nameError })
  .meta({ description: 'A name, unique among objects of the same kind' });

/** As in Windows, a second port on a network gets a number: "Public #2". */
export const portName = z
  .string({ error: nameError })
  .overwrite(cleanName)
  .regex(new RegExp(NAME_PATTERN.source.replaceAll('$', String.raw`( #\d{1,2})?$`), 'u'), {
    error: nameError,
  })
  .refine(isVisible, { error: nameError });

const LINE_ERROR = `a name is needed: ${LINE_RULE}`;
/** Free text on one line, for names that have no technical rule. */
export const line = z
  .string({ error: LINE_ERROR })
  .overwrite(cleanLine)
  .regex(LINE_PATTERN, { error: LINE_ERROR });

const shareError = ({ input }: { input?: unknown }): string =>
  isNameButInvisible(input) ? VISIBLE_ERROR : `${SHARE_RULE}, is needed`;

export const witnessShare = z
  .string({ error: shareError })
  .overwrite(cleanName)
  .regex(SHARE_PATTERN, { error: shareError })
  .refine(isVisible, { error: shareError });

const CHECKPOINT_ERROR = 'a name of 1 to 100 characters is needed';
/** Hyper-V allows any characters; the default name contains the date and time. */
export const checkpointName = z
  .string({ error: CHECKPOINT_ERROR })
  .overwrite(cleanName)
  .min(1, { error: CHECKPOINT_ERROR })
  .max(100, { error: CHECKPOINT_ERROR })
  .refine(isVisible, { error: VISIBLE_ERROR });

export const textSchema = (max: number) =>
  z
    .string({ error: `text with no more than ${max} characters is needed` })
    .max(max, { error: `text with no more than ${max} characters is needed` })
    .refine(isWhole, { error: 'text without damaged characters is needed' });

const numberError = (range: NumberRange) => ({
  error: ({ input }: { input?: unknown }) => `${rangeText(range, input)} is needed`,
});

export const wholeSchema = (min: number, max: number, unit?: string) => {
  const error = numberError({ min, max, unit, whole: true });
  return z.int(error).min(min, error).max(max, error);
};

export const measureSchema = (min: number, max: number, unit?: string) => {
  const error = numberError({ min, max, unit, whole: false });
  return z.number(error).min(min, error).max(max, error);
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
const MAX_LISTED = 24;
const listed = (values: readonly string[]) =>
  values.length <= MAX_LISTED
    ? values.join(', ')
    : `${values.slice(0, MAX_LISTED).join(', ')} … (all ${values.length} are in the schema)`;

export const oneOf = <const T extends readonly [string, ...string[]]>(values: T) =>
  z.enum(values, { error: `it must be one of: ${listed(values)}` });

const LETTER_ERROR = 'a drive letter from E to Z, or null, is needed';
export const driveLetter = z
  .string({ error: LETTER_ERROR })
  .regex(/^[E-Z]$/, { error: LETTER_ERROR })
  .nullable();

const SLOT_ERROR = 'a place such as "SCSI 0:1" or "IDE 1:1" is needed';
export const diskSlot = z
  .string({ error: SLOT_ERROR })
  .regex(/^(IDE [01]:[01]|SCSI [0-3]:([0-9]|[1-5][0-9]|6[0-3]))$/, { error: SLOT_ERROR })
  .meta({
    description: 'Bus, controller and position, such as SCSI 0:1; default: the next free SCSI channel',
  });

/**
 * Truncates the issues of a list. Zod spreads them into the arguments of one call, and 200,000 of them overflow the
 * stack.
 */
const FIRST_PROBLEMS = z.superRefine((_, { issues }) => void issues.splice(MAX_PROBLEMS), {
  when: () => true,
});

export const listSchema = <T extends z.ZodType>(item: T, max: number, min = 0) => {
  const error = `a list of ${min > 0 ? `${min} to` : 'at most'} ${grouped(max)} entries is needed`;
  return z.array(item, { error }).min(min, { error }).max(max, { error }).check(FIRST_PROBLEMS);
};

export const noteText = z.string().refine((note) => checkNoteLength(note) === null, {
  error: `at most ${LONGEST_NOTE} characters are allowed`,
});
