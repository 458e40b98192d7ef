/** Schemas for the fields of actions in a datacenter file, where names replace ids and times include their unit. */
import { z } from 'zod';
import type {
  ActionField,
  ActionFields,
  FieldLimits,
  ObjectKind,
  TextRule,
} from '../../domain/actions/field.ts';
import { cleanMac, MAC_PATTERN, MAC_RULE } from '../../domain/machines/mac-addresses.ts';
import { CURRENCY_PATTERN, CURRENCY_RULE } from '../../domain/business-figures/figures.ts';
import { ADDRESS_PATTERN, ADDRESS_RULE } from '../../domain/replica/address.ts';
import { formatFileDuration } from './duration.ts';
import {
  checkpointName,
  duration,
  line,
  listSchema,
  measureSchema,
  name,
  noteText,
  oneOf,
  diskSlot,
  textSchema,
  wholeSchema,
  witnessShare,
} from './fields.ts';
import {
  DATE_PATTERN,
  DATE_RULE,
  TIME_OF_DAY_PATTERN,
  TIME_OF_DAY_RULE,
} from '../../domain/backup/stores.ts';

const [MAC_WORDS, CURRENCY_ERROR] = [MAC_RULE, CURRENCY_RULE].map((rule) => ({
  error: `${rule} is needed`,
}));

const matching = (pattern: RegExp, rule: string) =>
  z.string(`${rule} is needed`).regex(pattern, `${rule} is needed`);

export const TEXTS: Record<TextRule, (limits: FieldLimits) => z.ZodString> = {
  plain: ({ max }) => z.string().max(max!),
  prose: ({ max }) => textSchema(max!),
  line: () => line,
  label: () => checkpointName,
  name: () => name,
  newName: ({ max }) =>
    max ? name.max(max, { error: `a name of at most ${max} characters is needed` }) : name,
  newClusterName: () => name,
  newItemName: () => name,
  fileName: () => name,
  share: () => witnessShare,
  place: () => diskSlot,
  note: () => noteText,
  mac: () => z.string(MAC_WORDS).overwrite(cleanMac).regex(MAC_PATTERN, MAC_WORDS),
  address: () => z.string().regex(ADDRESS_PATTERN, ADDRESS_RULE),
  timeOfDay: () => matching(TIME_OF_DAY_PATTERN, TIME_OF_DAY_RULE),
  date: () => matching(DATE_PATTERN, DATE_RULE),
  currency: () => z.string(CURRENCY_ERROR).regex(CURRENCY_PATTERN, CURRENCY_ERROR),
};

const NAMES: Partial<Record<ObjectKind, z.ZodType>> = {
  job: wholeSchema(1, Number.MAX_SAFE_INTEGER).meta({
    description: 'The number of the job; accepted actions are numbered from 1',
  }),
  resource: name.meta({
    description: 'The name of a resource, such as SQL01, Configuration SQL01 or Disk LUN01',
  }),
};

const timeWithin = (min: number, max: number) =>
  duration.refine((ms) => ms >= min && ms <= max, {
    error: `a time from ${formatFileDuration(min)} to ${formatFileDuration(max)} is needed`,
  });

const choiceOf = (among: readonly (string | number | boolean)[]) =>
  among.every((one) => typeof one === 'string')
    ? oneOf(among as [string, ...string[]])
    : z.literal(among, { error: `it must be ${among.slice(0, -1).join(', ')} or ${among.at(-1)}` });

const valueOf = (field: ActionField): z.ZodType => {
  switch (field.is) {
    case 'id':
      return NAMES[field.of] ?? name;
    case 'flag':
      return z.boolean();
    case 'whole':
      return wholeSchema(field.min, field.max, field.unit);
    case 'number':
      return measureSchema(field.min, field.max, field.unit);
    case 'time':
      return timeWithin(field.min, field.max);
    case 'choice':
      return choiceOf(field.among);
    case 'text':
      return TEXTS[field.rule](field);
    case 'list':
      return listSchema(schemaInFile(field.of), field.max, field.min);
    case 'group':
      return z.strictObject(shapeInFile(field.fields));
    default:
      return z.never();
  }
};

const schemaInFile = (input: ActionField): z.ZodType => {
  const field = { ...input, ...input.inFile } as ActionField;
  const { nullable, optional, defaultValue, orNull, title, description = title } = field;
  const value = nullable ? valueOf(field).nullable() : valueOf(field);
  const schema =
    defaultValue !== undefined ? value.default(defaultValue) : optional || orNull ? value.optional() : value;
  const described = [description, typeof orNull === 'string' && `default: ${orNull}`]
    .filter(Boolean)
    .join('; ');
  return described === '' ? schema : schema.meta({ description: described });
};

/** Returns the name of a time field in a file, where the unit is in the value instead. */
export const withoutUnit = (key: string): string => key.slice(0, -'Ms'.length);

export const shapeInFile = (fields: ActionFields): Record<string, z.ZodType> =>
  Object.fromEntries(
    Object.entries(fields)
      .filter(([, { inFile }]) => inFile !== null)
      .map(([key, field]) => [field.is === 'time' ? withoutUnit(key) : key, schemaInFile(field)]),
  );
