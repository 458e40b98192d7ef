import { useState } from 'react';
import type { GridEntry } from '../grid/grid-types.ts';

export type HeldOrder = ReadonlyMap<string, number> | null;

/**
 * Freezes the row order while the pointer is over the rows, because live data could otherwise move a row just before a
 * click. New rows go to the end. `asked` identifies the user's sort, grouping and filter; a change of it discards the
 * frozen order.
 */
export function useHeldOrder(asked: string) {
  const [held, setHeld] = useState<{ asked: string; order: HeldOrder }>({ asked, order: null });
  const order = held.asked === asked ? held.order : null;
  return {
    order,
    hold: <Row>(entries: readonly GridEntry<Row>[]) => {
      if (order === null) setHeld({ asked, order: new Map(entries.map(({ id }, index) => [id, index])) });
    },
    release: () => {
      if (held.order !== null) setHeld({ asked, order: null });
    },
  };
}

/** Returns the position of an id in the held order. Unknown ids come last. */
export const indexIn = (order: NonNullable<HeldOrder>, id: string): number => order.get(id) ?? order.size;

/** Sorts items into the held order. The sort is stable, so unknown items keep their relative order. */
export function inHeldOrder<T extends { id: string }>(items: readonly T[], order: HeldOrder): readonly T[] {
  return order === null ? items : items.toSorted((a, b) => indexIn(order, a.id) - indexIn(order, b.id));
}
