/** Who must see a record of a world before a rule changes it. They are no part of the world, which is plain data. */
import type { Kind } from '../../domain/records.ts';

export type EditListener = (kind: Kind, entity: { id: string }) => void;

const known = new WeakMap<object, EditListener[]>();

/** Always the same list for a world, so that the kernel asks only once. */
export const editListenersOf = (world: object): EditListener[] =>
  known.get(world) ?? known.set(world, []).get(world)!;
