/** Virtual machines that users cannot reach, and those that an administrator has stopped. */
import type { AnyId, VmId } from '../domain/ids.ts';
import { listed } from '../domain/listed.ts';
import { groupState } from '../domain/records/groups.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { lunAccess } from '../store/lun-rows.ts';
import { recordsWhere } from '../store/records-where.ts';
import { allVmsIn } from '../store/vm-rows.ts';
import { formatQuantity } from '../format/format.ts';
import type { Around, Remedy, Trouble } from './trouble.ts';

/** One by one they would push everything else out of sight. */
const MOST = 4;

/** Left Failed by its cluster, although its disks are back: the next automatic try may be an hour away. */
export const canStartNow = ({ group, luns }: Vm, tables: Tables): boolean => {
  const resources = group === null ? [] : (tables.groups.get(group)?.resources ?? []);
  const states = resources.map((id) => tables.resources.get(id)?.state ?? 'Offline');
  const disks = luns.flatMap((id) => tables.luns.get(id) ?? []);
  return groupState(states) === 'Failed' && disks.every((lun) => lunAccess(lun, tables).access === '');
};

const remedyFor = (vm: Vm, tables: Tables): Remedy | null => {
  if (vm.phase.kind === 'running' && vm.phase.guest.kind === 'hung')
    return { name: 'resetVm', args: { vm: vm.id } };
  return canStartNow(vm, tables) ? { name: 'startVm', args: { vm: vm.id } } : null;
};

const textOf = (vm: Vm, tables: Tables): string => {
  if (vm.phase.kind === 'running' && !vm.connected) return 'is running, but users cannot reach it';
  const failed = vm.resource !== null && tables.resources.get(vm.resource)?.state === 'Failed';
  return failed ? 'has failed and is unavailable' : 'is unavailable';
};

const failedVms = recordsWhere('vms', ({ outage }) => outage?.planned === false);

const ofFailures = (state: DatacenterState, { tables }: Around, explained: ReadonlySet<AnyId>): Trouble[] => {
  const down = failedVms(state).filter(({ id }) => !explained.has(id));
  const sinceOf = ({ outage }: Vm): number => outage?.from ?? 0;
  const alone = down.length > MOST ? [] : down;
  const stuck = alone.length > 0 ? [] : down.filter((vm) => remedyFor(vm, tables) !== null).slice(0, MOST);
  const rest = down.length - alone.length - stuck.length;
  const rows = [...alone, ...stuck].map((vm): Trouble => ({
    id: vm.id,
    on: vm.id,
    name: vm.name,
    severity: 'serious',
    since: sinceOf(vm),
    text: textOf(vm, tables),
    remedy: remedyFor(vm, tables),
  }));
  if (rest === 0) return rows;
  const others = down.filter((vm) => !stuck.includes(vm));
  return [
    ...rows,
    {
      id: 'unavailable',
      on: others[0].id,
      name: formatQuantity(rest, stuck.length > 0 ? 'other virtual machine' : 'virtual machine'),
      severity: 'serious',
      since: Math.min(...others.map(sinceOf)),
      text: rest === 1 ? 'is unavailable' : 'are unavailable',
      remedy: null,
    },
  ];
};

const STOPPED: Partial<Record<Vm['phase']['kind'], string>> = {
  off: 'off',
  saved: 'saved',
  paused: 'paused',
};

const stoppedVms = recordsWhere(
  'vms',
  ({ phase, job, migration, outage }) =>
    phase.kind in STOPPED && job === null && migration === null && outage?.planned !== false,
);

/** What an administrator has stopped stays so until an administrator starts it. */
const ofStopped = (state: DatacenterState): Trouble[] => {
  const { vms, serving, failed } = allVmsIn(state);
  if (vms === serving + failed) return [];
  const by = Map.groupBy(stoppedVms(state), ({ phase }) => STOPPED[phase.kind]!);
  return [...by].map(([how, all]): Trouble => {
    const [{ id }] = all;
    return {
      id: `stopped ${how}`,
      on: id,
      name: listed(all.map(({ name }) => name)),
      severity: 'note',
      since: Math.min(...all.map(({ phase }) => phase.since)),
      text: `${all.length === 1 ? 'is' : 'are'} ${how}`,
      remedy: all.length === 1 ? startFor(id, how) : null,
    };
  });
};

const startFor = (vm: VmId, how: string): Remedy =>
  how === 'paused' ? { name: 'resumeVm', args: { vm } } : { name: 'startVm', args: { vm } };

export const machineTroubles = (
  state: DatacenterState,
  around: Around,
  explained: ReadonlySet<AnyId>,
): Trouble[] => [...ofFailures(state, around, explained), ...ofStopped(state)];
