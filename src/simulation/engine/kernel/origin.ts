/** Maps each snapshot (`snapshot.ts`) to its live world, so that caches can distinguish them. */

const origins = new WeakMap<object, object>();

export const noteOrigin = (snapshot: object, world: object): void => void origins.set(snapshot, world);

/** Returns the live world behind a snapshot, or else the world itself. Queries use it as their cache key. */
export const originOf = (world: object): object => origins.get(world) ?? world;

/** Whether a world is a snapshot. Its records are shared and replaced one by one, so they must not be cached for it. */
export const isSnapshot = (world: object): boolean => origins.has(world);
