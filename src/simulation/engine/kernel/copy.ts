/** Returns a deep copy of plain data. Key order is kept, so that hashes match. The engine has no `structuredClone`. */
export const copy = <T>(value: T): T => {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    // Most arrays hold numbers or ids, which need no recursive call.
    const out: unknown[] = value.slice();
    for (let i = 0; i < out.length; i += 1) {
      const part = out[i];
      if (typeof part === 'object' && part !== null) out[i] = copy(part);
    }
    return out as T;
  }
  // Spreads first, because V8 turns an object that is built key by key into a dictionary, which slows the simulation.
  const out = { ...value } as Record<string, unknown>;
  for (const key in out) {
    const part = out[key];
    if (typeof part === 'object' && part !== null) out[key] = copy(part);
  }
  return out as T;
};
