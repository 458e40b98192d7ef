/** What is already being done about an outage. Advice must not work against it. */
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { keepsMemory, lacksCapacity } from '../headline/progress.ts';
import { downIn, isStuck } from '../outages/down.ts';
import { recoveryOf } from '../outages/recovery.ts';

/**
 * `isComingBack`: all machines that are down will return without intervention. `hasJob`: an administrator chose a
 * restore or a site failover, so repairing the cause is not the remedy. `holdsPlan`: a plan should be withheld, because
 * it could undo the site failover or would add nothing to it.
 */
export const underWayIn = (state: DatacenterState) => {
  const { sites, jobs, faults } = state.tables;
  const down = downIn(state);
  const failover = [...sites.values()].find(
    (site) => site.failover && jobs.get(site.failover.job)?.state === 'running',
  )?.failover;
  // A machine counts as starting only once it has a new host, since it may not get one. A move does not count, because
  // it fixes nothing inside a guest.
  const isStarting = (vm: Vm) =>
    !vm.backupWork &&
    !vm.migration &&
    !vm.move &&
    !keepsMemory(vm) &&
    (recoveryOf(vm, state, state.at)?.word ?? 'Down') !== 'Down';
  return {
    isComingBack:
      down.length > 0 &&
      (failover
        ? [...faults.values()].every(({ since }) => since <= failover.startedAt)
        : down.every(isStarting) && !lacksCapacity(state)),
    hasJob: Boolean(failover) || down.some((vm) => vm.backupWork),
    holdsPlan: failover ? failover.workLostMs === null || !isStuck(state.diagnosis) : false,
  };
};
