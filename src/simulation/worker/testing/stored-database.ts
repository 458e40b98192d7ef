/** A browser's database as a JSON file: copied from a released build, written back for a later version to open. */

export type StoredDatabase = {
  name: string;
  version: number;
  stores: {
    name: string;
    keyPath: string | string[] | null;
    autoIncrement: boolean;
    keys: IDBValidKey[];
    values: unknown[];
  }[];
};

/** Represents undefined in a file: a browser stores undefined fields, but JSON would omit them. */
const UNDEFINED = '(undefined)';

/** The prefix of an ArrayBuffer encoded as Base64. */
const BYTES = '(bytes)';

const written = (value: unknown): unknown => {
  if (value instanceof ArrayBuffer) return BYTES + Buffer.from(value).toString('base64');
  return value === undefined ? UNDEFINED : value;
};

export const toJson = (value: unknown): string => JSON.stringify(value, (_, inner) => written(inner));

/** Decodes the placeholders for undefined and for bytes. */
export const restored = (value: unknown): unknown => {
  if (value === UNDEFINED) return undefined;
  if (typeof value === 'string' && value.startsWith(BYTES))
    return Uint8Array.from(Buffer.from(value.slice(BYTES.length), 'base64')).buffer;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(restored);
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, restored(inner)]));
};

/** Like `restored`, but in place, which is several times faster for a large tree. */
const restoreIn = (tree: Record<string, unknown>): void => {
  for (const key of Object.keys(tree)) {
    const inner = tree[key];
    if (typeof inner === 'string') tree[key] = restored(inner);
    else if (typeof inner === 'object' && inner !== null) restoreIn(inner as Record<string, unknown>);
  }
};

export const fromJson = (text: string): unknown => {
  const root = { value: JSON.parse(text) as unknown };
  restoreIn(root);
  return root.value;
};

/** Writes a database that does not exist yet, and closes it. */
export const restoreDatabase = (factory: IDBFactory, { name, version, stores }: StoredDatabase) =>
  new Promise<void>((resolve, reject) => {
    const request = factory.open(name, version);
    request.onupgradeneeded = () => {
      for (const { name: of, keyPath, autoIncrement, keys, values } of stores) {
        const store = request.result.createObjectStore(of, { keyPath, autoIncrement });
        // A key that is part of the value must not be passed separately.
        for (const [i, value] of values.entries()) store.put(value, keyPath === null ? keys[i] : undefined);
      }
    };
    request.onsuccess = () => {
      request.result.close();
      resolve();
    };
    request.onerror = () => reject(request.error ?? new Error(`${name} can't be written`));
  });

/** A datacenter as a released version stored it, and what that version showed of it. */
export type Released = {
  database: StoredDatabase;
  shown: Shown;
  /** What that version showed of the second branch, if there is one. */
  waiting?: Shown;
  /** The file that *Save* writes. Version 11 could not save. */
  saved?: object;
  /** The part after the app's address in *Copy link*, and in the report's replay link. */
  links?: { present: string; incident?: string };
};
export type Shown = {
  /** The simulated clock, in milliseconds. */
  at: number;
  /** The state hash. Comparable only within one version, since each new record field changes it. */
  hash: string;
  /** The management API's responses by path: hosts, virtual machines, jobs, faults and all other lists. */
  lists: Record<string, unknown[]>;
};

/** What a browser stored besides the open datacenter, after `scripts/compatibility/storing/profile.ts` used the app. */
export type Profile = {
  databases: StoredDatabase[];
  /** The local storage. */
  local: Record<string, string>;
  /** The part after the app's address in the link to the trainer's drill. */
  drillLink: string;
  /** What the management API showed of the imported datacenter. */
  imported: Shown;
};
