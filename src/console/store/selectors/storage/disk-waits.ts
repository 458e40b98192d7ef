/**
 * Detects I/O pauses that the diagnosis omits: while a volume changes its coordinator, and all
 * pauses in a drill.
 */
import { isServing } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { isFrozenIn } from '../blocked.ts';
import type { DatacenterState, Tables } from '../../datacenter-store.ts';
import { recordsWhere } from '../../memo/records-where.ts';

export const waitsForDisk = ({ luns, lastHost }: Vm, tables: Tables): boolean =>
  luns.some((id) => {
    const lun = tables.luns.get(id);
    const access = lun?.access.find(({ host }) => host === lastHost);
    return access ? access.how === 'waiting' : lun?.mountedOn === lastHost && lun.frozen !== null;
  });

const waitingLuns = recordsWhere(
  'luns',
  ({ access, frozen }) => frozen !== null || access.some(({ how }) => how === 'waiting'),
);

/** How many virtual machines count as available although their I/O waits. */
export const briefPausesIn = (state: DatacenterState): number =>
  [...new Set(waitingLuns(state).flatMap(({ vms }) => vms))].filter((id) => {
    const vm = state.tables.vms.get(id);
    return vm && isServing(vm) && !isFrozenIn(state, id) && waitsForDisk(vm, state.tables);
  }).length;
