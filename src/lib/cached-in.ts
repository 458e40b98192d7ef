type Cache<K, V> = { has(key: K): boolean; get(key: K): V | undefined; set(key: K, value: V): unknown };

/** Returns the value of a key in a map, which `compute` supplies the first time. */
export const cachedIn = <K, V>(cache: Cache<K, V>, key: K, compute: () => V): V => {
  if (!cache.has(key)) cache.set(key, compute());
  return cache.get(key)!;
};
