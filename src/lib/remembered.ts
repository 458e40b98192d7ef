type Memory<Key, Value> = {
  has: (key: Key) => boolean;
  get: (key: Key) => Value | undefined;
  set: (key: Key, value: Value) => unknown;
};

/** Returns the value of a key, which is computed and stored on first use. Not every browser has `getOrInsertComputed` yet. */
export const remembered = <Key, Value>(
  memory: Memory<Key, Value>,
  key: Key,
  compute: (key: Key) => NoInfer<Value>,
): Value => {
  if (!memory.has(key)) memory.set(key, compute(key));
  return memory.get(key)!;
};
