/**
 * Builds Zod schemas from the field definitions of actions. Forms are generated from these schemas and their `x-`
 * keywords.
 */
import { mapValues, type ActionField, type ActionFields } from '../../simulation/domain/actions/field.ts';
import type { FieldValue } from '../../simulation/domain/actions/values.ts';
import { rangeText } from '../../simulation/domain/text/ranges.ts';
import { shownForecast } from './forecast.ts';
import { OBJECT_IDS } from './ids.ts';
import { faultSchema } from './management.ts';
import { whole, z } from './schema.ts';
import { TEXTS } from './texts.ts';

const number = (min: number, max: number) => {
  const error = rangeText({ min, max, whole: false });
  return z.number({ error }).min(min, { error }).max(max, { error });
};

const choice = (among: readonly (string | number | boolean)[]) =>
  among.every((one) => typeof one === 'string') ? z.enum(among) : z.literal(among);

/** The schema of a value that is neither null nor missing. */
export const valueSchemaOf = (field: ActionField): z.ZodType => {
  switch (field.is) {
    case 'id':
      return OBJECT_IDS[field.of];
    case 'flag':
      return z.boolean();
    case 'whole':
    case 'time':
      return whole(field.min, field.max);
    case 'number':
      return number(field.min, field.max);
    case 'choice':
      return choice(field.among).meta({ ...(field.words && { 'x-words': field.words }) });
    case 'text':
      return TEXTS[field.rule](field);
    case 'list': {
      const list = z.array(schemaOf(field.of));
      return (field.min > 0 ? list.min(field.min) : list).max(field.max);
    }
    case 'group':
      return z.strictObject(fieldSchemasOf(field.fields));
    case 'forecast':
      return shownForecast;
    case 'fault':
      return faultSchema;
  }
};

const metaOf = ({ title, description, orNull, when, ifPresent, empty, inForm }: ActionField) => {
  const meta = {
    title,
    description:
      [description, typeof orNull === 'string' && `null: ${orNull}`].filter(Boolean).join('; ') || undefined,
    'x-when': when,
    'x-if-present': ifPresent,
    'x-empty': empty,
    'x-form': inForm,
  };
  return Object.fromEntries(Object.entries(meta).filter(([, value]) => value !== undefined));
};

const schemaOf = (field: ActionField): z.ZodType => {
  const value = field.nullable || field.orNull ? valueSchemaOf(field).nullable() : valueSchemaOf(field);
  const defaultValue = field.orNull ? null : field.defaultValue;
  const schema =
    defaultValue !== undefined ? value.default(defaultValue) : field.optional ? value.optional() : value;
  return schema.meta(metaOf(field));
};

type Bare<F> = z.ZodType<FieldValue<F>, FieldValue<F, 'request'>>;
type SchemaOf<F> = F extends { defaultValue: unknown } | { orNull: string | true }
  ? z.ZodDefault<Bare<F>>
  : F extends { optional: true }
    ? z.ZodOptional<Bare<F>>
    : Bare<F>;

/**
 * Returns a schema for each field, as getters, which Zod calls when it first uses an object. A visit uses few of
 * them, and building all would double the time in which the contract blocks the page. The cast is needed because the
 * field types are lost in `valueSchemaOf`.
 */
export const fieldSchemasOf = <G extends ActionFields>(fields: G) =>
  Object.defineProperties(
    {},
    mapValues(fields, (field) => ({ enumerable: true, get: () => schemaOf(field) })),
  ) as { -readonly [K in keyof G]: SchemaOf<G[K]> };
