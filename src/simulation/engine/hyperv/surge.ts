import type { VmId } from '../../domain/ids.ts';
import type { Surge } from '../../domain/load/profiles.ts';
import { noteUntilNow, surgeKey } from '../kernel/activity-log.ts';
import type { Ctx } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';

/** Sets a guest's surge in demand for processors or memory; 0 ends the surge (F-60). */
export const setSurge = (ctx: Ctx, id: VmId, part: keyof Surge, amount: number): void => {
  const vm = ctx.edit('vms', id);
  noteUntilNow(ctx.world as World, surgeKey(id, part), vm.surge?.[part] ?? 0);
  const surge = { processors: 0, memoryMB: 0, ...vm.surge, [part]: amount };
  vm.surge = surge.processors + surge.memoryMB === 0 ? null : surge;
};
