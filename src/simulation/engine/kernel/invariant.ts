/**
 * A bug: an invariant of the engine is false. It stops the simulation, which then offers the data needed to reproduce
 * it.
 */
export class InvariantError extends Error {
  override name = 'InvariantError';
}

export function invariant(condition: unknown, rule: string): asserts condition {
  if (!condition) throw new InvariantError(rule);
}
