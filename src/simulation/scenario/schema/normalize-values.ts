/**
 * Normalizes the values of a hand-written file to the spelling of its schema: "FULL" to "Full", "4096" to 4096. This is
 * separate from the schema, so that the published schemas and the API stay strict. Valid values and ambiguous ones are
 * never changed.
 */
import { z } from 'zod';
import { isRecord } from '../../../lib/is-record.ts';

/** Returns its argument itself if there is nothing to change. */
type Respell = (value: unknown) => unknown;

const same: Respell = (value) => value;

const folded = (value: unknown): string => String(value).trim().toLowerCase();

const choice = (options: readonly unknown[]): Respell => {
  const exact = new Set(options);
  const byFolded = Map.groupBy(options, folded);
  return (value) => {
    if (exact.has(value) || typeof value === 'object') return value;
    const found = byFolded.get(folded(value));
    return found?.length === 1 ? found[0] : value;
  };
};

const NUMBER = /^[-+]?\d{1,15}(\.\d{1,15})?$/;
/** "2.000" is two in one country and two thousand in another. */
const GROUPED = /^[-+]?[1-9]\d{0,2}\.\d{3}$/;

const number: Respell = (value) => {
  const text = typeof value === 'string' ? value.trim() : '';
  return NUMBER.test(text) && !GROUPED.test(text) ? Number(text) : value;
};

const text =
  (schema: z.ZodType): Respell =>
  (value) => {
    if (typeof value === 'string' ? z.validate(schema, value) : !Number.isSafeInteger(value)) return value;
    const trimmed = String(value).trim();
    const spellings = [trimmed, trimmed.toLowerCase(), trimmed.toUpperCase()];
    return spellings.find((spelling) => z.validate(schema, spelling)) ?? value;
  };

const fields =
  (respellOf: (field: string) => Respell): Respell =>
  (value) => {
    if (!isRecord(value)) return value;
    let changed: Record<string, unknown> | undefined;
    for (const field in value) {
      const meant = respellOf(field)(value[field]);
      if (meant !== value[field]) (changed ??= { ...value })[field] = meant;
    }
    return changed ?? value;
  };

const object = ({ shape }: z.ZodObject): Respell => {
  const known = new Map(Object.entries<z.ZodType>(shape).map(([field, of]) => [field, respellerOf(of)]));
  return fields((field) => known.get(field) ?? same);
};

const list =
  (entry: Respell): Respell =>
  (value) => {
    if (!Array.isArray(value)) return value;
    const meant = value.map((one) => entry(one));
    return meant.some((one, i) => one !== value[i]) ? meant : value;
  };

/** Handles objects whose kind is a literal in one of their fields, such as "do" in an action. */
const tagged = ({ def: { discriminator }, options }: z.ZodDiscriminatedUnion): Respell => {
  const tagsOf = ({ shape }: z.ZodObject) => [...(shape[discriminator] as z.ZodLiteral).values];
  const byTag = new Map(
    (options as z.ZodObject[]).flatMap((option) =>
      tagsOf(option).map((tag) => [folded(tag), respellerOf(option)]),
    ),
  );
  return (value) => {
    const tag = isRecord(value) ? value[discriminator] : null;
    return ((typeof tag === 'string' && byTag.get(folded(tag))) || same)(value);
  };
};

const anyOf =
  (schema: z.ZodUnion): Respell =>
  (value) => {
    const others = schema.options.map((option) => respellerOf(option)(value)).filter((one) => one !== value);
    return others.length === 0 ? value : ([value, ...others].find((one) => z.validate(schema, one)) ?? value);
  };

const createRespeller = (schema: z.core.$ZodType): Respell => {
  if (schema instanceof z.ZodObject) return object(schema);
  if (schema instanceof z.ZodRecord) return fields(() => respellerOf(schema.valueType));
  if (schema instanceof z.ZodArray) return list(respellerOf(schema.element));
  if (schema instanceof z.ZodDiscriminatedUnion) return tagged(schema);
  if (schema instanceof z.ZodUnion) return anyOf(schema);
  if (schema instanceof z.ZodEnum) return choice(schema.options);
  if (schema instanceof z.ZodLiteral) return choice([...schema.values]);
  if (schema instanceof z.ZodBoolean) return choice([true, false]);
  if (schema instanceof z.ZodNumber) return number;
  if (schema instanceof z.ZodString || schema instanceof z.ZodISODateTime) return text(schema);
  if (schema instanceof z.ZodPipe) return respellerOf(schema.in);
  // Optional, nullable, or with a default.
  return 'unwrap' in schema ? respellerOf((schema as z.ZodOptional).unwrap()) : same;
};

const respellers = new WeakMap<z.core.$ZodType, Respell>();

const respellerOf = (schema: z.core.$ZodType): Respell => {
  if (!respellers.has(schema)) respellers.set(schema, createRespeller(schema));
  return respellers.get(schema)!;
};

/** Returns the file with its values as the schema spells them. The argument is not changed. */
export const normalizeValues = (schema: z.ZodType, file: unknown): unknown => respellerOf(schema)(file);
