/** Random actions that change or delete a virtual machine. */
import type { LifecycleJob } from '../../domain/lifecycle.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { isActive } from '../../domain/vm-status.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

type Order = (engine: Engine, dice: Dice) => Omit<JournalEntry, 'at'> | null;

/** Mostly one that is not running. */
const anyStopped = ({ world }: Engine, dice: Dice, fits: (vm: Vm) => boolean = () => true) => {
  const all = Object.values(world.vms);
  const stopped = all.filter((vm) => !isActive(vm.phase) && fits(vm));
  return dice.pick(stopped.length > 0 && dice.roll() < 0.8 ? stopped : all);
};

export const LIFECYCLE_ORDERS: Record<LifecycleJob, Order> = {
  makeHighlyAvailable: (engine, dice) => ({
    name: 'makeHighlyAvailable',
    args: { vm: anyStopped(engine, dice, ({ group }) => group === null).id },
  }),
  removeHighAvailability: (engine, dice) => ({
    name: 'removeHighAvailability',
    args: { vm: anyStopped(engine, dice, ({ group }) => group !== null).id },
  }),
  // The other actions need a virtual machine to choose.
  deleteVm: (engine, dice) =>
    Object.keys(engine.world.vms).length < 2
      ? null
      : { name: 'deleteVm', args: { vm: anyStopped(engine, dice).id, keepLuns: dice.roll() < 0.3 } },
};
