/** Random actions on LUNs, and random moves of virtual machines with their files. */
import type { LUN_ACTIONS, LunPresentation } from '../../domain/actions/storage.ts';
import type { PathChoice } from '../../domain/storage/drive-letters.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { TRANSFERS } from '../../domain/machines/vm-move.ts';
import { VOLUME_KINDS } from '../../domain/storage/volume-limits.ts';
import type { Args, CommandName } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { World } from '../kernel/world.ts';
import type { Dice } from './dice.ts';

type Choice<N extends CommandName> = (engine: Engine, dice: Dice) => { name: N; args: Args<N> } | null;

const sometimes = <T>(dice: Dice, chance: number, all: readonly T[]): T | null =>
  all.length > 0 && dice.roll() < chance ? dice.pick(all) : null;

const idsOf = <T extends { id: string }>(table: Record<string, T>): T['id'][] =>
  Object.values(table).map(({ id }) => id);

const anyPresentation = (world: World, dice: Dice): LunPresentation => {
  const cluster = sometimes(dice, 0.6, idsOf(world.clusters));
  const host = sometimes(dice, cluster === null ? 0.7 : 0.05, idsOf(world.hosts));
  return { cluster, host, kind: sometimes(dice, cluster === null ? 0.05 : 0.6, VOLUME_KINDS) ?? 'plain' };
};

export const anyPath = (world: World, dice: Dice): PathChoice => {
  const mountedUnder = sometimes(dice, 0.3, idsOf(world.luns));
  return mountedUnder ? { mountedUnder } : dice.roll() < 0.2 ? { driveLetter: true } : {};
};

/** Picks a LUN, usually an unused one. */
const anyLun = (world: World, dice: Dice) => {
  const all = Object.values(world.luns);
  const unused = all.filter(({ vms, witness }) => vms.length === 0 && !witness);
  return sometimes(dice, 0.8, unused) ?? sometimes(dice, 1, all);
};

/** Sometimes makes one virtual machine boot from a pass-through disk. Its configuration stays on its LUN. */
export const bootFromPassThrough = ({ vms, arrays }: Scenario, dice: Dice): void => {
  const vm = sometimes(
    dice,
    0.2,
    vms.filter(({ luns, disks = [] }) => luns.length === 1 && disks.length === 0),
  );
  if (vm === null) return;
  const name = `${vm.name}-raw`;
  arrays[0]!.luns.push({ name, sizeMB: 20_480, letter: null });
  Object.assign(vm, { luns: [...vm.luns, name], disks: [{ type: 'pass-through' }] });
};

const SIZES_MB = [64, 2_048, 61_440, 204_800, 4_000_000];

export const STORAGE_GENERATORS: {
  [N in keyof typeof LUN_ACTIONS]: Choice<N>;
} = {
  createLun: ({ world }, dice) => ({
    name: 'createLun',
    args: {
      name: sometimes(dice, 0.5, ['Data', 'Spare', 'Volume']),
      sizeMB: dice.pick(SIZES_MB),
      array: sometimes(dice, 0.3, idsOf(world.arrays)),
      ...anyPresentation(world, dice),
      ...anyPath(world, dice),
    },
  }),
  extendLun: ({ world }, dice) => {
    const lun = sometimes(dice, 1, Object.values(world.luns));
    return (
      lun && { name: 'extendLun', args: { lun: lun.id, sizeMB: lun.sizeMB + dice.pick([0, ...SIZES_MB]) } }
    );
  },
  presentLun: ({ world }, dice) => {
    const lun = anyLun(world, dice);
    return lun && { name: 'presentLun', args: { lun: lun.id, ...anyPresentation(world, dice) } };
  },
  deleteLun: ({ world }, dice) => {
    const lun = anyLun(world, dice);
    return lun && { name: 'deleteLun', args: { lun: lun.id } };
  },
  startVolumeMaintenance: ({ world }, dice) => {
    const lun = sometimes(
      dice,
      1,
      Object.values(world.luns).filter(({ kind }) => kind === 'csv'),
    );
    return lun && { name: 'startVolumeMaintenance', args: { lun: lun.id } };
  },
  stopVolumeMaintenance: ({ world }, dice) => {
    const lun = sometimes(
      dice,
      1,
      Object.values(world.luns).filter(({ kind }) => kind === 'csv'),
    );
    return lun && { name: 'stopVolumeMaintenance', args: { lun: lun.id } };
  },
  moveVm: ({ world }, dice) => {
    const vm = sometimes(dice, 1, Object.values(world.vms));
    if (vm === null) return null;
    const own = vm.group && world.groups[vm.group].cluster;
    const outside = Object.values(world.hosts).filter(({ cluster }) => own === null || cluster !== own);
    const args = {
      vm: vm.id,
      to: sometimes(dice, 0.6, outside)?.id ?? sometimes(dice, 0.1, idsOf(world.hosts)),
      transfer: sometimes(dice, 0.3, TRANSFERS),
      lun: dice.roll() < 0.25 ? (anyLun(world, dice)?.id ?? null) : null,
      newLunMB: sometimes(dice, 0.1, SIZES_MB),
    };
    return { name: 'moveVm', args };
  },
};
