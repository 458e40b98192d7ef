import { type FailureOutcome, NO_WAY_BACK } from '../model/table.ts';
import { MISSING_NOTES } from './read-play.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { areBackupsUnknown } from '../../../simulation/engine/hardware/stores.ts';
import { figureMs } from '../../../simulation/domain/business-figures/figures.ts';
import { figuresIn } from '../../../simulation/engine/business/figures/figures.ts';
import { backupMB } from '../../../simulation/engine/manage/backup/work.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { hoursLostIn } from './hours-lost.ts';
import { freshestStoreOf, backupIntervalMs } from './backup-interval.ts';

/**
 * An import simulates the local disks of a cluster's node on an array, so they cannot be destroyed alone. Their recovery
 * is calculated by the engine's rules: new disks, then one restore after another at the rate of the store.
 */
export const ofUnsimulatedDisks = (world: World, exposed: readonly Vm[]): Partial<FailureOutcome> => {
  const shared = {
    machines: exposed.length,
    assumed: [],
    workingHours: 0,
    cause: 'they are on local disks',
    shown: null,
    isOfLocalDisks: true as const,
  };
  if (areBackupsUnknown(world))
    return {
      ...shared,
      downtimeMs: null,
      lostWorkMs: 0,
      lacksStore: { missing: 'backups' },
      note: MISSING_NOTES.backups,
    };
  if (exposed.some(({ id }) => !freshestStoreOf(world, id)))
    return { ...shared, downtimeMs: NO_WAY_BACK, lostWorkMs: NO_WAY_BACK, cause: 'no backup survives' };
  const down = [...Map.groupBy(exposed, ({ lastHost }) => lastHost).values()].flatMap((ofHost) => {
    let ms = figureMs(figuresIn(world), 'localDisksMinutes');
    return ofHost.map((vm) => {
      ms += Math.round((backupMB(world, vm) / freshestStoreOf(world, vm.id)!.restoreMBs) * SECOND);
      return { vm: vm.id, ms };
    });
  });
  return {
    ...shared,
    assumed: ['localDisksMinutes'],
    downtimeMs: Math.max(...down.map(({ ms }) => ms)),
    lostWorkMs: Math.max(...exposed.map(({ id }) => backupIntervalMs(world, id))),
    workingHours: hoursLostIn(world)(down),
  };
};
