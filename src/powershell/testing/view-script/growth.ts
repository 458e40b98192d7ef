/** A script that takes its own time also stops a guest for a different time, so its disks grow by a different amount. */
import { growthMBh } from '../../../simulation/domain/machines/virtual-disks.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';

/** By virtual machine and index of the disk. */
export type WrittenMB = Map<string, number>;

const keyOf = (vm: string, index: number): string => `${vm} ${index}`;

const growingIn = ({ vms }: Pick<World, 'vms'>) =>
  Object.values(vms).flatMap((vm) =>
    vm.disks.flatMap((disk, index) => (growthMBh(vm, disk) > 0 ? { disk, key: keyOf(vm.id, index) } : [])),
  );

/** Wraps an engine so that it adds up what each guest writes, from the rate of its disks and the time that passes. */
export const countingWrites = (inner: Engine): { engine: Engine; written: WrittenMB } => {
  const { world } = inner;
  const written: WrittenMB = new Map();
  const runUntil = (end: number): void => {
    do {
      const at = Math.min(end, inner.nextAt() ?? end);
      for (const { disk, key } of growingIn(world))
        written.set(key, (written.get(key) ?? 0) + (disk.rateMBh * (at - world.now)) / HOUR);
      inner.runUntil(at);
    } while (world.now < end);
  };
  return { engine: { ...inner, runUntil }, written };
};

/** Returns the world with each growing disk at its present size, less what its guest has written, to the megabyte. */
export const lessWritten = (world: World, written: WrittenMB): World => {
  const { vms, luns } = structuredClone({ vms: world.vms, luns: world.luns });
  for (const { disk, key } of growingIn({ vms })) {
    const lun = luns[disk.lun];
    const sinceCheckMB = (disk.rateMBh * (world.now - (lun.growth?.at ?? world.now))) / HOUR;
    lun.usedMB -= disk.usedMB;
    disk.usedMB = Math.round(disk.usedMB + sinceCheckMB - (written.get(key) ?? 0));
  }
  for (const lun of Object.values(luns)) if (lun.growth) lun.usedMB = Math.round(lun.usedMB);
  return { ...world, vms, luns };
};
