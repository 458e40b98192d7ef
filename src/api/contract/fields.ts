/** The schemas of the API for the fields of actions. Forms are made from them, with the help of their `x-` keywords. */
import { mapValues, type Field, type Fields } from '../../domain/actions/field.ts';
import type { Value } from '../../domain/actions/values.ts';
import { rangeWords } from '../../domain/text/ranges.ts';
import { shownForecast } from './forecast.ts';
import { OBJECT_IDS } from './ids.ts';
import { faultSchema } from './management.ts';
import { whole, z } from './schema.ts';
import { TEXTS } from './texts.ts';

const number = (least: number, most: number) => {
  const error = rangeWords({ least, most, whole: false });
  return z.number({ error }).min(least, { error }).max(most, { error });
};

const choice = (among: readonly (string | number | boolean)[]) =>
  among.every((one) => typeof one === 'string') ? z.enum(among) : z.literal(among);

/** The schema of a value that is neither null nor missing. */
export const valueOf = (field: Field): z.ZodType => {
  switch (field.is) {
    case 'id':
      return OBJECT_IDS[field.of];
    case 'flag':
      return z.boolean();
    case 'whole':
    case 'time':
      return whole(field.least, field.most);
    case 'number':
      return number(field.least, field.most);
    case 'choice':
      return choice(field.among).meta({ ...(field.words && { 'x-words': field.words }) });
    case 'text':
      return TEXTS[field.rule](field);
    case 'list': {
      const list = z.array(schemaOf(field.of));
      return (field.least > 0 ? list.min(field.least) : list).max(field.most);
    }
    case 'group':
      return z.strictObject(shapeOf(field.fields));
    case 'forecast':
      return shownForecast;
    case 'fault':
      return faultSchema;
  }
};

const metaOf = ({ title, description, orNull, when, ifPresent, empty, inForm }: Field) => {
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

const schemaOf = (field: Field): z.ZodType => {
  const value = field.nullable || field.orNull ? valueOf(field).nullable() : valueOf(field);
  const usual = field.orNull ? null : field.usual;
  const schema = usual !== undefined ? value.default(usual) : field.optional ? value.optional() : value;
  return schema.meta(metaOf(field));
};

type Bare<F> = z.ZodType<Value<F>, Value<F, 'request'>>;
type SchemaOf<F> = F extends { usual: unknown } | { orNull: string | true }
  ? z.ZodDefault<Bare<F>>
  : F extends { optional: true }
    ? z.ZodOptional<Bare<F>>
    : Bare<F>;

/** Returns a schema for each field. The compiler cannot follow their types through `valueOf`. */
export const shapeOf = <G extends Fields>(fields: G) =>
  mapValues(fields, schemaOf) as { -readonly [K in keyof G]: SchemaOf<G[K]> };
