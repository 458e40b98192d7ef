import { useState } from 'react';

/** User preferences, stored between visits. If localStorage is blocked or full, they last only as long as the page. */
const fallback = new Map<string, unknown>();

export function readStored(key: string): unknown {
  try {
    const text = localStorage.getItem(key);
    return text === null ? fallback.get(key) : JSON.parse(text);
  } catch {
    return fallback.get(key);
  }
}

export function writeStored(key: string, value: unknown): void {
  fallback.set(key, value);
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch {
    // The value stays in `fallback`. A lost preference is not worth an error message.
  }
}

/**
 * Like `useState`, but persisted under `key`. `accept` rejects invalid values, such as those stored by an older
 * version.
 */
export function useStored<T>(key: string, initial: T, accept: (value: unknown) => value is T) {
  const [value, setValue] = useState<T>(() => {
    const stored = readStored(key);
    return accept(stored) ? stored : initial;
  });
  const store = (next: T) => {
    setValue(next);
    writeStored(key, next);
  };
  return [value, store] as const;
}
