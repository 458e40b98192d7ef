/** Derives the uptime and lost pings of guests from events and outages, for a datacenter that was stored without them. */
import { notePingChange } from '../../domain/connect/pings.ts';
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import { guestReplies } from '../../domain/hosts/ping.ts';
import type { Vm } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import type { StoredWorld } from './form.ts';

const BOOTS: readonly SimEventName[] = ['vmStarted', 'vmReset', 'guestStopError'];
const STOPS: readonly SimEventName[] = [
  'vmSaving',
  'vmPaused',
  'vmPausedCritical',
  'vmPausedWithoutStorage',
  'livePaused',
  'vmotionPaused',
];
const RESUMES: readonly SimEventName[] = [
  'vmRestored',
  'vmResumed',

  'liveRestored',
  'liveMigrationCompleted',
  'vmotionCompleted',
  'vmotionFailed',
];

const uptimeOf = ({ phase }: Vm, facts: readonly SimEvent[]): Pick<Vm, 'bootedAt' | 'ranMs'> => {
  const boot = facts.findLastIndex(({ kind }) => BOOTS.includes(kind));
  const bootedAt = boot < 0 ? null : facts[boot].at;
  let [ranMs, since] = [0, bootedAt ?? 0];
  for (const { kind, at } of facts.slice(boot + 1)) {
    if (STOPS.includes(kind)) [ranMs, since] = [ranMs + Math.max(0, at - since), Infinity];
    if (RESUMES.includes(kind)) since = Math.min(since, at);
  }
  return { bootedAt, ranMs: ranMs + Math.max(0, phase.since - since) };
};

/** A guest replies to pings from the end of its boot, which is before the end of its outage. */
const pingChangesOf = (vm: Vm, facts: readonly SimEvent[]): SimMs[] => {
  const changes: SimMs[] = [];
  for (const { from, to, because } of [...vm.pastOutages.toReversed(), ...(vm.outage ? [vm.outage] : [])]) {
    if (to === null && !guestReplies(vm)) break;
    if (facts.some(({ id, kind }) => id === because && kind === 'applicationCrashed')) continue;
    const booted = facts.findLast(
      ({ kind, at }) => kind === 'guestBooted' && at > from && at <= (to ?? Infinity),
    );
    for (const at of [from, booted?.at ?? to ?? from]) notePingChange(changes, at);
  }
  if (!guestReplies(vm)) notePingChange(changes, vm.outage?.from ?? vm.phase.since);
  return changes;
};

export const withGuestPast = (state: StoredWorld): StoredWorld => {
  const eventsOf = Map.groupBy(state.facts, ({ ids }) => ids.vm);
  const vms = state.records.vms.map((vm) => {
    const facts = eventsOf.get(vm.id) ?? [];
    const crash = facts.findLast(({ kind }) => kind === 'guestStopError' || kind === 'guestStopped');
    return {
      ...vm,
      ...uptimeOf(vm, facts),
      stopErrorAt: crash?.at ?? null,
      pingChanges: pingChangesOf(vm, facts),
    };
  });
  return { ...state, records: { ...state.records, vms } };
};
