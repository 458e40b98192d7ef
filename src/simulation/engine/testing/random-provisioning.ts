/** Random actions that create virtual machines or change the library. */
import type { Destination, ProvisioningJob } from '../../domain/actions/provisioning.ts';
import type { LibraryKind } from '../../domain/records/library.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { World } from '../kernel/world.ts';
import type { Dice } from './dice.ts';
import { leavesOne } from './random-lifecycle.ts';
import { anyPath } from './random-storage.ts';

type ActionGenerator = (engine: Engine, dice: Dice) => Omit<JournalEntry, 'at'> | null;

const sometimes = <T>(dice: Dice, values: readonly T[], chance = 0.25): T | null =>
  values.length > 0 && dice.roll() < chance ? dice.pick(values) : null;

/** Uses few names, so that they sometimes collide. */
const anyName = (dice: Dice): string => `NEW${dice.below(20)}`;

const itemsOf = ({ library }: World, ...kinds: LibraryKind[]) =>
  Object.values(library).flatMap(({ id, kind }) => (kinds.includes(kind) ? id : []));

const idsOf = <Id>(table: Record<string, { id: Id }>): Id[] => Object.values(table).map(({ id }) => id);

const anywhere = (world: World, dice: Dice): Destination => ({
  host: sometimes(dice, idsOf(world.hosts)),
  lun: sometimes(dice, idsOf(world.luns)),
  ...(dice.roll() < 0.1 ? { newLunKind: 'cluster-file-system' } : anyPath(world, dice)),
  newLun: sometimes(dice, [anyName(dice)], 0.1),
  highlyAvailable: sometimes(dice, [true, false]),
  start: dice.roll() < 0.7,
});

const mostlyStopped = ({ vms }: World, dice: Dice) =>
  sometimes(
    dice,
    Object.values(vms).filter(({ phase }) => phase.kind === 'off'),
    0.9,
  )?.id ?? dice.pick(idsOf(vms));

export const PROVISIONING_GENERATORS: Record<ProvisioningJob, ActionGenerator> = {
  createVm: ({ world }, dice) => {
    const source = sometimes(dice, itemsOf(world, 'template', 'disk'), 0.85);
    const args = {
      name: anyName(dice),
      source,
      hardwareProfile: sometimes(dice, itemsOf(world, 'hardwareProfile'), 0.1),
      guestProfile: sometimes(dice, itemsOf(world, 'guestProfile'), 0.1),
      guest: null,
      app: null,
      ramMB: sometimes(dice, [512, 4_096]),
      vcpus: null,
      diskMB: source ? null : 10_240,
      diskType: source ? null : dice.pick(['fixed', 'dynamic'] as const),
      ...(!source &&
        dice.roll() < 0.6 && { passThrough: sometimes(dice, idsOf(world.luns), 1) ?? undefined }),
    };
    return { name: 'createVm', args: { ...args, ...anywhere(world, dice) } };
  },
  cloneVm: ({ world }, dice) => ({
    name: 'cloneVm',
    args: { vm: dice.pick(idsOf(world.vms)), name: anyName(dice), ...anywhere(world, dice) },
  }),
  deployVm: ({ world }, dice) => {
    const libraryItem =
      sometimes(dice, itemsOf(world, 'storedVm'), 1) ?? sometimes(dice, idsOf(world.library));
    const name = sometimes(dice, [anyName(dice)]);
    return libraryItem && { name: 'deployVm', args: { libraryItem, name, ...anywhere(world, dice) } };
  },
  // The other actions need a virtual machine to choose, so the first one stays.
  storeVm: ({ world }, dice) => {
    const vm = mostlyStopped(world, dice);
    return vm === idsOf(world.vms)[0] || !leavesOne(world, vm) ? null : { name: 'storeVm', args: { vm } };
  },
  createTemplate: ({ world }, dice) => ({
    name: 'createTemplate',
    args: { vm: mostlyStopped(world, dice), name: anyName(dice) },
  }),
  createHardwareProfile: (_, dice) => ({
    name: 'createHardwareProfile',
    args: { name: anyName(dice), ramMB: 512, vcpus: 1 + dice.below(2), highlyAvailable: dice.roll() < 0.5 },
  }),
  createGuestProfile: (_, dice) => ({
    name: 'createGuestProfile',
    args: { name: anyName(dice), guest: 'windows-2008-core', app: 'dns' },
  }),
  removeLibraryItem: ({ world }, dice) => {
    const libraryItem = sometimes(dice, idsOf(world.library), 1);
    return libraryItem && { name: 'removeLibraryItem', args: { libraryItem } };
  },
};
