/**
 * Finds the clean copies from before an encryption that an action removes (R-1963). They matter even after the virtual
 * machine has recovered, because the copy that it went back to may turn out to be infected, too.
 */
import { copyId, type VmCopy } from '../../../domain/backup/copies.ts';
import { copiesName } from '../../../domain/backup/copy-text.ts';
import type { VmId } from '../../../domain/ids.ts';
import { lastEncryptedAt } from '../../../domain/machines/encryption.ts';
import type { SimMs } from '../../../domain/units.ts';
import { readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { cleanCopiesOf, datedClockIn } from '../../manage/copies.ts';

/** `at`: when the action is taken. `endsAt`: when the copy goes at the earliest. */
export type CopyRemoval = { vm: VmId; copy: VmCopy; at: SimMs; endsAt: SimMs };

export const everEncryptedIn = (world: World): VmId[] =>
  readAll(world.vms).flatMap((vm) => (lastEncryptedAt(vm) === null ? [] : vm.id));

const olderCopiesOf = (world: World, id: VmId): VmCopy[] => {
  const vm = world.vms[id] as World['vms'][string] | undefined;
  return vm ? cleanCopiesOf(world, vm).filter(({ at }) => at < (lastEncryptedAt(vm) ?? -Infinity)) : [];
};

/** Runs `act` on the world, and returns the copies of these virtual machines that have then gone, or will go sooner. */
export const removedBy = (world: World, vms: readonly VmId[], act: () => unknown): CopyRemoval[] => {
  const before = vms.map((vm) => olderCopiesOf(world, vm));
  act();
  return vms.flatMap((vm, i) => {
    const after = new Map(olderCopiesOf(world, vm).map((copy) => [copyId(copy), copy.expiresAt ?? Infinity]));
    // After a disaster, the backups of a recovered machine simply resume, and so the old ones expire as usual.
    const isRoutine = (copy: VmCopy) =>
      world.nextId.recovery !== undefined && copy.kind === 'backup' && after.has(copyId(copy));
    return before[i]
      .filter((copy) => !isRoutine(copy))
      .map((copy) => ({ vm, copy, at: world.now, endsAt: after.get(copyId(copy)) ?? world.now }))
      .filter(({ copy, endsAt }) => endsAt < (copy.expiresAt ?? Infinity));
  });
};

/** Returns a sentence for each virtual machine. */
export const removalTexts = (world: World, all: readonly CopyRemoval[]): { vm: VmId; text: string }[] =>
  Array.from(
    Map.groupBy(all, ({ vm }) => vm),
    ([vm, own]) => {
      const context = datedClockIn(world);
      const endsAt = Math.min(...own.map((it) => it.endsAt));
      const names = copiesName(
        own.map(({ copy }) => copy),
        context,
      );
      const when = endsAt > own[0].at ? `, from about ${context.clock(endsAt)}` : '';
      const what = own.length > 1 ? 'clean copies' : 'a clean copy';
      return { vm, text: `This removes ${what} of ${world.vms[vm].name}${when}: ${names}.` };
    },
  );
