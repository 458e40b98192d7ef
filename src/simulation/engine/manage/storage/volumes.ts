/** The action "Change Drive Letter" of a disk. */
import { LETTERS, MAX_DRIVE_LETTERS } from '../../../domain/storage/drive-letters.ts';
import type { LunId } from '../../../domain/ids.ts';
import { FILE_WORK, vmStatus } from '../../../domain/machines/vm-status.ts';
import { mountChainOf } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkInOrder, refuse, type CheckResult, type CommandRule } from '../../checks/command-rule.ts';
import { allWhere, readAll } from '../../kernel/small-tables.ts';

const checkKnownLun = (world: ReadWorld, lun: LunId): CheckResult =>
  Object.hasOwn(world.luns, lun) ? null : refuse('unknown-lun', 'lun', { id: lun });

/** Returns the other LUNs whose letters must differ from this one's: those of the same cluster or standalone host. */
const siblingLuns = (world: ReadWorld, id: LunId) => {
  const { cluster, reservedBy } = world.luns[id];
  return allWhere(
    world.luns,
    (lun) => lun.id !== id && lun.cluster === cluster && (cluster !== null || lun.reservedBy === reservedBy),
  );
};

const checkMounted = (world: ReadWorld, id: LunId): CheckResult => {
  const { name, mountedOn, mountedUnder, kind } = world.luns[id];
  if (mountedUnder !== null)
    return refuse('volume-in-folder', 'lun', { lun: name, root: world.luns[mountedUnder].name });
  // A cluster file system is mounted by all nodes, and belongs to no group.
  return kind === 'plain' && mountedOn === null ? refuse('volume-not-mounted', 'lun', { lun: name }) : null;
};

/**
 * Refuses while a virtual machine uses the volume, or a disk mounted in one of its folders, because its files are found
 * by path.
 */
const checkUnused = (world: ReadWorld, id: LunId): CheckResult => {
  for (const vm of readAll(world.vms)) {
    if (
      (vm.phase.kind === 'off' && vm.fileWork === null) ||
      !vm.luns.some((lun) => mountChainOf(world, lun).includes(id))
    )
      continue;
    const details = {
      lun: world.luns[id].name,
      vm: vm.name,
      state: vm.fileWork === null ? vmStatus(vm.phase) : FILE_WORK[vm.fileWork.kind],
    };
    return refuse('volume-in-use', 'lun', details);
  }
  return null;
};

export const checkLetterFree = (world: ReadWorld, id: LunId, letter: string | null): CheckResult => {
  const lun = world.luns[id];
  if (lun.letter === letter)
    return refuse('letter-unchanged', 'letter', {
      lun: lun.name,
      path: letter === null ? 'its GUID path' : `drive letter ${letter}:`,
    });
  if (letter === null) return null;
  if (!LETTERS.includes(letter)) return refuse('letter-reserved', 'letter', { letter });
  const others = siblingLuns(world, id);
  const other = others.find((it) => it.letter === letter);
  if (other) return refuse('letter-taken', 'letter', { letter, other: other.name });
  const used = others.filter((it) => it.letter !== null && !it.witness).length;
  return used >= MAX_DRIVE_LETTERS && !lun.witness
    ? refuse('no-letter-left', 'letter', { most: used })
    : null;
};

export const changeDriveLetter: CommandRule<'changeDriveLetter'> = (ctx, { lun: id, letter }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownLun(world, id),
    () => checkLetterFree(world, id, letter),
    () => checkMounted(world, id),
    () => checkUnused(world, id),
  );
  if (refusal) return refusal;
  const path = letter === null ? 'its GUID path' : `${letter}:`;
  const cause = ctx.emit(
    'ordered',
    { lun: id },
    { data: { command: 'Change drive letter', subject: `${world.luns[id].name} to ${path}` } },
  );
  ctx.edit('luns', id).letter = letter;
  ctx.emit('driveLetterChanged', { lun: id }, { data: { path }, cause });
  return { ok: true, value: { at: world.now } };
};
