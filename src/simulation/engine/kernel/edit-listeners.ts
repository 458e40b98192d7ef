/** A callback that sees a record before a rule changes it. Listeners are kept outside the world, which is plain data. */
import type { Kind } from '../../domain/records.ts';

/** `turn` counts the queue entries and actions. A rule may keep changing the record until its turn is over. */
export type EditListener = (kind: Kind, entity: { id: string }, turn: number) => void;

const known = new WeakMap<object, EditListener[]>();

/** Returns a world's listeners. The array is always the same, so the kernel fetches it only once. */
export const editListenersOf = (world: object): EditListener[] =>
  known.get(world) ?? known.set(world, []).get(world)!;
