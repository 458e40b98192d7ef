/** Random actions that change or delete a virtual machine. */
import type { LifecycleJob } from '../../domain/actions/lifecycle.ts';
import { adaptersOf } from '../../domain/machines/mac-addresses.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import { adapterObstacle, type AdapterSettings } from '../../domain/machines/vm-devices.ts';
import type { VmProperties } from '../../domain/machines/vm-settings.ts';
import { isActive } from '../../domain/machines/vm-status.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

type ActionGenerator = (engine: Engine, dice: Dice) => Omit<JournalEntry, 'at'> | null;

/** Picks a virtual machine, usually a stopped one. */
const anyStopped = ({ world }: Engine, dice: Dice, fits: (vm: Vm) => boolean = () => true) => {
  const all = Object.values(world.vms);
  const stopped = all.filter((vm) => !isActive(vm.phase) && fits(vm));
  return dice.pick(stopped.length > 0 && dice.roll() < 0.8 ? stopped : all);
};

const anyAdapter = (dice: Dice): AdapterSettings => ({
  macType: dice.pick(['static', 'dynamic', 'dynamic'] as const),
  mac: dice.pick([null, null, null, '02-00-00-00-00-01']),
  dhcpReservation: dice.roll() < 0.6,
  connected: dice.roll() < 0.85,
});

/** Most properties can be changed only while the virtual machine is off, so a few are drawn at a time. */
const anyProperties = ({ world }: Engine, vm: Vm, dice: Dice): Partial<VmProperties> => {
  const images = Object.values(world.library).flatMap(({ kind, name }) => (kind === 'iso' ? name : []));
  const all: Partial<VmProperties> = {
    name:
      dice.roll() < 0.8 ? `${vm.name.replace(/-NEW$/, '')}-NEW` : dice.pick(Object.values(world.vms)).name,
    vcpus: 1 + dice.below(2),
    cpuCompatibility: dice.roll() < 0.5,
    ramMB: dice.pick([512, 1_024]),
    adapters:
      isActive(vm.phase) && dice.roll() < 0.8
        ? adaptersOf(vm).map(({ macType, mac, dhcpReservation }) => ({
            macType,
            mac,
            dhcpReservation,
            connected: dice.roll() < 0.3,
          }))
        : Array.from({ length: dice.pick([1, 1, 2]) }, () => anyAdapter(dice)),
    dvd:
      dice.roll() < 0.2 ? null : { iso: dice.pick(images), source: dice.pick(['library', 'host'] as const) },
    integrationServices: dice.roll() < 0.7,
    integration: { heartbeat: dice.roll() < 0.5, shutdown: dice.roll() < 0.5 },
    startAction: dice.pick(['never', 'ifRunning', 'always'] as const),
    startDelaySeconds: dice.pick([0, 30]),
    offlineAction: dice.pick(['save', 'shutDown', 'turnOff'] as const),
  };
  const fields = [dice.pick(['adapters', 'dvd']), dice.pick(Object.keys(all))].filter(
    (_, i) => i === 1 || dice.roll() < 0.5,
  );
  return Object.fromEntries(Object.entries(all).filter(([field]) => fields.includes(field)));
};

/** Picks a virtual machine, one that fits if possible. */
const anyWith = ({ world }: Engine, dice: Dice, fits: (vm: Vm) => boolean) => {
  const all = Object.values(world.vms);
  return dice.pick(all.some(fits) ? all.filter(fits) : all).id;
};

/**
 * Whether another virtual machine remains for other actions to pick. Machines being stored or created do not count,
 * since they may disappear.
 */
export const leavesOne = ({ vms }: Engine['world'], gone: Vm['id']): boolean =>
  Object.values(vms).some(
    ({ id, fileWork }) => id !== gone && !['store', 'deploy', 'setup'].includes(fileWork?.kind ?? ''),
  );

export const LIFECYCLE_GENERATORS: Record<LifecycleJob, ActionGenerator> = {
  configureVm: (engine, dice) => {
    const vm = dice.roll() < 0.5 ? anyStopped(engine, dice) : dice.pick(Object.values(engine.world.vms));
    return { name: 'configureVm', args: { vm: vm.id, ...anyProperties(engine, vm, dice) } };
  },
  ejectDvd: (engine, dice) => ({
    name: 'ejectDvd',
    args: { vm: anyWith(engine, dice, ({ dvd }) => dvd !== null) },
  }),
  reconnectVm: (engine, dice) => ({
    name: 'reconnectVm',
    args: { vm: anyWith(engine, dice, (vm) => adapterObstacle(vm) !== null) },
  }),
  updateVmVersion: (engine, dice) => ({
    name: 'updateVmVersion',
    args: { vm: anyStopped(engine, dice, (vm) => vm.configurationVersion !== undefined).id },
  }),
  makeHighlyAvailable: (engine, dice) => ({
    name: 'makeHighlyAvailable',
    args: { vm: anyStopped(engine, dice, ({ group }) => group === null).id },
  }),
  removeHighAvailability: (engine, dice) => ({
    name: 'removeHighAvailability',
    args: { vm: anyStopped(engine, dice, ({ group }) => group !== null).id },
  }),
  deleteVm: (engine, dice) => {
    if (Object.keys(engine.world.vms).length < 2) return null;
    const args = { vm: anyStopped(engine, dice).id, keepLuns: dice.roll() < 0.3 };
    return leavesOne(engine.world, args.vm) ? { name: 'deleteVm', args } : null;
  },
};
