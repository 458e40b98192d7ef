/**
 * Declares actions and their fields as plain data. The argument types (`values.ts`), the schemas of requests, journal
 * entries and timed actions, and the check of saved actions are all derived from these declarations.
 */

/** The kinds of object that actions name, by the prefix of their ids. */
export type ObjectKind =
  | 'vm'
  | 'host'
  | 'hostGroup'
  | 'site'
  | 'cluster'
  | 'network'
  | 'group'
  | 'resource'
  | 'guestCluster'
  | 'lun'
  | 'array'
  | 'libraryItem'
  | 'server'
  | 'store'
  | 'fault'
  | 'job';

/**
 * The kinds of text. The API and the file reader each have a schema for every kind. The API takes the names of existing
 * objects as `plain` text, because earlier versions stored names that are no longer accepted.
 */
export type TextRule =
  | 'plain'
  | 'prose'
  | 'line'
  | 'label'
  | 'name'
  | 'newName'
  | 'newClusterName'
  | 'newItemName'
  | 'fileName'
  | 'share'
  | 'place'
  | 'mac'
  | 'address'
  | 'currency'
  | 'timeOfDay'
  | 'date'
  | 'note';

export type FieldLimits = { min?: number; max?: number };
export type FieldRange = readonly [min: number, max: number];

type Kind =
  /** An id. A file uses the object's name instead. */
  | { is: 'id'; of: ObjectKind }
  | { is: 'flag' }
  /** A `time` is in milliseconds. A file writes it like `90s`, and drops `Ms` from the field's name. */
  | { is: 'whole' | 'number' | 'time'; min: number; max: number }
  | { is: 'choice'; among: readonly (string | number | boolean)[] }
  | ({ is: 'text'; rule: TextRule } & FieldLimits)
  | { is: 'list'; of: ActionField; min: number; max: number }
  | { is: 'group'; fields: ActionFields }
  | { is: 'forecast' }
  | { is: 'fault' };

type Options = {
  /** The label in forms. Default: the field's name in words. */
  title?: string;
  description?: string;
  /** Shown in error messages about files. */
  unit?: string;
  /** The label of each choice. */
  words?: Readonly<Record<string, string>>;
  /** The argument may be omitted, which leaves its setting unchanged. */
  optional?: true;
  /** Used if a request or a file omits the field. */
  defaultValue?: unknown;
  nullable?: true;
  /** The field is null if a request or a file omits it. A string describes what null means. */
  orNull?: string | true;
  /** The field names a new or renamed object of this kind. Later actions of a file may use that name. */
  creates?: ObjectKind | 'service';
  /** Forms show the field only while another field has one of these values. */
  when?: Readonly<Record<string, readonly unknown[]>>;
  /** Forms show the field only if the Windows Server version has this setting. */
  ifPresent?: true;
  /** The placeholder of the empty field. */
  empty?: string;
  /** The generic form has no control for the field. */
  inForm?: false;
  /** False: only the journal has the field. Otherwise a stricter rule than that for stored actions. */
  inRequest?: false | { rule: TextRule };
  /** Overrides for files; null if a file cannot have the field. */
  inFile?: (FieldLimits & { rule?: TextRule; description?: string; defaultValue?: unknown }) | null;
};

export type ActionField = Kind & Options;
export type ActionFields = Readonly<Record<string, ActionField>>;

export type Action = {
  /** The kind of object acted on, which is also the name of the argument that holds the object. */
  on: Exclude<ObjectKind, 'server'> | null;
  /**
   * The API path after the object's id, or the whole path if there is no object. Null for the actions on faults, which
   * add nothing to `/faults`.
   */
  path: string | null;
  /** "Name: what it does", for the API, the forms and the search. */
  summary: string;
  /** The OpenAPI tag, if it differs from that of the object. */
  tag?: string;
  /** The arguments besides the object. */
  fields?: ActionFields;
  /** The object turns into one of this kind, and keeps its name. */
  becomes?: ObjectKind;
  /** The thing whose `ETag` a request may send as `If-Match`. */
  ifMatch?: string;
  /** For an action that changes settings: the API operation that reads them. */
  present?: string;
};

export type Actions = Readonly<Record<string, Action>>;

type None = Record<never, never>;
/** Rejects a misspelled option, which the compiler would otherwise add to the inferred type. */
type Only<Given, Known> = Given & Record<Exclude<keyof Given, keyof Known>, never>;

const field = <const K extends Kind, O>(kind: K, options: O | undefined) =>
  ({ ...kind, ...options }) as K & NoInfer<O>;

export const id = <K extends ObjectKind, const O extends Options = None>(of: K, options?: Only<O, Options>) =>
  field<{ is: 'id'; of: K }, O>({ is: 'id', of }, options);

export const flag = <const O extends Options = None>(options?: Only<O, Options>) =>
  field<{ is: 'flag' }, O>({ is: 'flag' }, options);

const amount =
  <Is extends 'whole' | 'number' | 'time'>(is: Is) =>
  <const O extends Options = None>([min, max]: FieldRange, options?: Only<O, Options>) =>
    field<{ is: Is; min: number; max: number }, O>({ is, min, max }, options);

export const whole = amount('whole');
export const number = amount('number');
export const time = amount('time');

export const choice = <const V extends string | number | boolean, const O extends Options = None>(
  among: readonly V[],
  options?: Only<O, Options>,
) => field<{ is: 'choice'; among: readonly V[] }, O>({ is: 'choice', among }, options);

/** A choice among the keys of a table of labels. */
export const labeled = <V extends string, const O extends Options = None>(
  words: Readonly<Record<V, string>>,
  options?: Only<O, Options>,
) => ({ ...choice<V, O>(Object.keys(words) as V[], options), words });

export const text = <const O extends Options & FieldLimits = None>(
  rule: TextRule,
  options?: Only<O, Options & FieldLimits>,
) => field<{ is: 'text'; rule: TextRule }, O>({ is: 'text', rule }, options);

export const list = <F extends ActionField, const O extends Options = None>(
  of: F,
  [min, max]: FieldRange,
  options?: Only<O, Options>,
) => field<{ is: 'list'; of: F; min: number; max: number }, O>({ is: 'list', of, min, max }, options);

export const group = <G extends ActionFields, const O extends Options = None>(
  fields: G,
  options?: Only<O, Options>,
) => field<{ is: 'group'; fields: G }, O>({ is: 'group', fields }, options);

/** The forecast that a dialog showed before the action was started. */
export const FORECAST = { is: 'forecast', optional: true, inFile: null } as const;

export const mapValues = <K extends string, V, W>(
  table: Readonly<Record<K, V>>,
  change: (value: V, key: K) => W,
): Record<K, W> =>
  Object.fromEntries(
    Object.entries<V>(table).map(([key, value]) => [key, change(value, key as K)]),
  ) as Record<K, W>;

/** Makes every field optional, for an action that changes only some settings. */
export const allOptional = <G extends ActionFields>(fields: G) =>
  mapValues(fields, (one) => ({ ...one, optional: true })) as { [K in keyof G]: G[K] & { optional: true } };
