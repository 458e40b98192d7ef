/** LUNs of virtual machines that are short of space. */
import type { AnyId } from '../../../simulation/domain/ids.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { lunRowsIn } from '../../store/selectors/storage/lun-rows.ts';
import { spaceEffect } from './storage-effects.ts';
import type { DatacenterProblem } from './problem.ts';

/**
 * Returns the rows for virtual machines whose Dynamic Memory is waiting for disk space. The row of a fault that filled
 * the LUN does not mention this.
 */
export const memoryProblems = (state: DatacenterState): DatacenterProblem[] =>
  lunRowsIn(state).flatMap(({ id, name, access }): DatacenterProblem[] => {
    // Such a LUN is low on space, so the thousands of healthy ones can be skipped.
    const waiting = access === '' ? [] : (state.tables.luns.get(id)?.memoryWaits ?? []);
    if (waiting.length === 0) return [];
    const names = listed(waiting.map((vm) => state.tables.vms.get(vm)?.name ?? vm));
    const text = `cannot get more memory until space is freed on ${name}`;
    return [
      {
        id: `memory ${id}`,
        on: waiting[0],
        name: names,
        since: null,
        remedy: null,
        severity: 'warning',
        text,
      },
    ];
  });

export const spaceProblems = (state: DatacenterState, explained: ReadonlySet<AnyId>): DatacenterProblem[] =>
  lunRowsIn(state).flatMap(({ id, name, space, vms }): DatacenterProblem[] => {
    if (space === 'enough' || vms.length === 0 || explained.has(id)) return [];
    const effect = spaceEffect(state.tables.luns.get(id)!, state);
    return [{ ...effect, id, on: id, name, since: null, remedy: null }];
  });
