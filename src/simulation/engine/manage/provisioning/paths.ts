/**
 * The drive letter or mount point of the LUN of a new virtual machine. The LUN gets it only when the virtual machine
 * is complete, so that the group of the root disk never depends on a job that may still fail.
 */
import type { Destination } from '../../../domain/actions/provisioning.ts';
import type { NewLunChoice } from '../../../domain/machines/deployment.ts';
import type { PathChoice } from '../../../domain/storage/drive-letters.ts';
import type { LunId, VmId } from '../../../domain/ids.ts';
import type { LunOwner } from '../../cluster/storage/presentation.ts';
import { diskOf, isActiveNode } from '../../cluster/resources/resource.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkSettled } from '../../checks/cluster-checks.ts';
import { checkOwner } from '../../checks/lun-checks.ts';
import { refuse, type CheckResult } from '../../checks/command-rule.ts';
import { checkPath, checkRoot, freeLetter, groupOfRoot } from '../../checks/volume-paths.ts';
import type { VmArrival, HomeLun } from './luns.ts';

type VmHosting = Pick<VmArrival, 'host' | 'highlyAvailable'>;

const ownerAt = (world: ReadWorld, { host, highlyAvailable }: VmHosting): LunOwner =>
  highlyAvailable ? { cluster: world.hosts[host].cluster!, on: host } : { host };

/** The first field that asks for a new LUN, if any does. */
export const newLunField = (choice: NewLunChoice): keyof NewLunChoice | undefined =>
  (['newLunKind', 'driveLetter', 'mountedUnder'] as const).find((field) => choice[field]);

export const isSharedKind = ({ newLunKind = 'plain' }: NewLunChoice): boolean => newLunKind !== 'plain';

const checkOwnsRoot = (
  world: ReadWorld,
  { wish, host }: VmArrival,
  root: LunId,
  field: string,
): CheckResult =>
  world.luns[root].mountedOn === host
    ? null
    : refuse('root-on-other-node', field, {
        vm: wish.name,
        root: world.luns[root].name,
        host: world.hosts[host].name,
      });

/** Checks a LUN that already has a mount point. */
export const checkMountPoint = (world: ReadWorld, arrival: VmArrival, id: LunId): CheckResult => {
  const root = world.luns[id].mountedUnder;
  return (
    root &&
    (checkRoot(world, root, ownerAt(world, arrival), 'lun') ?? checkOwnsRoot(world, arrival, root, 'lun'))
  );
};

export const checkNewLunChoice = (
  world: ReadWorld,
  arrival: VmArrival,
  choice: Destination,
  home: HomeLun,
): CheckResult => {
  const field = newLunField(choice);
  if (field === undefined) return null;
  if ('id' in home) return refuse('choice-needs-new-lun', field, {});
  const owner = { ...ownerAt(world, arrival), kind: choice.newLunKind };
  if (isSharedKind(choice)) {
    const refusal =
      'host' in owner ? refuse('volume-needs-cluster', 'kind', {}) : checkOwner(world, owner, home);
    if (refusal) return { ...refusal, field: 'newLunKind' };
  }
  const root = choice.mountedUnder;
  return (
    checkPath(world, choice, owner) ?? (root ? checkOwnsRoot(world, arrival, root, 'mountedUnder') : null)
  );
};

/** Returns the path that the LUN will get later, and removes its current mount point. */
export const deferPath = (
  ctx: Ctx,
  lun: LunId,
  { driveLetter, mountedUnder }: PathChoice,
): PathChoice | null => {
  const root = mountedUnder ?? ctx.world.luns[lun].mountedUnder;
  if (root === null) return driveLetter ? { driveLetter } : null;
  ctx.edit('luns', lun).mountedUnder = null;
  return { mountedUnder: root };
};

/** Why a new virtual machine cannot join the group of a root disk; `wait` while that group is busy. */
export const whyNotMounted = (world: ReadWorld, vm: VmId, root: LunId): string | null => {
  const { luns, lastHost } = world.vms[vm];
  const id = groupOfRoot(world, root);
  if (id === null || world.groups[id].cluster !== world.hosts[lastHost].cluster)
    return 'the disk with its mount point is no longer in a group of its cluster';
  if (checkSettled(world, id) !== null) return 'wait';
  const { owner } = world.groups[id];
  const isOnline = world.resources[diskOf(world, root)!].state === 'Online';
  if (!isOnline || !isActiveNode(world, owner))
    return `${world.luns[root].name}, which has its mount point, is not online`;
  const { host, paused, leaving, name } = world.nodes[owner];
  return paused || leaving !== null || !luns.every((lun) => reachesLun(world, host, world.luns[lun]))
    ? `${name}, which owns its mount point, cannot take its disk`
    : null;
};

/**
 * Gives the LUN its deferred letter or mount point. If another disk has taken the last letter meanwhile, the LUN keeps
 * its GUID path.
 */
export const applyPath = (
  ctx: Ctx,
  id: VmId,
  { mountedUnder: root }: PathChoice,
  highlyAvailable: boolean,
): void => {
  const { world } = ctx;
  const vm = ctx.edit('vms', id);
  const lun = ctx.edit('luns', vm.luns[0]);
  if (root === undefined) {
    lun.letter = freeLetter(world, ownerAt(world, { host: vm.lastHost, highlyAvailable }));
    return;
  }
  lun.mountedUnder = root;
  vm.lastHost = world.luns[root].mountedOn!;
};
