/**
 * Indexes find the few records of a large table that have a property, so that no rule walks the table for one event.
 * They are kept outside the world, and are built when they are first asked. The kernel reports each change, and the
 * invariant I-43 compares each index with its table. In a world that is still being built, each question builds its index again.
 */
import { cachedIn } from '../../../lib/cached-in.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { KINDS, type Kind } from '../../domain/records.ts';
import type { ReadWorld } from './context.ts';
import { readAll, readOne } from './small-tables.ts';
import { numberOf, type World } from './world.ts';

/** Flows reuse their ids, so the order of their ids is not that of their table. */
type Indexed = Exclude<Kind, 'flows'>;
type RecordOf<K extends Indexed> = ReadWorld[K][string];
type Table = Readonly<Record<string, { readonly id: string }>>;
type Key = string | number | true;
/** Returns nothing for a record that the index leaves out. */
type KeyOf<R, V = Key> = (record: R) => V | false | null | undefined;

const keyFrom = <R>(keyOf: KeyOf<R>, record: R | undefined): Key | undefined => {
  const key = record && keyOf(record);
  return key === false || key === null ? undefined : key;
};

type Declaration = { keyOf: KeyOf<Table[string]>; amountOf: (record: Table[string]) => number };
type Group = { amounts: Map<string, number>; sum: number; sorted: string[] | null };

class Index {
  readonly groups = new Map<Key, Group>();
  readonly #keys = new Map<string, Key>();
  readonly #table: Table;
  readonly #declaration: Declaration;

  constructor(table: Table, declaration: Declaration) {
    this.#table = table;
    this.#declaration = declaration;
    for (const record of readAll(table)) this.#file(record.id, record);
  }

  update(id: string): void {
    this.#file(id, readOne(this.#table, id));
  }

  idsOf(key: Key): readonly string[] {
    const group = this.groups.get(key);
    return group
      ? (group.sorted ??= [...group.amounts.keys()].sort((a, b) => numberOf(a) - numberOf(b)))
      : [];
  }

  #file(id: string, record: Table[string] | undefined): void {
    const [key, before] = [keyFrom(this.#declaration.keyOf, record), this.#keys.get(id)];
    if (before !== undefined && before !== key) this.#remove(id, before);
    if (key === undefined) return;
    const group = cachedIn(this.groups, key, (): Group => ({ amounts: new Map(), sum: 0, sorted: null }));
    const amount = this.#declaration.amountOf(record!);
    group.sum += amount - (group.amounts.get(id) ?? 0);
    group.amounts.set(id, amount);
    if (before === key) return;
    this.#keys.set(id, key);
    group.sorted = null;
  }

  #remove(id: string, key: Key): void {
    const group = this.groups.get(key)!;
    group.sum -= group.amounts.get(id)!;
    group.amounts.delete(id);
    group.sorted = null;
    if (group.amounts.size === 0) this.groups.delete(key);
    this.#keys.delete(id);
  }
}

/** The indexes of one table. `changed` has the records to read again, each with the last turn that changed it. */
type TableIndexes = { all: Map<Declaration, Index>; changed: Map<string, number> };

/**
 * `turn` counts the queue entries and actions, and the pauses between them. `heldOf` returns the records that the running
 * rule may have begun to edit before their table had an index.
 */
type WorldIndexes = {
  turn: number;
  isRunning: boolean;
  heldOf: (kind: Kind) => readonly { id: string }[];
  tables: Map<Kind, TableIndexes>;
};

const newTableIndexes = ({ turn, isRunning, heldOf }: WorldIndexes, kind: Kind): TableIndexes => ({
  all: new Map(),
  changed: new Map((isRunning ? heldOf(kind) : []).map(({ id }) => [id, turn])),
});

/** By world, and by each of its tables. */
const known = new WeakMap<object, WorldIndexes>();

