/** How often a machine is backed up. */
import { intervalOf, scheduleFor } from '../../../simulation/domain/backup/points.ts';
import { covers } from '../../../simulation/domain/backup/stores.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

/** Returns the store that backs a machine up most often. */
const freshestStoreOf = ({ stores }: World, vm: VmId) =>
  Object.values(stores)
    .filter((store) => covers(store, vm))
    .sort((a, b) => intervalOf(scheduleFor(a, vm)) - intervalOf(scheduleFor(b, vm)))
    .at(0);

/** Endless for a machine that no store backs up. */
export const backupIntervalMs = (world: World, vm: VmId): SimMs => {
  const store = freshestStoreOf(world, vm);
  return store ? intervalOf(scheduleFor(store, vm)) : Infinity;
};
