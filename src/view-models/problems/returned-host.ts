/** Finds a host that is in service again, while the virtual machines that had to leave it still run elsewhere. */
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { hostsBackIn, movedAway } from '../../store/selectors/vms/moved-away.ts';
import type { ReturnedHost } from './to-do.ts';

/** Returns null while a job runs, which may be moving these machines, and in an exercise, which has its own task. */
export const returnedHost = stableValue((state: DatacenterState): ReturnedHost | null => {
  const { hosts, nodes, vms: machines, jobs } = state.tables;
  if (state.exercise || [...jobs.values()].some(({ endedAt }) => endedAt === null)) return null;
  for (const host of hostsBackIn(state)) {
    const { name, node, cluster, maintenance, vms: own } = host;
    const member = node && nodes.get(node);
    if (!member || member.phase.kind !== 'active' || member.paused || maintenance) continue;
    // A machine that failed over to its replica in another cluster cannot be migrated back.
    const vms = movedAway(host.id, state).filter(
      (vm) => hosts.get(machines.get(vm)!.lastHost)?.cluster === cluster,
    );
    if (vms.length > 0) return { host: host.id, name, vms, isEmpty: own.length === 0 };
  }
  return null;
});
