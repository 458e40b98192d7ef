/** The types derived from a table of fields. */
import type { Fault } from '../faults.ts';
import type { DurationForecast } from '../forecasts/forecast.ts';

/**
 * `args`: as the engine takes them and the journal stores them. `request`: as a client sends them, before defaults are
 * filled in. `order`: as in a scenario's timed action, with names instead of ids.
 */
export type ArgumentForm = 'args' | 'request' | 'order';

type IdOf<Kind extends string, In extends ArgumentForm> = In extends 'order'
  ? Kind extends 'job'
    ? number
    : string
  : `${Kind}:${number}`;

type Simple = {
  flag: boolean;
  whole: number;
  number: number;
  time: number;
  text: string;
  forecast: DurationForecast;
  fault: Fault;
};

type NonNullValue<F, In extends ArgumentForm> = F extends { is: infer Is extends keyof Simple }
  ? Simple[Is]
  : F extends { is: 'id'; of: infer Kind extends string }
    ? IdOf<Kind, In>
    : F extends { is: 'choice'; among: readonly (infer FieldValue)[] }
      ? FieldValue
      : F extends { is: 'list'; of: infer Entry }
        ? NonNullValue<Entry, In>[]
        : F extends { is: 'group'; fields: infer Parts }
          ? FieldValues<Parts, In>
          : never;

type OrNull = { orNull: string | true };

/** For each form of the arguments, the options that make a field nullable, optional or absent. */
type Marks = {
  args: { null: { nullable: true } | OrNull; missing: { optional: true }; absent: never };
  request: {
    null: { nullable: true } | OrNull;
    missing: { optional: true } | { defaultValue: unknown } | OrNull;
    absent: { inRequest: false };
  };
  order: { null: { nullable: true }; missing: { optional: true } | OrNull; absent: { inFile: null } };
};

export type FieldValue<F, In extends ArgumentForm = 'args'> =
  | NonNullValue<F, In>
  | (F extends Marks[In]['null'] ? null : never);

type Need<F, In extends ArgumentForm> = F extends Marks[In]['absent']
  ? 'absent'
  : F extends Marks[In]['missing']
    ? 'optional'
    : 'required';

export type Flat<T> = { [K in keyof T]: T[K] } & {};

export type FieldValues<G, In extends ArgumentForm = 'args'> = Flat<
  { -readonly [K in keyof G as Need<G[K], In> extends 'required' ? K : never]: FieldValue<G[K], In> } & {
    -readonly [K in keyof G as Need<G[K], In> extends 'optional' ? K : never]?: FieldValue<G[K], In>;
  }
>;
