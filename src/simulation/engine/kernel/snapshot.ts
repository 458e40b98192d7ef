/**
 * A snapshot of a world at one instant, for a query that is answered in slices while the simulation continues. It
 * shares its records with the original, and gets a copy of each just before the original changes it (copy-on-write).
 *
 * A reader must therefore look a record up again after each `yield`: one that it holds may be the original's, which
 * keeps changing.
 */
import { KINDS, type Kind } from '../../domain/records.ts';
import type { Sliced } from '../../../lib/slices.ts';
import { copy } from './copy.ts';
import { editListenersOf, type EditListener } from './edit-listeners.ts';
import { copyNonTableParts } from './lazy-copy.ts';
import { noteOrigin } from './origin.ts';
import { allOf, invalidateTable } from './small-tables.ts';
import type { World } from './world.ts';
import { indexesOf } from './indexes.ts';

type Entity = { id: string };

/** Runs `read` on a snapshot taken at the first slice. The world must be settled between slices. */
export function* onSnapshot<T>(world: World, read: (snapshot: World) => Sliced<T>): Sliced<T> {
  const records = KINDS.map((kind) => allOf<Entity>(world[kind]));
  const tables = Object.fromEntries(KINDS.map((kind) => [kind, {}])) as Record<Kind, Record<string, Entity>>;
  const { links, series, queue, outages } = world;
  const loose = copyNonTableParts(world);
  const snapshot = {
    ...loose,
    ...copy({ links, series, queue }),
    ...tables,
    outages: { ...loose.outages, dropped: { ...outages.dropped } },
  } as World;
  noteOrigin(snapshot, world);
  const copies = new Map<Entity, Entity>();
  const copyBeforeEdit: EditListener = (kind, entity) => {
    if (copies.has(entity)) return;
    copies.set(entity, copy(entity));
    if (tables[kind][entity.id] !== entity) return;
    tables[kind][entity.id] = copies.get(entity)!;
    invalidateTable(tables[kind]);
  };
  const listeners = editListenersOf(world);
  listeners.push(copyBeforeEdit);
  try {
    for (const [i, kind] of KINDS.entries()) {
      yield;
      for (const entity of records[i]) tables[kind][entity.id] = copies.get(entity) ?? entity;
    }
    yield;
    indexesOf(snapshot);
    return yield* read(snapshot);
  } finally {
    listeners.splice(listeners.indexOf(copyBeforeEdit), 1);
  }
}
