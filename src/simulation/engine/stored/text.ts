/**
 * Serializes the stored form of a world as JSON. Unlike records, text can be built in slices and passes to another
 * thread almost instantly.
 */
import { KINDS } from '../../domain/records.ts';
import { mapInSlices, type Sliced } from '../../../lib/slices.ts';
import { onSnapshot } from '../kernel/snapshot.ts';
import type { World } from '../kernel/world.ts';
import { sharedForm } from './form.ts';

const ITEMS_PER_SLICE = 200;

function* listText<T>(items: readonly T[], read: (item: T) => unknown = (item) => item): Sliced<string> {
  const texts = yield* mapInSlices(items, (item) => JSON.stringify(read(item)), ITEMS_PER_SLICE);
  return `[${texts.join()}]`;
}

function* recordsText(world: World): Sliced<string> {
  const fields: string[] = [];
  for (const kind of KINDS)
    fields.push(`"${kind}":${yield* listText(Object.keys(world[kind]), (id) => world[kind][id])}`);
  return `{${fields.join()}}`;
}

function* textOf(world: World): Sliced<string> {
  const fields: string[] = [];
  for (const [name, value] of Object.entries(sharedForm(world))) {
    yield;
    if (name === 'records') fields.push(`"${name}":${yield* recordsText(world)}`);
    else
      fields.push(
        `"${name}":${Array.isArray(value) ? yield* listText<unknown>(value) : JSON.stringify(value)}`,
      );
  }
  return `{${fields.join()}}`;
}

/** Serializes the world as of the first slice. The engine may run between slices. */
export const storedText = (world: World): Sliced<string> => onSnapshot(world, textOf);
