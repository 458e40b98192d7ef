/** Says of each field of a record whether it belongs to the setup. A new field does not compile until it is listed. */

/**
 * - `copied`: a setting that a file has under the same name, with the same value. It needs no further code.
 * - `setting`: a setting that a reader in `../read` translates, such as an id into a name.
 * - `derived`: follows from the file or from other settings.
 * - `condition`: what happened to the object, such as power, jobs, outages and checkpoints.
 */
type Role = 'copied' | 'setting' | 'derived' | 'condition';

type Part<T> = T extends readonly (infer Item)[] ? Item : string extends keyof T ? T[keyof T] : T;

/** A field that holds records of its own has their table in place of a role. */
export type Fields<T> = {
  [K in keyof T]-?: Role | (NonNullable<T[K]> extends object ? Fields<Part<NonNullable<T[K]>>> : never);
};

type CopiedKeys<F> = { [K in keyof F]: F[K] extends 'copied' ? K : never }[keyof F];

/** Returns the fields that a file has as they are. Null is left out, because it stands for the default. */
export const copied = <T extends object, F extends object>(record: T, fields: F) => {
  const picked: Record<string, unknown> = {};
  for (const key in fields) if (fields[key] === 'copied') picked[key] = Reflect.get(record, key) ?? undefined;
  return picked as { [K in CopiedKeys<F> & keyof T]: NonNullable<T[K]> | undefined };
};
