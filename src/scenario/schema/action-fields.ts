/** The schemas of a datacenter file for the fields of actions: names stand for ids, and times have their unit. */
import { z } from 'zod';
import type { Field, Fields, Limits, ObjectKind, TextRule } from '../../domain/actions/field.ts';
import { cleanMac, MAC_PATTERN, MAC_RULE } from '../../domain/machines/mac-addresses.ts';
import { CURRENCY_PATTERN, CURRENCY_WORDS } from '../../domain/money/figures.ts';
import { ADDRESS_PATTERN, ADDRESS_RULE } from '../../domain/replica/address.ts';
import { formatDuration } from './duration.ts';
import {
  checkpointName,
  duration,
  line,
  list,
  measure,
  name,
  noteText,
  oneOf,
  place,
  text,
  whole,
  witnessShare,
} from './fields.ts';

const [MAC_WORDS, CURRENCY_ERROR] = [MAC_RULE, CURRENCY_WORDS].map((rule) => ({
  error: `${rule} is needed`,
}));

export const TEXTS: Record<TextRule, (limits: Limits) => z.ZodString> = {
  plain: ({ most }) => z.string().max(most!),
  prose: ({ most }) => text(most!),
  line: () => line,
  label: () => checkpointName,
  name: () => name,
  newName: ({ most }) =>
    most ? name.max(most, { error: `a name of at most ${most} characters is needed` }) : name,
  newItemName: () => name,
  fileName: () => name,
  share: () => witnessShare,
  place: () => place,
  note: () => noteText,
  mac: () => z.string(MAC_WORDS).overwrite(cleanMac).regex(MAC_PATTERN, MAC_WORDS),
  address: () => z.string().regex(ADDRESS_PATTERN, ADDRESS_RULE),
  currency: () => z.string(CURRENCY_ERROR).regex(CURRENCY_PATTERN, CURRENCY_ERROR),
};

const NAMES: Partial<Record<ObjectKind, z.ZodType>> = {
  job: whole(1, Number.MAX_SAFE_INTEGER).meta({
    description: 'The number of the job; accepted actions are numbered from 1',
  }),
  resource: name.meta({
    description: 'The name of a resource, such as SQL01, Configuration SQL01 or Disk LUN01',
  }),
};

const timeWithin = (least: number, most: number) =>
  duration.refine((ms) => ms >= least && ms <= most, {
    error: `a time from ${formatDuration(least)} to ${formatDuration(most)} is needed`,
  });

const choiceOf = (among: readonly (string | number | boolean)[]) =>
  among.every((one) => typeof one === 'string')
    ? oneOf(among as [string, ...string[]])
    : z.literal(among, { error: `it must be ${among.slice(0, -1).join(', ')} or ${among.at(-1)}` });

const valueOf = (field: Field): z.ZodType => {
  switch (field.is) {
    case 'id':
      return NAMES[field.of] ?? name;
    case 'flag':
      return z.boolean();
    case 'whole':
      return whole(field.least, field.most, field.unit);
    case 'number':
      return measure(field.least, field.most, field.unit);
    case 'time':
      return timeWithin(field.least, field.most);
    case 'choice':
      return choiceOf(field.among);
    case 'text':
      return TEXTS[field.rule](field);
    case 'list':
      return list(schemaInFile(field.of), field.most, field.least);
    case 'group':
      return z.strictObject(shapeInFile(field.fields));
    default:
      return z.never();
  }
};

const schemaInFile = (given: Field): z.ZodType => {
  const field = { ...given, ...given.inFile } as Field;
  const { nullable, optional, usual, orNull, title, description = title } = field;
  const value = nullable ? valueOf(field).nullable() : valueOf(field);
  const schema = usual !== undefined ? value.default(usual) : optional || orNull ? value.optional() : value;
  const told = [description, typeof orNull === 'string' && `default: ${orNull}`].filter(Boolean).join('; ');
  return told === '' ? schema : schema.meta({ description: told });
};

/** Returns the name of a time in a file, where its value has the unit. */
export const withoutUnit = (key: string): string => key.slice(0, -'Ms'.length);

export const shapeInFile = (fields: Fields): Record<string, z.ZodType> =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([, { inFile }]) => inFile !== null)
      .map(([key, field]) => [field.is === 'time' ? withoutUnit(key) : key, schemaInFile(field)]),
  );
