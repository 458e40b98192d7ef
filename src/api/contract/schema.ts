import { z } from 'zod';
import { rangeText } from '../../simulation/domain/text/ranges.ts';

// The app's Content Security Policy forbids evaluating strings as code, so Zod must not generate any. Zod reads this
// setting when a schema is created, so every contract file imports `z` from here.
z.config({ jitless: true });

export { z };

export const about = <S extends z.ZodType>(schema: S, description: string) => schema.meta({ description });

/** A whole number in a range, including both ends. */
export const whole = (min: number, max: number) => {
  const error = ({ input }: { input?: unknown }) => rangeText({ min, max, whole: true }, input);
  return z.int({ error }).min(min, { error }).max(max, { error });
};

type DeepReadonly<T> = T extends object ? { readonly [K in keyof T]: DeepReadonly<T[K]> } : T;

/**
 * Builds a schema for some fields of an entity, and checks at compile time that each field's schema accepts every value
 * that the field can have. Callers leave out engine internals such as timers, so that these can change without changing
 * the API.
 */
export const entitySchema =
  <E>() =>
  <S extends { [K in keyof S]: K extends keyof E ? z.core.$ZodType<E[K]> : never }>(
    shape: S & {
      [K in keyof S & keyof E]: E[K] extends DeepReadonly<z.output<S[K]>>
        ? unknown
        : 'lacks a value of the entity';
    },
  ): z.ZodObject<S> =>
    z.object<S>(shape);
