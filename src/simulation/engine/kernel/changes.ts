/** Dirty tracking: records which entities have changed or been removed. The changes are collected ten times a second. */
import { KINDS, type EntityOf, type Kind } from '../../domain/records.ts';
import type { Changed, Removed } from '../../protocol/frames.ts';
import { listOf } from './list.ts';
import { numberOf, type World } from './world.ts';

/** A kind has up to 2 ** SLOT_BITS slots. Beyond that, entities share slots and some are recorded twice. */
const SLOT_BITS = 17;
const MAX_SLOTS = 1 << SLOT_BITS;
const EMPTY_SLOT = 0;

/** Most datacenters have fewer entities than this of each kind. */
const INITIAL_SLOTS = 64;

const slotOf = (number: number): number => number & (MAX_SLOTS - 1);
/** Returns a nonzero tag that distinguishes the entities that share a slot. */
const tagOf = (number: number): number => (number >> SLOT_BITS) + 1;

type Marks<E> = {
  /** In order of first change. May contain duplicates and entities that were removed since. */
  changed: E[];
  removed: string[];
  /**
   * For each slot, the tag of the entity last recorded there, since an entity is usually edited several times in a row.
   * The array is compact because every edit reads it.
   */
  lately: Uint16Array;
  /** Whether two entities have shared a slot, so that `changed` may have duplicates. */
  crowded: boolean;
};

/** The table of one kind of entity, and its changes. */
export type ChangeSet<K extends Kind = Kind> = Marks<EntityOf<K>> & {
  readonly table: Record<string, EntityOf<K>>;
};

export type ChangeSets = { readonly [K in Kind]: ChangeSet<K> };

const newChangeSet = <K extends Kind>(world: World, kind: K): ChangeSet<K> => ({
  // The compiler cannot infer which table holds which entity here.
  table: world[kind] as Record<string, EntityOf<K>>,
  changed: listOf(),
  removed: [],
  lately: new Uint16Array(INITIAL_SLOTS),
  crowded: false,
});

export const newChangeSets = (world: World): ChangeSets =>
  Object.fromEntries(KINDS.map((kind) => [kind, newChangeSet(world, kind)])) as ChangeSets;

/**
 * Returns the change set of a kind. Every rule calls this, so it uses a switch, which is faster than a computed
 * property name.
 */
export const changeSetOf = <K extends Kind>(changeSets: ChangeSets, kind: K): ChangeSet<K> =>
  caseOf(changeSets, kind) as ChangeSet<K>;

const caseOf = (changeSets: ChangeSets, kind: Kind) => {
  switch (kind) {
    case 'resources':
      return changeSets.resources;
    case 'vms':
      return changeSets.vms;
    case 'groups':
      return changeSets.groups;
    case 'luns':
      return changeSets.luns;
    case 'hosts':
      return changeSets.hosts;
    case 'flows':
      return changeSets.flows;
    case 'jobs':
      return changeSets.jobs;
    case 'migrations':
      return changeSets.migrations;
    default:
      return changeSets[kind];
  }
};

/**
 * Marks an entity as changed. The caller passes the `id` that it already has, to avoid reading it from entities of many
 * different shapes.
 */
export const noteChanged = <E extends { id: string }>(changeSet: Marks<E>, entity: E, id: string): void => {
  const number = numberOf(id);
  const slot = slotOf(number);
  if (slot >= changeSet.lately.length) growSlots(changeSet, slot);
  const { lately } = changeSet;
  const tag = tagOf(number);
  if (lately[slot] === tag) return;
  if (lately[slot] !== EMPTY_SLOT) changeSet.crowded = true;
  lately[slot] = tag;
  changeSet.changed.push(entity);
};

const growSlots = (changeSet: Marks<{ id: string }>, slot: number): void => {
  const before = changeSet.lately;
  changeSet.lately = new Uint16Array(Math.min(MAX_SLOTS, 2 * slot));
  changeSet.lately.set(before);
};

export const noteRemoved = (changeSet: Marks<{ id: string }>, id: string): void => {
  changeSet.removed.push(id);
  const number = numberOf(id);
  // Frees the slot, because another entity may reuse the id, as flows do.
  if (changeSet.lately[slotOf(number)] === tagOf(number)) changeSet.lately[slotOf(number)] = EMPTY_SLOT;
};

const take = <E extends { id: string }>(changeSet: Marks<E>, table: Record<string, E>): E[] => {
  const { changed, crowded, removed } = changeSet;
  // Clearing all slots at once avoids another pass over the changed entities.
  changeSet.lately.fill(EMPTY_SLOT);
  changeSet.changed = listOf();
  changeSet.crowded = false;
  const all = crowded ? [...new Set(changed)] : changed;
  return removed.length === 0 ? all : all.filter((entity) => table[entity.id] === entity);
};

/** Returns all recorded changes and resets the change sets. */
export const takeChangeSets = (changeSets: ChangeSets): { changed: Changed; removed: Removed } => {
  const changed: Record<string, unknown[]> = {};
  const removed: Record<string, string[]> = {};
  for (const kind of KINDS) {
    const changeSet: ChangeSet = changeSets[kind];
    if (changeSet.changed.length > 0) {
      const all = take(changeSet, changeSet.table);
      if (all.length > 0) changed[kind] = all;
    }
    if (changeSet.removed.length > 0) {
      removed[kind] = changeSet.removed;
      changeSet.removed = [];
    }
  }
  return { changed, removed } as { changed: Changed; removed: Removed };
};
