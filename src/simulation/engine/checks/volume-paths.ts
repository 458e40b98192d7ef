/** The path of a new LUN: the next drive letter, or a mount point on a disk of a highly available virtual machine. */
import { LETTERS, MAX_DRIVE_LETTERS, type PathChoice } from '../../domain/storage/drive-letters.ts';
import type { GroupId, LunId } from '../../domain/ids.ts';
import { lunsOfOwner, type LunOwner } from '../cluster/storage/presentation.ts';
import { diskOf } from '../cluster/resources/resource.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { checkKnownLun } from './lun-checks.ts';
import { refuse, type CheckResult } from './command-rule.ts';

export const freeLetter = (world: ReadWorld, owner: LunOwner): string | null => {
  const lettered = lunsOfOwner(world, owner).filter(({ letter }) => letter !== null);
  if (lettered.filter(({ witness }) => !witness).length >= MAX_DRIVE_LETTERS) return null;
  return LETTERS.find((letter) => lettered.every((lun) => lun.letter !== letter)) ?? null;
};

/** Returns the group that a disk joins when mounted under `root`; null if `root` cannot be a root disk. */
export const groupOfRoot = (world: ReadWorld, root: LunId): GroupId | null => {
  if (!Object.hasOwn(world.luns, root) || world.luns[root].passThrough) return null;
  const disk = world.luns[root].cluster === null ? null : diskOf(world, root);
  const group = disk && world.resources[disk].group;
  return group && world.groups[group].kind === 'vm' ? group : null;
};

export const checkRoot = (
  world: ReadWorld,
  root: LunId,
  owner: LunOwner | null,
  field = 'mountedUnder',
): CheckResult => {
  const unknown = checkKnownLun(world, root, field);
  if (unknown) return unknown;
  const { name, cluster } = world.luns[root];
  if (groupOfRoot(world, root) === null) return refuse('not-a-root-disk', field, { root: name });
  const fits =
    owner !== null && 'cluster' in owner && owner.cluster === cluster && (owner.kind ?? 'plain') === 'plain';
  return fits
    ? null
    : refuse('root-of-other-owner', field, { root: name, cluster: world.clusters[cluster!].name });
};

/** `owner` is the cluster or host that the LUN is for. */
export const checkPath = (
  world: ReadWorld,
  { driveLetter, mountedUnder }: PathChoice,
  owner: LunOwner | null,
): CheckResult => {
  if (mountedUnder !== undefined)
    return driveLetter ? refuse('two-paths', 'mountedUnder', {}) : checkRoot(world, mountedUnder, owner);
  if (!driveLetter) return null;
  if (owner === null || ('kind' in owner && owner.kind === 'csv'))
    return refuse('letter-needs-owner', 'driveLetter', {});
  return freeLetter(world, owner) === null
    ? refuse('letters-used-up', 'driveLetter', { most: MAX_DRIVE_LETTERS })
    : null;
};
