/** The LUNs that a virtual machine needs, and those that only it needs. */
import type { LunId, VmId } from '../../domain/ids.ts';
import { passThroughLuns } from '../../domain/machines/virtual-disks.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { readAll } from '../kernel/small-tables.ts';
import { indexBy } from '../kernel/indexes.ts';

const withRoots = (world: ReadWorld, lun: LunId | null): LunId[] =>
  lun === null ? [] : [lun, ...withRoots(world, world.luns[lun].mountedUnder)];

/** Returns the LUNs with a machine's files, and the disks in whose folders those are mounted. */
export const lunsNeededBy = (world: ReadWorld, vm: VmId): LunId[] => [
  ...new Set(world.vms[vm].luns.flatMap((lun) => withRoots(world, lun))),
];

/** Returns the LUNs that are mounted in folders of a LUN. */
export const { ids: lunsMountedUnder } = indexBy('luns', ({ mountedUnder }) => mountedUnder);

/** The virtual machines that need a LUN. */
export const usersOf = (world: ReadWorld, lun: LunId): VmId[] => [
  ...world.luns[lun].vms,
  ...world.luns[lun].incoming,
  ...lunsMountedUnder(world, lun).flatMap((child) => usersOf(world, child)),
];

/**
 * Returns a virtual machine and all others that must have the same owner, because they are linked to it by shared plain
 * LUNs.
 */
export const companionsOf = (world: ReadWorld, vm: VmId): VmId[] => {
  const found = new Set([vm]);
  for (const one of found)
    for (const lun of lunsNeededBy(world, one))
      if (world.luns[lun].kind === 'plain') for (const other of usersOf(world, lun)) found.add(other);
  return [...found];
};

/** Returns the plain LUNs that only these virtual machines need. A shared volume belongs to its cluster. */
export const lunsOwnedBy = (world: ReadWorld, vms: readonly VmId[]): LunId[] => {
  const own = new Set(vms);
  return [...new Set(vms.flatMap((vm) => lunsNeededBy(world, vm)))].filter(
    (lun) => world.luns[lun].kind === 'plain' && usersOf(world, lun).every((vm) => own.has(vm)),
  );
};

/**
 * Returns the LUNs that can be deleted with these virtual machines, which excludes any that holds a replica, another
 * machine's parent disk or the mount folder of a LUN that stays.
 */
export const lunsGoingWith = (world: ReadWorld, vms: readonly VmId[]): LunId[] => {
  const [own, owned] = [new Set(vms), new Set(lunsOwnedBy(world, vms))];
  const parents = new Set(
    readAll(world.vms).flatMap(({ id, disks }) => (own.has(id) ? [] : disks.map(({ parent }) => parent))),
  );
  const goes = (lun: LunId): boolean =>
    owned.has(lun) &&
    !world.luns[lun].replicas &&
    !parents.has(lun) &&
    lunsMountedUnder(world, lun).every(goes);
  return [...owned].filter(goes);
};

/** Returns a machine's LUNs, except for pass-through disks. */
export const fileLunsOf = (vm: ReadWorld['vms'][string]): LunId[] =>
  vm.luns.filter((lun) => !passThroughLuns(vm).includes(lun));

/** The space that the files of a virtual machine take on a LUN, without its memory file, MiB. */
export const storedOnMB = (
  { disks, checkpoints, luns }: Pick<ReadWorld['vms'][string], 'disks' | 'checkpoints' | 'luns'>,
  lun: LunId,
): number => {
  let sum = 0;
  for (const [i, disk] of disks.entries()) {
    if (disk.lun !== lun) continue;
    sum += disk.usedMB;
    for (const { files } of checkpoints) sum += files[i];
  }
  if (luns[0] === lun) for (const { memory } of checkpoints) sum += memory?.ramMB ?? 0;
  return sum;
};
