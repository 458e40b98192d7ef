import type { World } from '../kernel/world.ts';

/** Returns a message for each invariant that a settled world violates. */
export type InvariantCheck = (world: World) => string[];
