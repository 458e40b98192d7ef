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
 * Returns React keys for the rendered lines. A line keeps its element while it is rendered. When `asked` (the user's
 * sort, grouping and filter) changes, new lines reuse the elements of removed ones: changing their text costs less than
 * creating, styling and laying out hundreds of elements. At other times the focus may be in such an element, so none is
 * reused.
 */
export function useLineKeys(ids: readonly string[], asked: string): readonly number[] {
  'use no memo'; // `keysOf` remembers its last call, which the React Compiler cannot see.
  const [keysOf] = useState(createLineKeys);
  return keysOf(ids, asked);
}
