/** Builds the specification of a new virtual machine from an action's source and settings, or refuses them. */
import type { CloneVm, CreateVm, DeployVm, PlannedDeployment } from '../../../domain/machines/deployment.ts';
import { defaultGuest, GUESTS, type GuestKey } from '../../../domain/machines/guests.ts';
import type { LibraryItemId, LunId, VmId } from '../../../domain/ids.ts';
import { MEMORY_LIMITS } from '../../../domain/machines/memory-settings.ts';
import type { LibraryItem, LibraryKind } from '../../../domain/records/library.ts';
import type { Refusal } from '../../../domain/refusals.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { can, VERSIONS } from '../../../domain/versions/versions.ts';
import { FILE_WORK } from '../../../domain/machines/vm-status.ts';
import { installedDisk } from '../../build/library.ts';
import { newestVersion } from '../../hardware/version.ts';
import { copy } from '../../kernel/copy.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { checkInOrder, checkRange, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { blueprintOf, type Blueprint } from './blueprint.ts';
import { isCopy } from './copy.ts';
import { filesObstacle } from './routes.ts';
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import { maxVmCpus } from '../../../domain/versions/limits.ts';
import { firstHostOf, isTooNew } from '../../../domain/machines/supported-guests.ts';
import { isFrom2012, needsGeneration2 } from '../../../domain/machines/guest-abilities.ts';

/** A virtual machine that does not exist yet. `from` is null for a blank disk, which may be the LUN `passThrough`. */
export type VmSpec = Blueprint & {
  name: string;
  from: VmId | LibraryItemId | null;
  setupMs: number;
  passThrough?: LunId | undefined;
};

/**
 * Both durations are our assumptions. With the first, a 9 GB template takes the three minutes that EMC reported per
 * virtual machine over a 1 GbE network.
 */
const CUSTOMIZE_MS = 90 * SECOND;
const INSTALL_MS = 20 * MINUTE;

const DEFAULT_HARDWARE = { ramMB: 1_024, vcpus: 1, highlyAvailable: true };
const DEFAULT_OPTIONS = { usedMB: null, offlineAction: 'save', integrationServices: true } as const;

/** For each field that names a library item: the kinds that it accepts, and their description. */
const TAKES = {
  source: [['template', 'disk'], 'a template or a virtual hard disk'],
  hardwareProfile: [['hardwareProfile'], 'a hardware profile'],
  guestProfile: [['guestProfile'], 'a guest OS profile'],
  libraryItem: [['storedVm'], 'a stored virtual machine'],
} satisfies Record<string, [LibraryKind[], string]>;

export const checkKnownItem = (world: ReadWorld, id: LibraryItemId, field: string): CheckResult =>
  Object.hasOwn(world.library, id) ? null : refuse('unknown-library-item', field, { id });

const checkOfKind = (world: ReadWorld, id: LibraryItemId | null, field: keyof typeof TAKES): CheckResult => {
  if (id === null) return null;
  const [kinds, needed]: [LibraryKind[], string] = TAKES[field];
  return (
    checkKnownItem(world, id, field) ??
    (kinds.includes(world.library[id].kind)
      ? null
      : refuse('wrong-library-item', field, { item: world.library[id].name, needed }))
  );
};

/** Refuses while a virtual machine is copied from the item, or has it in its DVD drive. */
export const checkUnused = (world: ReadWorld, id: LibraryItemId): CheckResult => {
  const { name: item, kind } = world.library[id];
  const user = allOf(world.vms).find(({ fileWork, dvd }) =>
    kind === 'iso'
      ? dvd?.iso === item && dvd.host === null
      : isCopy(fileWork) && fileWork.kind !== 'store' && fileWork.from === id,
  );
  return user ? refuse('library-item-in-use', 'libraryItem', { item, vm: user.name }) : null;
};

/** The host is not known yet, so the limits are those of the newest version in the datacenter. */
export const checkHardware = (
  world: ReadWorld,
  { ramMB, vcpus }: Blueprint['hardware'],
  guest?: GuestKey,
): CheckResult => {
  const os = newestVersion(world);
  const { vmMB, vmCpus } = VERSIONS[os];
  return (
    checkRange('ramMB', 'The memory in MB', ramMB, [MEMORY_LIMITS.ramMB[0], vmMB]) ??
    checkRange('vcpus', `The number of processors${guest ? ` for ${GUESTS[guest].label}` : ''}`, vcpus, [
      1,
      guest ? maxVmCpus(guest, os) : vmCpus,
    ])
  );
};

/** A copy, so that the new virtual machine shares nothing with the library. */
const itemOf = (world: ReadWorld, id: LibraryItemId | null) => id && copy(world.library[id] as LibraryItem);

/** An item that was made from a virtual machine keeps its generation (R-1413). */
const defaultGeneration = (world: ReadWorld, source: LibraryItem | null, guest: GuestKey): 1 | 2 => {
  if (source?.options) return source.options.generation ?? 1;
  const isLater =
    source?.kind === 'template' && isFrom2012(guest) && can(newestVersion(world), 'generation2');
  return isLater || needsGeneration2(guest) ? 2 : 1;
};

