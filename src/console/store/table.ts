/**
 * A read-only view of the records of one kind. zustand and the React Compiler detect changes by identity, so each
 * change gets a new view. Copying the records would take 10 ms for 25,000, so they are shared: an old view shows the
 * new records, too.
 */

/** Called with the id of a record that is read, or without an id if the whole table is read. */
type OnRead<Id> = (id?: Id) => void;

export class Table<Id, Entity> implements ReadonlyMap<Id, Entity> {
  readonly #records: Map<Id, Entity>;
  readonly #onRead: OnRead<Id> | undefined;

  constructor(records = new Map<Id, Entity>(), onRead?: OnRead<Id>) {
    this.#records = records;
    this.#onRead = onRead;
  }

  /** The Map behind all views of a table. It lives as long as its store, and only `applyFrames` changes it. */
  static recordsOf<Id, Entity>(table: ReadonlyMap<Id, Entity>): Map<Id, Entity> {
    return (#records in table ? table.#records : table) as Map<Id, Entity>;
  }

  #read(id?: Id) {
    this.#onRead?.(id);
    return this.#records;
  }

  get size() {
    return this.#read().size;
  }

  get(id: Id) {
    return this.#read(id).get(id);
  }

  has(id: Id) {
    return this.#read(id).has(id);
  }

  keys() {
    return this.#read().keys();
  }

  values() {
    return this.#read().values();
  }

  entries() {
    return this.#read().entries();
  }

  forEach(visit: (entity: Entity, id: Id, table: ReadonlyMap<Id, Entity>) => void) {
    for (const [id, entity] of this) visit(entity, id, this);
  }

  [Symbol.iterator]() {
    return this.entries();
  }
}

/** Returns an object that stays the same for the life of a store, as the key for caches that outlast frames. */
export const storeKeyOf = (tables: { vms: ReadonlyMap<unknown, unknown> }): object =>
  Table.recordsOf(tables.vms);
