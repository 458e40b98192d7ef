/** Finds what a later JSON Schema breaks for programs that were written against a released one. */
import { isDeepStrictEqual } from 'node:util';
import {
  alternativesIn,
  isSameVariant,
  splitVariants,
  typeFits,
  variantName,
  type Alternative,
  type Schema,
} from './schema-alternatives.ts';

/** `place` is the path of a field below the schema: `.items[].name`. */
type Break = { place: string; reason: string };

/**
 * Programs send a `request`: all that was accepted must still be. They read an `answer`: all that was in it must still
 * be there with its type, while new fields and values may join.
 */
type Use = 'request' | 'answer';

const GONE = { request: 'is no longer accepted', answer: 'is no longer returned' };
const STRUCTURE = new Set([
  'type',
  'const',
  'properties',
  'required',
  'additionalProperties',
  'propertyNames',
  'items',
]);

const within = (place: string, breaks: Break[]): Break[] =>
  breaks.map((found) => ({ ...found, place: place + found.place }));

const described = (alternative: Alternative): string => {
  if (alternative.const !== undefined) return JSON.stringify(alternative.const);
  return `${alternative.type ?? 'any value'}${variantName(alternative)}`;
};

/** Whether today's alternative describes the same type, value or variant as the released one, whatever its rules. */
const isCounterpart = (released: Alternative, today: Alternative, use: Use): boolean => {
  const [from, to] = use === 'request' ? [released, today] : [today, released];
  return (
    typeFits(from, to) &&
    (released.const === undefined || today.const === undefined || released.const === today.const) &&
    isSameVariant(released, today)
  );
};

const isAsWide = (rule: string, released: unknown, today: unknown): boolean => {
  if (rule.startsWith('min')) return Number(today) <= Number(released);
  if (rule.startsWith('max')) return Number(today) >= Number(released);
  // Whether one pattern covers another cannot be calculated, except where the old one is its first alternative.
  if (rule === 'pattern' && String(today).startsWith(`${String(released)}|`)) return true;
  return isDeepStrictEqual(released, today);
};

/** Whether a value keeps to a rule, so that a list of values can give way to a rule that covers them. */
const keepsTo = (value: unknown, rule: string, limit: unknown): boolean =>
  rule === 'pattern'
    ? new RegExp(String(limit), 'u').test(String(value))
    : isAsWide(rule, rule.endsWith('Length') ? String(value).length : value, limit);

const narrowerRules = (released: Alternative, today: Alternative): Break[] => {
  const { const: value } = released;
  if (today.const !== undefined)
    return value === undefined ? [{ place: '', reason: 'now accepts listed values only' }] : [];
  const rules = Object.entries(today).filter(([rule]) => !STRUCTURE.has(rule));
  if (value !== undefined) {
    const isAccepted = rules.every(([rule, limit]) => keepsTo(value, rule, limit));
    return isAccepted ? [] : [{ place: '', reason: `${described(released)} ${GONE.request}` }];
  }
  return rules
    .filter(([rule, limit]) => !isAsWide(rule, released[rule], limit))
    .map(([rule, limit]) => {
      const before = rule in released ? `was ${JSON.stringify(released[rule])}` : 'had no limit';
      return { place: '', reason: `${rule} ${before}, is now ${JSON.stringify(limit)}` };
    });
};

const changedRequired = (released: Alternative, today: Alternative, use: Use): Break[] => {
  const [before, now] = [new Set(released.required), new Set(today.required)];
  if (use === 'answer')
    return [...before]
      .filter((name) => !now.has(name) && today.properties?.[name] !== undefined)
      .map((name) => ({ place: `.${name}`, reason: 'was always present, is now optional' }));
  return [...now]
    .filter((name) => !before.has(name))
    .map((name) => ({
      place: `.${name}`,
      reason:
        released.properties?.[name] === undefined ? 'is new and required' : 'was optional, is now required',
    }));
};

/** The schema of the values, where an object is a table with any keys. */
const tableValues = ({ additionalProperties: values }: Alternative): Schema | undefined =>
  typeof values === 'object' && Object.keys(values).length > 0 ? values : undefined;

type Pair = readonly [released: Schema, today: Schema];

/** Returns a function that compares a schema of a released document with one of today's. */
export const schemaBreaks = (releasedRoot: object, todayRoot: object, use: Use) => {
  const [releasedAlternatives, todayAlternatives] = [alternativesIn(releasedRoot), alternativesIn(todayRoot)];
  /** Pairs under comparison: a schema that contains itself is compared once. */
  const open: Pair[] = [];

  const changedFields = (released: Alternative, today: Alternative): Break[] =>
    Object.entries(released.properties ?? {}).flatMap(([name, schema]) => {
      const now = today.properties?.[name] ?? tableValues(today);
      return within(`.${name}`, now ? compare(schema, now) : [{ place: '', reason: 'was removed' }]);
    });

  const changedContents = (released: Alternative, today: Alternative): Break[] => {
    if (released.type === 'array') return within('[]', compare(released.items ?? true, today.items ?? true));
    // An answer may get new fields, whether or not its schema says so.
    const isOpen = use === 'request' ? released.type === 'object' : tableValues(released) !== undefined;
    if (!isOpen) return [];
    const keysOf = ({ propertyNames }: Alternative) => (propertyNames ?? { type: 'string' }) as Schema;
    return [
      ...within('.*', compare(released.additionalProperties ?? true, today.additionalProperties ?? true)),
      ...(use === 'request' ? within(' (keys)', compare(keysOf(released), keysOf(today))) : []),
    ];
  };

  const compareAlternatives = (released: Alternative, today: Alternative): Break[] => {
    const narrower = use === 'request' ? narrowerRules(released, today) : [];
    if (today.type === undefined) return narrower;
    return [
      ...changedFields(released, today),
      ...changedRequired(released, today, use),
      ...changedContents(released, today),
      ...narrower,
    ];
  };

  const compareAll = (before: readonly Alternative[], now: readonly Alternative[]): Break[] =>
    before.flatMap((released) => {
      const counterparts = now.filter((today) => isCounterpart(released, today, use));
      const [closest] = counterparts
        .map((today) => compareAlternatives(released, today))
        .toSorted((one, other) => one.length - other.length);
      if (closest) return within(before.length > 1 ? variantName(released) : '', closest);
      // Programs that handle null also work without it.
      if (use === 'answer' && released.type === 'null') return [];
      return [{ place: '', reason: `${described(released)} ${GONE[use]}` }];
    });

  const compare = (released: Schema, today: Schema): Break[] => {
    if (open.some(([one, other]) => one === released && other === today)) return [];
    const [before, now] = [releasedAlternatives(released), todayAlternatives(today)];
    const newTypes = now.filter((one) => !before.some((known) => typeFits(one, known)));
    if (use === 'answer' && newTypes.length > 0)
      return [{ place: '', reason: `can now be ${newTypes.map(described).join(' or ')}` }];
    open.push([released, today]);
    const found = compareAll(splitVariants(before, now), now);
    open.pop();
    return found;
  };
  return compare;
};
