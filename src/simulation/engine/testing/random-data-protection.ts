/** Random actions of replication, backup and restore. */
import type { DATA_PROTECTION_ACTIONS } from '../../domain/actions/storage.ts';
import { REPLICATION_KINDS } from '../../domain/array-replication/replication.ts';
import { isActive } from '../../domain/machines/vm-status.ts';
import type { Args } from '../../protocol/commands.ts';
import { hasLostFiles } from '../manage/backup/lost.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

type Choices = {
  [N in keyof typeof DATA_PROTECTION_ACTIONS | 'backUpVm' | 'restoreVm']: (
    engine: Engine,
    dice: Dice,
  ) => { name: N; args: Args<N> } | null;
};

/** Picks a record, a suitable one if possible. */
const pick = <T>(dice: Dice, table: Record<string, T>, suits: (one: T) => boolean = () => true): T | null => {
  const all = Object.values(table);
  const some = all.filter(suits);
  return all.length === 0 ? null : dice.pick(some.length > 0 ? some : all);
};

export const DATA_PROTECTION_GENERATORS: Choices = {
  configureReplication: ({ world }, dice) => {
    const array = pick(dice, world.arrays, ({ replication }) => replication !== null);
    const settings = {
      kind: dice.pick(REPLICATION_KINDS),
      intervalMinutes: dice.pick([5, 15, 60]),
      linkMbits: dice.pick([1, 20, 1_000]),
    };
    return array && { name: 'configureReplication', args: { array: array.id, ...settings } };
  },
  resyncReplication: ({ world }, dice) => {
    const array = pick(dice, world.arrays, ({ replication }) => replication !== null);
    return array && { name: 'resyncReplication', args: { array: array.id } };
  },
  backUpVm: ({ world }, dice) => {
    const vm = pick(dice, world.vms);
    return vm && { name: 'backUpVm', args: { vm: vm.id } };
  },
  restoreVm: ({ world }, dice) => {
    const vm = pick(
      dice,
      world.vms,
      (it) => it.lastBackup !== null && (hasLostFiles(world, it) || !isActive(it.phase)),
    );
    const lun = dice.roll() < 0.2 ? pick(dice, world.luns, ({ vms }) => vms.length === 0) : null;
    return vm && { name: 'restoreVm', args: { vm: vm.id, lun: lun?.id ?? null, newLunMB: null } };
  },
};
