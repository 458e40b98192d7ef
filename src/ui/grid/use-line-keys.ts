import { useState } from 'react';

const createLineKeys = () => {
  let keys = new Map<string, number>();
  let askedBefore: string | undefined;
  let next = 0;
  return (ids: readonly string[], asked: string): number[] => {
    const free = asked === askedBefore ? [] : [...keys].filter(([id]) => !ids.includes(id));
    keys = new Map(ids.map((id) => [id, keys.get(id) ?? free.shift()?.[1] ?? next++]));
    askedBefore = asked;
    return ids.map((id) => keys.get(id)!);
  };
};

/**
 * React keys for the lines that are drawn. A line keeps its element while it is drawn. When the user asks for another
 * order or filter, new lines take over the elements of those that left: changing their texts costs less than creating,
 * styling and laying out hundreds of elements. At other times the focus may be in such an element, so none is reused.
 */
export function useLineKeys(ids: readonly string[], asked: string): readonly number[] {
  'use no memo'; // The function remembers its last call; the compiler would not see it.
  const [keysOf] = useState(createLineKeys);
  return keysOf(ids, asked);
}