/** For the kernel, which from then on reports every change of the world, and for a snapshot, which has none. */
export const indexesOf = (world: World, heldOf: WorldIndexes['heldOf'] = () => []): WorldIndexes => {
  const indexes = cachedIn(known, world, () => ({ turn: 0, isRunning: false, heldOf, tables: new Map() }));
  for (const kind of KINDS) known.set(world[kind], indexes);
  return Object.assign(indexes, { heldOf });
};

export const noteForIndexes = ({ tables, turn }: WorldIndexes, kind: Kind, id: string): void => {
  if (tables.size > 0) tables.get(kind)?.changed.set(id, turn);
};

/** A rule may keep changing a record until its turn is over, so the records of this turn are read again next time. */
const update = ({ all, changed }: TableIndexes, turn: number): void => {
  if (changed.size === 0) return;
  for (const [id, changedIn] of changed) {
    for (const index of all.values()) index.update(id);
    if (changedIn !== turn) changed.delete(id);
  }
};

/**
 * Declares an index of a kind by a key, which must depend on the record alone. So must the amount that it adds up, which
 * is a whole number. Records come in the order of their table. An index of the records that pass a test needs no key.
 */
export const indexBy = <K extends Indexed, V extends Key>(
  kind: K,
  keyOf: KeyOf<RecordOf<K>, V>,
  amountOf: (record: RecordOf<K>) => number = () => 1,
) => {
  type Tables = Pick<ReadWorld, K>;
  // The compiler cannot infer which table holds which record here.
  const declaration = { keyOf, amountOf } as unknown as Declaration;
  const indexIn = (world: Tables): Index => {
    const indexes = known.get(world[kind]);
    if (!indexes) return new Index(world[kind], declaration);
    const ofTable = cachedIn(indexes.tables, kind, () => newTableIndexes(indexes, kind));
    update(ofTable, indexes.turn);
    return cachedIn(ofTable.all, declaration, () => new Index(world[kind], declaration));
  };
  const ids = (world: Tables, key: Key = true) => indexIn(world).idsOf(key) as readonly RecordOf<K>['id'][];
  return {
    ids,
    records: (world: Tables, key?: Key) => ids(world, key).map((id) => world[kind][id] as RecordOf<K>),
    /** Returns one of the records of a key that the index has. */
    any: (world: Tables, key: Key) =>
      world[kind][indexIn(world).groups.get(key)!.amounts.keys().next().value!] as RecordOf<K>,
    /** Without amounts, the number of records. */
    sum: (world: Tables, key: Key = true): number => indexIn(world).groups.get(key)?.sum ?? 0,
    keys: (world: Tables) => [...indexIn(world).groups.keys()] as V[],
  };
};

/** Returns a function whose result is kept until the next rule or action runs. Its callers share it, and must not change it. */
export const untilNextTurn = <T>(compute: (world: ReadWorld) => T): ((world: ReadWorld) => T) => {
  const results = new WeakMap<object, { turn: number; result: T }>();
  return (world) => {
    const indexes = known.get(world);
    if (!indexes || indexes.isRunning) return compute(world);
    if (results.get(world)?.turn !== indexes.turn)
      results.set(world, { turn: indexes.turn, result: compute(world) });
    return results.get(world)!.result;
  };
};

/** Returns the tables of which an index differs from a walk. */
export const staleIndexesIn = (world: ReadWorld): Kind[] => {
  return [...(known.get(world)?.tables ?? [])].flatMap(([kind, ofTable]) => {
    update(ofTable, Number.NaN);
    const isStale = ofTable.all.entries().some(([{ keyOf, amountOf }, index]) => {
      const walked = Map.groupBy(readAll<Table[string]>(world[kind]), (it) => keyFrom(keyOf, it));
      walked.delete(undefined);
      const differs = ([key, records]: [Key | undefined, Table[string][]]) =>
        index.groups.get(key!)?.sum !== sumOf(records, amountOf) ||
        index.idsOf(key!).join() !== records.map(({ id }) => id).join();
      return walked.size !== index.groups.size || walked.entries().some(differs);
    });
    return isStale ? kind : [];
  });
};
