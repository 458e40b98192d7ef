/** Which storage a virtual machine can have at the target of a move. */
import type { HostId, LunId } from '../../../domain/ids.ts';
import { lunsOfOwner, ownerName, ownerOfLun, type LunOwner } from '../../cluster/storage/presentation.ts';
import { freeSpaceMB, grownMB, PAUSE_BELOW_MB } from '../../hardware/lun-space.ts';
import { assignedMB, stateFileMB } from '../../hyperv/memory.ts';
import { fileLunsOf, storedOnMB, lunsMountedUnder } from '../../hyperv/own-luns.ts';
import { lunOutOfReach } from '../../hyperv/vm-files.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkOwner, checkMayLeave, shortage, userOfLun } from '../../checks/lun-checks.ts';
import { checkInOrder, refuse, checkAtField, type CheckResult } from '../../checks/command-rule.ts';
import type { Machine } from './route.ts';
import { allWhere } from '../../kernel/small-tables.ts';
import { can } from '../../../domain/versions/versions.ts';
import { versionOn } from '../../hardware/version.ts';

export type MoveDestination = { to: HostId; clustered: boolean };
type Lun = ReadWorld['luns'][string];

const GB = 1_024;
/** Our assumption: a new LUN gets a tenth more than the virtual machine can fill. */
const SPARE = 1.1;

export const ownerAt = (world: ReadWorld, { to, clustered }: MoveDestination): LunOwner =>
  clustered ? { cluster: world.hosts[to].cluster!, on: to } : { host: to };

export const storedMB = (vm: Machine): number =>
  fileLunsOf(vm).reduce((sum, lun) => sum + storedOnMB(vm, lun), 0);

/** The size of a virtual machine's disks, checkpoints and saved state, MiB. */
export const filesMB = (vm: Machine): number => storedMB(vm) + stateFileMB(vm);

/**
 * The free space that a virtual machine needs to run on another LUN, MiB. Includes disk growth since the last
 * measurement.
 */
const neededMB = (world: ReadWorld, vm: Machine): number => {
  const grown = vm.luns.reduce((sum, lun) => sum + grownMB(world, lun), 0);
  return (
    Math.ceil(storedMB(vm) + grown + Math.max(stateFileMB(vm), assignedMB(world, vm.id))) + PAUSE_BELOW_MB
  );
};

/** The size of a LUN on which every disk can reach its full size, as it may in a merge, MiB. */
export const defaultLunMB = (world: ReadWorld, vm: Machine): number => {
  const toGrow = vm.disks.map(({ sizeMB, usedMB }, i) => sizeMB - (vm.checkpoints.at(0)?.files[i] ?? usedMB));
  const maxMB = toGrow.reduce((sum, sizeMB) => sum + Math.max(0, sizeMB), neededMB(world, vm));
  return Math.ceil((maxMB * SPARE) / GB) * GB;
};

const isMountPoint = (world: ReadWorld, { id, mountedUnder }: Lun): boolean =>
  mountedUnder !== null || lunsMountedUnder(world, id).length > 0;

const whyNoSan = (world: ReadWorld, vm: Machine, lun: Lun): string | null => {
  const other = [...lun.vms, ...lun.incoming, ...(lun.replicas ?? [])].find((it) => it !== vm.id);
  if (lun.kind !== 'plain') return `${lun.name} is a shared volume of its cluster`;
  if (other !== undefined) return `${lun.name} also has files of ${world.vms[other].name}`;
  return isMountPoint(world, lun) ? `${lun.name} is joined to another disk by a mount point` : null;
};

/**
 * Checks a SAN transfer. As in VMM 2008, the virtual machine must have its LUNs to itself, and the target must reach
 * them.
 */
export const checkSan = (
  world: ReadWorld,
  vm: Machine,
  from: HostId,
  target: MoveDestination,
): CheckResult => {
  const no = (why: string) => refuse('move-no-san', 'transfer', { vm: vm.name, why });
  if (from === target.to) return no('it stays on its host');
  const checks = vm.luns.map((id) => () => {
    const why = whyNoSan(world, vm, world.luns[id]);
    return why === null
      ? checkAtField('transfer', checkOwner(world, ownerAt(world, target), world.luns[id]))
      : no(why);
  });
  return checkInOrder(...checks);
};

