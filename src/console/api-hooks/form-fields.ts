/**
 * Creates form fields from a schema of the contract. They are plain data, so forms can also show operations that were
 * added later.
 */
import { z } from '../../api/contract/schema.ts';

/** The kind of object that an id refers to, which is its prefix. */
type IdKind = string;

export type NumberShape = {
  is: 'number';
  whole: boolean;
  min: number | null;
  max: number | null;
  /** `duration` is a number of milliseconds, which users enter as `90 s` or `5 min`. `time` is minutes after midnight, entered as `18:30`. */
  unit: 'duration' | 'time' | 'MB' | 'MB/s' | '%' | null;
};

export type FieldShape =
  | { is: 'id'; of: IdKind }
  /** `words` has labels for values that need one. A value in `standsFor` is sent as those fields instead. */
  | {
      is: 'choice';
      values: readonly (string | number)[];
      words: Readonly<Record<string, string>>;
      standsFor?: Readonly<Record<string, object>>;
    }
  | { is: 'flag' }
  | NumberShape
  | { is: 'text'; longest: number | null }
  /** `min` is the minimum number of entries. */
  | { is: 'list'; of: FieldShape; min: number }
  /** Several fields that are either all set or all missing. */
  | { is: 'parts'; parts: readonly FormField[] }
  /** A value without a control of its own, which is entered as JSON. */
  | { is: 'json' };

export type FormField = {
  part: 'params' | 'query' | 'body';
  /** Path of the field in its part of the request; empty if it is the whole part. */
  path: readonly string[];
  label: string;
  hint: string;
  shape: FieldShape;
  required: boolean;
  /** Whether null can be chosen; `none` is the label for that choice. */
  nullable: boolean;
  none: string;
  /** The field is shown only if another field has one of these values. */
  when: { field: string; among: readonly unknown[] } | null;
  /** The field is shown only if the current settings have it: other versions of Windows Server lack it. */
  ifPresent?: true;
  /** Describes what an empty field means, unless it means no change. */
  empty?: string;
  defaultValue: unknown;
};

export type JsonSchema = {
  type?: string | string[];
  $ref?: string;
  $defs?: Record<string, JsonSchema>;
  const?: unknown;
  enum?: unknown[];
  anyOf?: JsonSchema[];
  oneOf?: JsonSchema[];
  properties?: Record<string, JsonSchema>;
  required?: string[];
  items?: JsonSchema;
  minItems?: number;
  minimum?: number;
  maximum?: number;
  maxLength?: number;
  pattern?: string;
  title?: string;
  description?: string;
  default?: unknown;
  'x-words'?: Record<string, string>;
  'x-when'?: Record<string, unknown[]>;
  'x-if-present'?: boolean;
  'x-empty'?: string;
  /** If false, the form omits the field and the console fills it in. */
  'x-form'?: boolean;
};

/** Returns the JSON Schema with all references replaced by the schemas that they refer to. */
export const jsonSchemaOf = (schema: z.ZodType): JsonSchema => {
  const whole = z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) as JsonSchema;
  const follow = (part: JsonSchema): JsonSchema => {
    const name = part.$ref?.split('/').at(-1);
    const named = name === undefined ? undefined : whole.$defs?.[name];
    const { anyOf, oneOf, properties, items, ...rest } = named
      ? { ...named, ...part, $ref: undefined }
      : part;
    return {
      ...rest,
      ...(anyOf && { anyOf: anyOf.map(follow) }),
      ...(oneOf && { oneOf: oneOf.map(follow) }),
      ...(items && { items: follow(items) }),
      ...(properties && {
        properties: Object.fromEntries(Object.entries(properties).map(([key, at]) => [key, follow(at)])),
      }),
    };
  };
  return follow(whole);
};

const isNull = ({ type }: JsonSchema): boolean => type === 'null';

/** Removes null from a list of types. */
const typeWithoutNull = ({ type, ...rest }: JsonSchema): JsonSchema => {
  const types = [type].flat().filter((one) => one !== 'null');
  return { ...rest, type: types.length === 1 ? types[0] : (types as string[]) };
};

/** Returns the schema without null, and whether null was allowed. */
const withoutNull = (schema: JsonSchema): { schema: JsonSchema; nullable: boolean } => {
  if (Array.isArray(schema.type) && schema.type.includes('null'))
    return { schema: typeWithoutNull(schema), nullable: true };
  const options = schema.anyOf ?? schema.oneOf;
  if (!options?.some(isNull)) return { schema, nullable: false };
  const others = options.filter((option) => !isNull(option));
  const { anyOf: _, oneOf: __, ...about } = schema;
  return {
    schema: others.length === 1 ? { ...others[0], ...about } : { ...about, anyOf: others },
    nullable: true,
  };
};

