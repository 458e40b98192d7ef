import { useState } from 'react';

/** State that the parent may control through `held`. If `held` is undefined, the value is local state. */
export function useControllable<T>(held: T | undefined, initial: T, onChange?: (value: T) => void) {
  const [own, setOwn] = useState(initial);
  const value = held === undefined ? own : held;
  const change = (next: T) => {
    setOwn(next);
    if (next !== value) onChange?.(next);
  };
  return [value, change] as const;
}