const usesCluster = (world: ReadWorld, lun: Lun, { to, clustered }: MoveDestination): boolean =>
  clustered || (isSharedVolume(lun) && can(versionOn(world, to), 'volumesWithoutRole'));

const isOfTarget = (world: ReadWorld, lun: Lun, owner: LunOwner, target: MoveDestination): boolean =>
  'host' in owner
    ? owner.host === target.to
    : owner.cluster === world.hosts[target.to].cluster && usesCluster(world, lun, target);

export const isSharedVolume = ({ kind, cluster }: Lun): boolean => kind !== 'plain' && cluster !== null;

const whyNotOn = (world: ReadWorld, vm: Machine, lun: Lun, target: MoveDestination): string | null => {
  const owner = ownerOfLun(world, lun.id);
  if (vm.luns.includes(lun.id)) return 'the virtual machine is already on it';
  if (owner !== null && !isOfTarget(world, lun, owner, target))
    return `it belongs to ${ownerName(world, owner)}`;
  if (lun.passThrough) return 'it is a pass-through disk';
  if (lun.mountedUnder !== null) return 'it is mounted in a folder of another disk';
  // A plain LUN of a cluster moves with one group, so it cannot take the files of another.
  const canBeShared = isSharedVolume(lun) || (owner !== null && !target.clustered);
  const user = canBeShared ? null : userOfLun(world, lun.id);
  return user === null ? null : `it is used by ${user}`;
};

/** Whether the target has the LUN mounted, or can take it from Available Storage or from the array. */
const checkAccessible = (world: ReadWorld, vm: Machine, lun: Lun, target: MoveDestination): CheckResult => {
  const isMounted = isSharedVolume(lun) || (lun.cluster === null && lun.reservedBy !== null);
  if (isMounted && lunOutOfReach(world, [lun.id], target.to) !== null)
    return refuse('files-not-reached', 'lun', {
      vm: vm.name,
      host: world.hosts[target.to].name,
      lun: lun.name,
    });
  return isSharedVolume(lun)
    ? null
    : (checkMayLeave(world, lun.id) ?? checkAtField('lun', checkOwner(world, ownerAt(world, target), lun)));
};

export const checkSpaceAtTarget = (
  world: ReadWorld,
  vm: Machine,
  lun: string,
  freeMB: number,
): CheckResult => {
  const needMB = neededMB(world, vm);
  return needMB <= freeMB
    ? null
    : refuse('move-lacks-space', 'lun', { vm: vm.name, lun, ...shortage(needMB, freeMB) });
};

export const checkReceiver = (
  world: ReadWorld,
  vm: Machine,
  id: LunId,
  target: MoveDestination,
): CheckResult => {
  const lun = world.luns[id];
  const why = whyNotOn(world, vm, lun, target);
  if (why !== null) return refuse('move-lun-unfit', 'lun', { vm: vm.name, lun: lun.name, why });
  return (
    checkAccessible(world, vm, lun, target) ?? checkSpaceAtTarget(world, vm, lun.name, freeSpaceMB(world, id))
  );
};

const byFreeSpace = (world: ReadWorld, luns: Lun[]): Lun[] =>
  luns.sort((a, b) => freeSpaceMB(world, b.id) - freeSpaceMB(world, a.id));

/** Returns the target's LUNs that could take the files if they had enough space, most free space first. */
export const receiversOf = (world: ReadWorld, vm: Machine, target: MoveDestination): Lun[] => {
  const { cluster } = world.hosts[target.to];
  const ofCluster = cluster === null ? [] : lunsOfOwner(world, { cluster });
  const luns = [...ofCluster, ...lunsOfOwner(world, { host: target.to })];
  return byFreeSpace(
    world,
    luns.filter((lun) => whyNotOn(world, vm, lun, target) === null),
  );
};

/** Like `receiversOf`, for LUNs that are presented to no host. These are used only if the user names one. */
export const sparesFor = (world: ReadWorld, vm: Machine, target: MoveDestination): Lun[] => {
  const spare = allWhere(world.luns, ({ id }) => ownerOfLun(world, id) === null);
  return byFreeSpace(
    world,
    spare.filter((lun) => whyNotOn(world, vm, lun, target) === null),
  );
};
