/** Chooses how a virtual machine without usable files comes back (R-2108, R-2110, R-2113). */
import { holdsData, type RestorePoint } from '../../../domain/backup/disaster.ts';
import { isController } from '../../hardware/directory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { backupAt } from '../backup/points.ts';
import type { Machine } from '../moving/route.ts';
import { CopyChoice } from './choice.ts';
import { hasOtherController, isFirstController } from './controllers.ts';
import { quickWayOf, type QuickWay } from './quick-way.ts';

export type WayBack = { way: 'none' | 'install' } | { way: 'restore'; point: RestorePoint } | QuickWay;

/** Returns the way back by a restore or a new installation alone. */
export const rebuildWayOf = (world: ReadWorld, vm: Machine, choice = new CopyChoice(world)): WayBack => {
  const running = vm.fromStore && vm.lastRestore!.point!;
  if (running && backupAt(world, vm, running)) return { way: 'restore', point: running };
  const point = choice.pointOf(vm);
  const restore = point && ({ way: 'restore', point } as const);
  if (holdsData(vm)) return restore ?? { way: 'none' };
  if (!isController(world, vm.id)) return restore ?? { way: 'install' };
  if (restore && isFirstController(world, vm)) return restore;
  return hasOtherController(world, vm) ? { way: 'install' } : (restore ?? { way: 'none' });
};

/** A machine without data has no work to save, so it always takes a copy that needs no restore. */
export const wayBackOf = (world: ReadWorld, vm: Machine, choice = new CopyChoice(world)): WayBack => {
  const [rebuild, quick] = [rebuildWayOf(world, vm, choice), vm.fromStore ? null : quickWayOf(world, vm)];
  if (quick === null) return rebuild;
  if ((quick.way === 'copyBack' ? quick : quick.copy).at >= choice.before) return rebuild;
  const at = quick.way === 'copyBack' ? quick.at : quick.copy.missingDisks ? -Infinity : quick.copy.at;
  return rebuild.way === 'restore' && holdsData(vm) && choice.isBetter(vm, rebuild.point, at)
    ? rebuild
    : quick;
};