const checkBootsIn = (guest: GuestKey, generation: 1 | 2): CheckResult => {
  const { label } = GUESTS[guest];
  if (needsGeneration2(guest))
    return checkRange('generation', `The generation for ${label}`, generation, [2, 2]);
  return generation === 2 && !isFrom2012(guest)
    ? refuse('guest-needs-generation-1', 'generation', { guest: label })
    : null;
};

const checkFitsSource = (
  args: CreateVm,
  { name: item, system }: LibraryItem,
  { guest }: Blueprint['system'],
  generation: 1 | 2,
): CheckResult => {
  const field =
    (['diskMB', 'diskType'] as const).find((it) => (args[it] ?? null) !== null) ??
    ((args.generation ?? generation) === generation ? null : 'generation');
  if (field) return refuse('only-for-blank-disk', field, { item });
  const details = { item, installed: GUESTS[system!.guest].label, wanted: GUESTS[guest].label };
  return guest === system!.guest
    ? null
    : refuse('guest-differs', args.guest ? 'guest' : 'guestProfile', details);
};

/** A guest that a version has dropped can still be installed; validation warns about it (R-1450). */
const checkCanInstall = (world: ReadWorld, guest: GuestKey): CheckResult => {
  const os = newestVersion(world);
  const details = { guest: GUESTS[guest].label, version: OS_NAMES[firstHostOf(guest)], os: OS_NAMES[os] };
  return isTooNew(guest, os) ? refuse('guest-too-new', 'guest', details) : null;
};

const defaultSystem = (world: ReadWorld, { generation }: CreateVm): Blueprint['system'] => ({
  guest: defaultGuest(generation, can(newestVersion(world), 'liveMemory')),
  app: 'none',
});

/** The source's used memory does not apply, since the amount of memory may differ. */
const optionsOf = (
  source: LibraryItem | null,
  generation: 1 | 2,
  { configurationVersion }: CreateVm,
): Blueprint['options'] => {
  const version = configurationVersion && { configurationVersion };
  if (source?.options) return { ...source.options, usedMB: null, ...version };
  return generation === 2 || version
    ? { ...DEFAULT_OPTIONS, ...(generation === 2 && { generation }), ...version }
    : null;
};

const toCreate = (world: ReadWorld, args: CreateVm): VmSpec | Refusal => {
  const unfit = checkInOrder(
    ...(['source', 'hardwareProfile', 'guestProfile'] as const).map(
      (it) => () => checkOfKind(world, args[it], it),
    ),
  );
  if (unfit) return unfit;
  const source = itemOf(world, args.source);
  const profile = itemOf(world, args.hardwareProfile)?.hardware ?? source?.hardware ?? DEFAULT_HARDWARE;
  const hardware = { ...profile, ramMB: args.ramMB ?? profile.ramMB, vcpus: args.vcpus ?? profile.vcpus };
  const input = itemOf(world, args.guestProfile)?.system ?? source?.system ?? defaultSystem(world, args);
  const system = { guest: args.guest ?? input.guest, app: args.app ?? input.app };
  const blank = installedDisk(system.guest, {
    diskType: args.diskType ?? 'fixed',
    diskMB: args.diskMB ?? undefined,
  });
  const { label, installedMB } = GUESTS[system.guest];
  const fallback = defaultGeneration(world, source, system.guest);
  const generation = args.generation ?? fallback;
  return (
    (source
      ? checkFitsSource(args, source, system, fallback)
      : (checkCanInstall(world, system.guest) ??
        checkBootsIn(system.guest, generation) ??
        checkRange('diskMB', `The size in MB of a disk for ${label}`, blank.sizeMB, [
          installedMB,
          VERSIONS[newestVersion(world)].diskMB,
        ]))) ??
    checkHardware(world, hardware, system.guest) ?? {
      name: args.name,
      from: args.source,
      hardware,
      system,
      disks: source?.disks ?? (args.passThrough ? [] : [blank]),
      passThrough: args.passThrough,
      note: source?.note,
      options: optionsOf(source, generation, args),
      setupMs: source === null ? INSTALL_MS : source.kind === 'template' ? CUSTOMIZE_MS : 0,
    }
  );
};

const toClone = (world: ReadWorld, { vm, name }: CloneVm): VmSpec | Refusal => {
  if (!Object.hasOwn(world.vms, vm)) return refuse('unknown-vm', 'vm', { id: vm });
  const { fileWork, name: group } = world.vms[vm];
  if (isCopy(fileWork)) return refuse('operation-pending', 'vm', { group, state: FILE_WORK[fileWork.kind] });
  const obstacle = filesObstacle(world, vm);
  if (obstacle) return refuse('copy-blocked', 'vm', { why: obstacle.why });
  return { ...blueprintOf(world, vm), name, from: vm, setupMs: 0 };
};

const toDeploy = (world: ReadWorld, { libraryItem: from, name }: DeployVm): VmSpec | Refusal => {
  const refusal = checkOfKind(world, from, 'libraryItem') ?? checkUnused(world, from);
  if (refusal) return refusal;
  const { hardware, system, disks, options, note, name: own } = itemOf(world, from)!;
  return { hardware: hardware!, system: system!, disks, options, note, name: name ?? own, from, setupMs: 0 };
};

export const vmSpecOf = (world: ReadWorld, planned: PlannedDeployment): VmSpec | Refusal => {
  if (planned.action === 'createVm') return toCreate(world, planned);
  return planned.action === 'cloneVm' ? toClone(world, planned) : toDeploy(world, planned);
};
