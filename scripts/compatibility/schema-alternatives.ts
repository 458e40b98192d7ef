/**
 * A JSON Schema as a list of alternatives without `$ref`, `allOf`, `anyOf`, `oneOf` or `enum`. The same values can be
 * described in many ways; two schemas can only be compared once both are written in one way.
 */
import { isDeepStrictEqual } from 'node:util';
import type { z } from 'zod';

export type Schema = z.core.JSONSchema._JSONSchema;
export type SchemaDocument = z.core.JSONSchema.JSONSchema;
type SchemaType = z.core.JSONSchema.SchemaType;
type Value = string | number | boolean | null;

/** One type or one value, with its rules by keyword: `maxLength`, `pattern` and so on. Without a type it is any value. */
export type Alternative = {
  type?: SchemaType;
  const?: Value;
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema;
  items?: Schema;
  [rule: string]: unknown;
};

/** Keywords that say nothing about which values are valid. */
const ANNOTATION = /^(title|description|examples?|default|deprecated|\$id|\$schema|\$defs|x-.*)$/;

const typeOf = (value: Value): SchemaType =>
  value === null ? 'null' : (typeof value as 'string' | 'number' | 'boolean');

const isOfType = (value: Value, type: SchemaType): boolean =>
  type === typeOf(value) || (type === 'integer' && Number.isInteger(value));

/** Whether all values of the first are of the second's type. */
export const typeFits = (from: Alternative, to: Alternative): boolean =>
  to.type === undefined ||
  from.type === to.type ||
  (from.type === 'integer' && to.type === 'number') ||
  (from.const !== undefined && isOfType(from.const, to.type));

const ofTypesAndValues = (types?: readonly SchemaType[], values?: readonly Value[]): Alternative[] =>
  values
    ?.filter((value) => types?.some((type) => isOfType(value, type)) ?? true)
    .map((value) => ({ type: typeOf(value), const: value })) ??
  types?.map((type) => ({ type })) ?? [{}];

type Fields = Record<string, unknown>;

const describedTwice = (one: Fields, other: Fields): string[] =>
  Object.keys(one).filter((name) => name in other && !isDeepStrictEqual(one[name], other[name]));

/** What two alternatives have in common, or none where their types or values exclude each other. */
const combined = (one: Alternative, other: Alternative): Alternative[] => {
  const both = { ...one, ...other };
  const types = [one.type, other.type];
  const conflicts = new Set(describedTwice(one, other));
  if (conflicts.delete('const')) return [];
  if (conflicts.delete('type')) {
    // Of two types, only `integer` and `number` have values in common.
    if (!types.includes('integer') || !types.includes('number')) return [];
    both.type = 'integer';
  }
  if (conflicts.delete('required')) both.required = [...one.required!, ...other.required!];
  if (conflicts.delete('properties')) both.properties = { ...one.properties, ...other.properties };
  const twice = [...conflicts, ...describedTwice(one.properties ?? {}, other.properties ?? {})];
  // A wrong guess would hide a change.
  if (twice.length > 0)
    throw new Error(`Describe ${twice.join(', ')} in one part of the schema, not in two.`);
  return [both];
};

const referred = (root: object, reference: string): Schema =>
  reference
    .split('/')
    .slice(1)
    .reduce<unknown>((at, step) => (at as Record<string, unknown>)[step], root) as Schema;

/** The alternatives of any schema in a document; references are looked up in that document. */
export const alternativesIn = (root: object) => {
  const alternativesOf = (schema: Schema): Alternative[] => {
    if (typeof schema === 'boolean') return schema ? [{}] : [];
    const { $ref, allOf = [], anyOf, oneOf, enum: values, type, const: value, ...rest } = schema;
    const rules = Object.fromEntries(Object.entries(rest).filter(([keyword]) => !ANNOTATION.test(keyword)));
    const parts = [
      ofTypesAndValues(type && [type].flat(), value === undefined ? values : [value]),
      ...($ref === undefined ? [] : [alternativesOf(referred(root, $ref))]),
      ...allOf.map(alternativesOf),
      ...[anyOf, oneOf].flatMap((choice) => (choice ? [choice.flatMap(alternativesOf)] : [])),
    ];
    return parts.reduce(
      (all, part) => all.flatMap((one) => part.flatMap((other) => combined(one, other))),
      [rules],
    );
  };
  return alternativesOf;
};

const listedValues = (schema: Schema | undefined): readonly Value[] | undefined => {
  if (typeof schema !== 'object') return undefined;
  return schema.const === undefined ? schema.enum : [schema.const];
};

/** Fields with one possible value, such as `kind`: they tell the variants of an object apart. */
const fixedFields = ({ properties = {} }: Alternative): [string, Value][] =>
  Object.entries(properties).flatMap(([name, schema]) => {
    const values = listedValues(schema);
    return values?.length === 1 ? [[name, values[0]]] : [];
  });

/** `(kind: play)`, or nothing where an object has no variants. */
export const variantName = (alternative: Alternative): string => {
  const fields = fixedFields(alternative).map(([name, value]) => `${name}: ${value}`);
  return fields.length === 0 ? '' : `(${fields.join(', ')})`;
};

/** Whether the fixed fields of one object are possible in the other. */
export const isSameVariant = (one: Alternative, other: Alternative): boolean =>
  fixedFields(one).every(([name, value]) => listedValues(other.properties?.[name])?.includes(value) ?? true);

/**
 * The same alternatives with one value each in the field that tells variants apart. Where `do` could be two orders in
 * one variant, a later version may describe each in its own.
 */
export const splitVariants = (
  alternatives: readonly Alternative[],
  others: readonly Alternative[],
): readonly Alternative[] => {
  // Beside its actions, a drill has requests for repairs and evidence, which their fields tell apart.
  const hasActions = alternatives.some(({ properties = {} }) => 'do' in properties);
  const isVariant = ({ type, properties = {} }: Alternative) =>
    type === 'object' &&
    (!hasActions || 'do' in properties) &&
    Object.values(properties).some((property) => listedValues(property));
  const objects = [...alternatives, ...others].filter(isVariant);
  const field = Object.keys(objects[0]?.properties ?? {}).find((name) =>
    objects.every(({ properties }) => listedValues(properties?.[name])),
  );
  if (objects.length <= 2 || field === undefined) return alternatives;
  return alternatives.flatMap((alternative) => {
    const { properties } = alternative;
    if (!isVariant(alternative)) return [alternative];
    return listedValues(properties?.[field])!.map((value) => ({
      ...alternative,
      properties: { ...properties, [field]: { const: value } },
    }));
  });
};
