/** The differences between two pieces of JSON, in the shape of the data itself. */

/** `[value]` replaces a value, and `[]` removes it. An object has the deltas of fields, or of a list's positions. */
export type Delta = [] | [unknown] | { [key: string]: Delta };

type Fields = Record<string, unknown>;

const isNested = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

const lengthOf = (value: Fields): number | null => (Array.isArray(value) ? value.length : null);

/** Returns undefined if both are equal. A field that is undefined counts as missing, as in JSON. */
export const deltaOf = (from: unknown, to: unknown): Delta | undefined => {
  if (from === to) return undefined;
  if (!isNested(from) || !isNested(to) || lengthOf(from) !== lengthOf(to))
    return to === undefined ? [] : [to];
  const entries = Object.keys({ ...from, ...to }).flatMap((key) => {
    const delta = deltaOf(from[key], to[key]);
    return delta ? [[key, delta] as const] : [];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
};

/** Returns a changed copy, which shares all that is unchanged. The delta may come from a file, and so be anything. */
export const withDelta = (from: unknown, delta: unknown): unknown => {
  if (!isNested(delta)) return from;
  if (Array.isArray(delta)) return delta[0];
  if (Array.isArray(from)) return from.map((one, index) => withDelta(one, delta[index]));
  const fields = new Map(isNested(from) ? Object.entries(from) : []);
  for (const [key, inner] of Object.entries(delta)) fields.set(key, withDelta(fields.get(key), inner));
  return Object.fromEntries([...fields].filter(([, value]) => value !== undefined));
};
