/**
 * The domain controllers after a disaster. The directory is data: it returns through one controller or a copy of one, and
 * the others are promoted again from that (R-2108).
 */
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { isActive, isServing } from '../../../domain/machines/vm-status.ts';
import { isController } from '../../hardware/directory.ts';
import { attackIn } from '../../hardware/disasters.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { bestPointOf, serverPointOf } from '../backup/points.ts';
import type { Machine } from '../moving/route.ts';
import { storedMB } from '../moving/storage.ts';
import { quickWayOf } from './quick-way.ts';
import { indexBy } from '../../kernel/indexes.ts';
import { numberOf } from '../../kernel/world.ts';
import { recordIn } from '../../hardware/esx-object.ts';

type Server = ReadWorld['servers'][string];

const byApplication = indexBy('vms', ({ app }) => app === 'domain-controller');

export const virtualControllersIn = (world: ReadWorld): Machine[] => {
  const ofServers = allOf(world.servers).flatMap(({ vm }) => vm ?? []);
  return [...new Set([...byApplication.ids(world), ...ofServers])]
    .sort((a, b) => numberOf(a) - numberOf(b))
    .flatMap((id) => recordIn(world.vms, id) ?? [])
    .filter(({ id, testOf }) => !testOf && isController(world, id));
};

export const physicalControllersIn = (world: ReadWorld): Server[] =>
  allOf(world.servers).filter(({ vm, roles }) => vm === null && roles.includes('directory'));

export const hasFiles = (vm: Machine): boolean => !vm.loss && !isEncrypted(vm);

const isMeantToRun = ({ loss, phase, outage }: Machine): boolean =>
  loss ? loss.resumes : isActive(phase) || outage?.planned === false;

/** Whether a controller runs, from which another can be promoted. */
export const doesDirectoryWork = (world: ReadWorld): boolean =>
  physicalControllersIn(world).some(({ loss }) => !loss) ||
  virtualControllersIn(world).some((vm) => (vm.fromStore ?? hasFiles(vm)) && isServing(vm));

/** Whether a controller that `counts` has its files or a copy. One that is kept off does not count. */
export const doesDirectorySurvive = (
  world: ReadWorld,
  counts: (controller: Server | Machine) => boolean = () => true,
): boolean =>
  physicalControllersIn(world)
    .filter(counts)
    .some((it) => !it.loss || serverPointOf(world, it) !== null) ||
  virtualControllersIn(world)
    .filter(counts)
    .some((vm) =>
      hasFiles(vm)
        ? isActive(vm.phase) || vm.outage !== null
        : isMeantToRun(vm) && (bestPointOf(world, vm) ?? quickWayOf(world, vm)) !== null,
    );

export const hasOtherController = (world: ReadWorld, vm: Machine): boolean =>
  doesDirectorySurvive(world, ({ id }) => id !== vm.id);

export const isDirectoryLost = (world: ReadWorld): boolean =>
  world.nextId.recovery !== undefined &&
  physicalControllersIn(world).length + virtualControllersIn(world).length > 0 &&
  !doesDirectorySurvive(world);

/**
 * Whether the directory should return through the backup of this controller: no other is running, being restored or
 * about to fail over, and none has a newer or smaller backup. A physical one would have to wait for its hardware.
 */
export const isFirstController = (world: ReadWorld, { id }: Machine): boolean => {
  if (attackIn(world)?.work?.stage === 'directory' || doesDirectoryWork(world)) return false;
  const all = virtualControllersIn(world).filter(isMeantToRun);
  if (all.some((vm) => hasFiles(vm) || vm.loss?.rebuild?.point)) return false;
  const [first] = all
    .map((vm) => ({ vm, isQuick: quickWayOf(world, vm) !== null, at: bestPointOf(world, vm)?.at }))
    .filter(({ isQuick, at }) => isQuick || at !== undefined)
    .sort(
      (a, b) =>
        Number(b.isQuick) - Number(a.isQuick) ||
        (b.at ?? Number.MIN_SAFE_INTEGER) - (a.at ?? Number.MIN_SAFE_INTEGER) ||
        storedMB(a.vm) - storedMB(b.vm),
    );
  return first?.vm.id === id;
};
