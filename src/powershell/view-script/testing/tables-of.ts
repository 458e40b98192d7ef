import { KINDS } from '../../../simulation/domain/records.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Tables } from '../../../console/store/datacenter-store.ts';

/** Converts a world to the tables of the console's store. */
export const tablesOf = (world: World): Tables =>
  Object.fromEntries(KINDS.map((kind) => [kind, new Map(Object.entries(world[kind]))])) as unknown as Tables;
