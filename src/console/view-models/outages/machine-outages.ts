/**
 * Reads the outages of virtual machines from their own records. Frames of a copy or a large datacenter have no incident,
 * and machines that nobody waits for belong to none, so their failures must also be told without one.
 */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { recentOutagesOf, unavailableSince } from '../../../simulation/domain/outages/freezes.ts';
import type { Outage } from '../../../simulation/domain/records/virtual-machines.ts';
import type { IncidentPeriod } from '../../../simulation/domain/services/business-impact.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { formatDuration, formatElapsed } from '../../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { recordsWhere } from '../../store/memo/records-where.ts';
import { blockedIn } from '../../store/selectors/blocked.ts';
import { downIn } from './down.ts';

/** `isLeft`: it lasts only because an administrator has stopped the machine. */
export type MachineOutage = Outage & { vm: VmId; isLeft: boolean };

/** Returns the last outages that overlap each other, from a list in the order of their start. */
const lastRunOf = (all: readonly MachineOutage[]): MachineOutage[] => {
  let [first, reach] = [0, -Infinity];
  for (const [i, { from, to, planned, isLeft, frozenUntil }] of all.entries()) {
    if (from >= reach) first = i;
    // A frozen machine that another fault takes down was not back in between, and an evacuation has pauses.
    const gap = planned ? MINUTE : Number(frozenUntil === to);
    reach = Math.max(reach, (isLeft ? from + 1 : (to ?? Infinity)) + gap);
  }
  return all.slice(first);
};

const interrupted = recordsWhere(
  'vms',
  ({ outage, pastOutages }) => outage !== null || pastOutages.length > 0,
);

const read = (state: DatacenterState) => {
  const all = interrupted(state)
    .flatMap((vm) => {
      const [{ outage }, pastOutages] = [vm, recentOutagesOf(vm)];
      const isStopped = blockedIn(state, vm.id)?.blocker.kind === 'stopped';
      return [...pastOutages, ...(outage ? [outage] : [])].map((it): MachineOutage => ({
        ...it,
        vm: vm.id,
        isLeft: isStopped && it === outage,
      }));
    })
    .sort((a, b) => a.from - b.from);
  return { all, latest: lastRunOf(all), failure: lastRunOf(all.filter(({ planned }) => !planned)) };
};

const cache = new WeakMap<object, { blocked: unknown; outages: ReturnType<typeof read> }>();

/** Returns `all` outages in the order of their start, the `latest` that overlap, and the same of the unplanned ones. */
export const machineOutagesIn = (state: DatacenterState): ReturnType<typeof read> => {
  const [vms, blocked] = [interrupted(state), state.diagnosis.machines];
  if (cache.get(vms)?.blocked !== blocked) cache.set(vms, { blocked, outages: read(state) });
  return cache.get(vms)!.outages;
};

/** Returns when the last failure began, or undefined if no machine has failed. */
export const failedAt = (state: DatacenterState): SimMs | undefined =>
  machineOutagesIn(state).failure.at(0)?.from;

/** `to` is when the last machine was back, and `ms` is the downtime of one. */
export type MachineDowntime = Pick<IncidentPeriod, 'to' | 'ms' | 'planned'> & { text: string };

/**
 * Returns the downtime of a machine in a period: of the one that has been down longest, or, once all are back, the
 * longest total. Failures come before planned downtime.
 */
const downtimeWithin = (
  state: DatacenterState,
  since: SimMs,
  until: SimMs | null = null,
): MachineDowntime | null => {
  const own = machineOutagesIn(state).all.filter(({ from, to, isLeft }) =>
    to === null ? from >= since || !isLeft : to > since && from <= (until ?? from),
  );
  const open = own.filter(({ to }) => to === null);
  const shown = open.length > 0 ? open : own;
  const isPlanned = shown.every((it) => it.planned);
  const counted = shown.filter((it) => it.planned === isPlanned);
  if (counted.length === 0) return null;
  const sums = new Map<VmId, SimMs>();
  for (const { vm, from, to } of counted) {
    const length = to === null ? state.at - unavailableSince(state.tables.vms.get(vm)!)! : to - from;
    sums.set(vm, (sums.get(vm) ?? 0) + length);
  }
  const ms = [...sums.values()].reduce((a, b) => Math.max(a, b));
  const to = open.length > 0 ? null : counted.reduce((last, it) => Math.max(last, it.to!), 0);
  // Planned downtime that should be over does not count as planned.
  const planned = isPlanned && downIn(state).length === 0;
  return { to, ms, planned, text: (to === null ? formatElapsed : formatDuration)(ms) };
};

/** Whether machines that nobody waits for have failed after the incident. */
export const hasFailedSince = (state: DatacenterState, incident: IncidentPeriod): boolean =>
  (failedAt(state) ?? -1) > (incident.to ?? Infinity);

/** Returns the downtime of a machine in the incident. Without one, or after it, that is the last failure's. */
export const downtimeIn = (
  state: DatacenterState,
  incident?: IncidentPeriod | null,
): MachineDowntime | null =>
  incident && !hasFailedSince(state, incident)
    ? downtimeWithin(state, incident.from, incident.to)
    : downtimeWithin(state, failedAt(state) ?? machineOutagesIn(state).latest.at(0)?.from ?? 0);
