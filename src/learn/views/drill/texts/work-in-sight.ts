/** Finds work that the console shows in progress. It reads only this window's state, so it reveals nothing hidden. */
import { timeLeftMs, type CountdownTable } from '../../../../simulation/domain/machines/countdown.ts';
import { isStarting } from '../../../../simulation/domain/machines/vm-status.ts';
import type { Host } from '../../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { MINUTE, SECOND, type SimMs } from '../../../../simulation/domain/units.ts';
import type { DatacenterState } from '../../../../console/store/datacenter-store.ts';

/** `to` is the expected end of the work or, if that is unknown, the time to look again. */
export type WorkInSight = { to: SimMs; awaited: 'startup' | 'job' };

/** Work without a known end is skipped in steps, which are short at first, so that little time is lost after it. */
const nextLook = (since: SimMs, now: SimMs): SimMs => {
  const step = now - since < MINUTE ? 10 * SECOND : MINUTE;
  return now + step - ((now - since) % step);
};

const endOfHostStart = ({ power, node: id }: Host, { tables, at }: DatacenterState): SimMs | null => {
  if (power.kind === 'booting') return power.until;
  const node = power.kind === 'on' && id !== null ? tables.nodes.get(id) : undefined;
  if (node?.phase.kind === 'forming') return node.phase.until;
  if (node?.phase.kind !== 'joining') return null;
  const { contactAt, until, since } = node.phase;
  if (contactAt !== null && until !== null) return until;
  // Without a running cluster, the node waits for quorum, which time alone may not bring.
  return tables.clusters.get(node.cluster)?.component ? nextLook(since, at) : null;
};

/** Returns the work that ends first: the start of a host or a virtual machine, or a job. */
export const workInSight = (state: DatacenterState): WorkInSight | null => {
  const { tables, countdowns, at, past } = state;
  if (past) return null;
  const endOf = (table: CountdownTable, vm: Vm['id'] | null, since: SimMs) => {
    const left = vm && timeLeftMs(table[vm], at);
    return left ? Math.ceil(at + left) : nextLook(since, at);
  };
  const starts = [
    ...[...tables.hosts.values()].flatMap((host) => endOfHostStart(host, state) ?? []),
    ...[...tables.vms.values()]
      .filter(isStarting)
      .map((vm) => endOf(countdowns.start, vm.id, vm.phase.since)),
  ];
  const jobs = [...tables.jobs.values()]
    .filter((job) => job.state === 'running')
    .map(({ vm, startedAt }) => endOf(countdowns.migration, vm, startedAt));
  const to = Math.min(...[...starts, ...jobs].filter((end) => end > at));
  return to < Infinity ? { to, awaited: starts.includes(to) ? 'startup' : 'job' } : null;
};
