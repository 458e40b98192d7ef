/**
 * Sends only the changed fields of a record that was sent a moment ago. A migration changes each of its records several
 * times, a few fields at a time, and reading a message costs a window more than anything else in a frame.
 */
import { KINDS } from '../../domain/records.ts';
import { same } from '../../../lib/same.ts';
import type { Changed, Patched, Removed } from '../../protocol/frames.ts';

type Fields = { id: string } & Record<string, unknown>;

/** At least this many of the records that were sent last are remembered, and at most about twice as many. */
const REMEMBERED = 2_000;
/** A frame with more records is sent whole: comparing them would take time from the simulation. */
const MAX_RECORDS = 600;

/** Deep-copies plain data. `structuredClone` takes several times as long for small objects. */
const copyOf = <T>(value: T): T => {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf) as T;
  const copy = { ...value };
  for (const key in copy) copy[key] = copyOf(copy[key]);
  return copy;
};

/** Returns the fields in which a record differs from its copy, and updates the copy. Null if it has other fields. */
const takePatch = (record: Fields, copy: Fields): Fields | null => {
  const keys = Object.keys(record);
  if (keys.length !== Object.keys(copy).length || !keys.every((key) => key in copy)) return null;
  const patch: Fields = { id: record.id };
  for (const key of keys) if (!same(record[key], copy[key])) patch[key] = copy[key] = copyOf(record[key]);
  return patch;
};

export type Patcher = (changed: Changed, removed: Removed) => { changed: Changed; patched: Patched };

/** Must be given every change of one engine, in order. The engine changes its records in place, so copies are kept. */
export const createPatcher = (): Patcher => {
  let [recent, older] = [new Map<string, Fields>(), new Map<string, Fields>()];

  const patchOf = (record: Fields): Fields | null => {
    const copy = recent.get(record.id) ?? older.get(record.id);
    const patch = copy ? takePatch(record, copy) : null;
    recent.set(record.id, copy && patch ? copy : copyOf(record));
    return patch;
  };

  return (changed, removed) => {
    if (Object.values(changed).reduce((sum, { length }) => sum + length, 0) > MAX_RECORDS) {
      [recent, older] = [new Map(), new Map()];
      return { changed, patched: {} };
    }
    if (recent.size > REMEMBERED) [recent, older] = [new Map(), recent];
    // A new record may get the id of a removed one.
    for (const id of Object.values(removed).flat()) {
      recent.delete(id);
      older.delete(id);
    }
    const whole: Record<string, Fields[]> = {};
    const patched: Record<string, Fields[]> = {};
    for (const kind of KINDS)
      for (const record of changed[kind] ?? []) {
        const patch = patchOf(record);
        if (patch === null) (whole[kind] ??= []).push(record);
        // The engine may note a change that leaves a record as it was.
        else if (Object.keys(patch).length > 1) (patched[kind] ??= []).push(patch);
      }
    return { changed: whole, patched };
  };
};