const ID = /^\^([a-zA-Z]+):\(/;

/** Returns the unit of an amount, which is at the end of its name. */
const unitOf = (name: string): NumberShape['unit'] => {
  if (/(^ms|Ms)$/.test(name)) return 'duration';
  if (name.endsWith('Minute')) return 'time';
  if (name.endsWith('MBs')) return 'MB/s';
  if (name.endsWith('MB')) return 'MB';
  return /percent$/i.test(name) ? '%' : null;
};

/** Returns null for limits that zod adds to every whole number, because users do not need to see them. */
const bound = (value: number | undefined): number | null =>
  value === undefined || Math.abs(value) >= Number.MAX_SAFE_INTEGER ? null : value;

const isPlain = (value: unknown): value is string | number =>
  typeof value === 'string' || typeof value === 'number';

const choicesOf = ({ enum: values, anyOf, oneOf }: JsonSchema): (string | number)[] | null => {
  const all = values ?? (anyOf ?? oneOf)?.map((option) => option.const);
  return all && all.length > 0 && all.every(isPlain) ? all : null;
};

const shapeOf = (name: string, schema: JsonSchema): FieldShape => {
  const values = choicesOf(schema);
  if (values) return { is: 'choice', values, words: schema['x-words'] ?? {} };
  switch (schema.type) {
    case 'boolean':
      return { is: 'flag' };
    case 'integer':
    case 'number':
      return {
        is: 'number',
        whole: schema.type === 'integer',
        min: bound(schema.minimum),
        max: bound(schema.maximum),
        unit: unitOf(name),
      };
    case 'string': {
      const of = ID.exec(schema.pattern ?? '')?.[1];
      return of ? { is: 'id', of } : { is: 'text', longest: schema.maxLength ?? null };
    }
    case 'array': {
      const of = shapeOf(name, schema.items ?? {});
      return of.is === 'json' || of.is === 'list'
        ? { is: 'json' }
        : { is: 'list', of, min: schema.minItems ?? 0 };
    }
    default:
      return { is: 'json' };
  }
};

const NOUNS: Record<string, string | undefined> = {
  vm: 'Virtual machine',
  lun: 'LUN',
  fault: 'Active fault',
  group: 'Service or application',
  node: 'Cluster node',
  array: 'Storage array',
  ms: 'Duration',
};

const UNITS = /(?<=[a-z])(Ms|MBs|MB|Percent)$/;

/** Returns a label for a field name: `failoverPeriodMs` becomes "Failover period". */
export const fieldLabelOf = (name: string): string => {
  const words = name
    .replace(UNITS, '')
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase();
  return NOUNS[name] ?? words.charAt(0).toUpperCase() + words.slice(1);
};

const SAYS_NOTHING_NEW = /^Id of /;

/** Splits a description such as "Drive letter; null: none" into the hint and the label for null. */
const labelsIn = ({ description = '' }: JsonSchema): Pick<FormField, 'hint' | 'none'> => {
  const [hint, none = 'None'] = description.split('; null: ');
  return {
    hint: SAYS_NOTHING_NEW.test(hint) ? '' : hint,
    none: none.charAt(0).toUpperCase() + none.slice(1),
  };
};

const whenOf = ({ 'x-when': when = {} }: JsonSchema): FormField['when'] => {
  const [first] = Object.entries(when);
  return first ? { field: first[0], among: first[1] } : null;
};

type FieldLocation = Pick<FormField, 'part' | 'path'> & { required: boolean };

/** Returns one field, or several for an object that has fields itself. */
const fieldsAt = (input: JsonSchema, location: FieldLocation): FormField[] => {
  const { schema, nullable } = withoutNull(input);
  const name = location.path.at(-1) ?? location.part;
  if (schema.const !== undefined || input['x-form'] === false) return [];
  const hasParts = schema.type === 'object' && schema.properties !== undefined;
  if (hasParts && !nullable) return formFieldsOf(schema, location);
  const when = whenOf(schema);
  // A conditional field that defaults to null is null only for the other choices. When shown, it needs a value.
  const isNeeded = when !== null && schema.default === null;
  return [
    {
      part: location.part,
      path: location.path,
      label: schema.title ?? fieldLabelOf(name),
      ...labelsIn(schema),
      shape: hasParts
        ? { is: 'parts', parts: formFieldsOf(schema, { part: location.part, path: [], required: true }) }
        : shapeOf(name, schema),
      required: isNeeded || (location.required && schema.default === undefined),
      nullable: nullable && !isNeeded,
      when,
      ...(schema['x-empty'] && { empty: schema['x-empty'] }),
      ...(schema['x-if-present'] && { ifPresent: true }),
      defaultValue: isNeeded ? undefined : schema.default,
    },
  ];
};

/** Returns the fields of an object, without those that have only one possible value. */
export const formFieldsOf = (schema: JsonSchema, { part, path, required }: FieldLocation): FormField[] => {
  if (!schema.properties) return fieldsAt(schema, { part, path, required });
  return Object.entries(schema.properties).flatMap(([name, inner]) =>
    fieldsAt(inner, {
      part,
      path: [...path, name],
      required: required && (schema.required?.includes(name) ?? false),
    }),
  );
};

/** Returns the fields that have only one possible value, with that value. */
export const fixedIn = ({ properties = {} }: JsonSchema): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(properties).flatMap(([name, { const: value }]) =>
      value === undefined ? [] : [[name, value]],
    ),
  );
