/**
 * Versions 37 to 42 store frozen time beside the outages: `freezes` for virtual machines, and from version 40
 * `applicationFreezes` for guest clusters. Both list the open ones too. Earlier versions have no frozen time in their
 * past.
 */
import { withEnded } from '../../domain/outages/freezes.ts';
import type { OtherOutage, OutageLog, PastOutage } from '../../domain/records/outages.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import { historyOf } from '../kernel/history.ts';
import { continuedBy } from '../kernel/outages.ts';
import { newOutage } from '../records/virtual-machines.ts';
import type { StoredWorld } from './form.ts';

/** `sameCause`: the machine's next outage began at the end of the freeze, and has the same root cause. */
type Freeze42 = Outage & Pick<PastOutage, 'vm' | 'reasons'> & { sequel?: 'sameCause' | 'otherCause' };

type StoredWorld42 = StoredWorld & {
  outages: OutageLog & { freezes?: Freeze42[]; applicationFreezes?: OtherOutage[] };
};

type Recorded = { id: string; outage: Outage | null; pastOutages: Outage[] };

const isOver = <O extends Outage>(outage: O): outage is O & { to: number } => outage.to !== null;
const byEnd = (a: { to: number }, b: { to: number }): number => a.to - b.to;
const asOutage = <O extends Outage>(freeze: O): O => ({ ...freeze, frozenUntil: freeze.to });

/** `leading` has the freezes that are the first part of a later outage, and `separate` the others, by their owner. */
const folding = (leading: [string, Outage][], separate: [string, Outage][]) => {
  const starts = new Map(leading.map(([owner, { from, to }]) => [`${owner} ${to}`, from]));
  const byOwner = Map.groupBy(separate, ([owner]) => owner);
  const extended = <O extends Outage>(owner: string, outage: O): O => {
    const from = starts.get(`${owner} ${outage.from}`);
    return from === undefined ? outage : { ...outage, from, frozenUntil: outage.from };
  };
  const inRecord = <R extends Recorded>(record: R): R => {
    const { id, outage, pastOutages } = record;
    const own = byOwner.get(id)?.map(([, freeze]) => newOutage(asOutage(freeze))) ?? [];
    return {
      ...record,
      outage: outage ? extended(id, outage) : (own.find((it) => !isOver(it)) ?? null),
      pastOutages: [...own, ...pastOutages.toReversed().map((it) => extended(id, it))]
        .filter(isOver)
        .sort(byEnd)
        .reduce<Outage[]>(withEnded, []),
    };
  };
  return { extended, inRecord };
};

const withMachineFreezes = (state: StoredWorld, freezes: readonly Freeze42[]): StoredWorld => {
  const { records, outages } = state;
  const separate = freezes.flatMap(({ sequel, ...freeze }) => (sequel === 'sameCause' ? [] : freeze));
  const { extended, inRecord } = folding(
    freezes.filter(({ sequel }) => sequel === 'sameCause').map((it) => [it.vm, it]),
    separate.map((it) => [it.vm, it]),
  );
  const past = [...outages.past.map((it) => extended(it.vm, it)), ...separate.map(asOutage).filter(isOver)];
  const frozenVms = separate.flatMap(({ vm, to }) => (to === null ? vm : []));
  return {
    ...state,
    records: { ...records, vms: records.vms.map(inRecord) },
    outages: { ...outages, past: past.sort(byEnd), ...(frozenVms.length > 0 && { frozenVms }) },
  };
};

/** These freezes do not say what followed them, so their root causes are looked up in the events. */
const withApplicationFreezes = (state: StoredWorld, freezes: readonly OtherOutage[]): StoredWorld => {
  const { records, outages } = state;
  const { others = [] } = outages;
  const history = historyOf(state.facts, state.nextFact);
  const open = records.guestClusters.flatMap(({ id, outage }) => (outage ? { ...outage, of: id } : []));
  const stops = new Map([...others, ...open].map((it) => [`${it.of} ${it.from}`, it]));
  const { leading = [], separate = [] } = Object.groupBy(freezes, (freeze) => {
    const stop = stops.get(`${freeze.of} ${freeze.to}`);
    return stop && continuedBy(history, freeze, stop) ? 'leading' : 'separate';
  });
  const { extended, inRecord } = folding(
    leading.map((it) => [it.of, it]),
    separate.map((it) => [it.of, it]),
  );
  // Outages of servers are listed when they begin, and all others when they end.
  const listedAt = ({ role, from, to }: OtherOutage) => (role ? from : to!);
  const all = [...others.map((it) => extended(it.of, it)), ...separate.map(asOutage).filter(isOver)];
  return {
    ...state,
    records: { ...records, guestClusters: records.guestClusters.map(inRecord) },
    outages: { ...outages, others: all.sort((a, b) => listedAt(a) - listedAt(b)) },
  };
};

/** Moves the frozen time into the outages of machines and applications, and into the datacenter's lists. */
export const withFrozenTimeInOutages = (stored: StoredWorld42): StoredWorld => {
  const { freezes, applicationFreezes, ...outages } = stored.outages;
  const plain = { ...stored, outages };
  const state = freezes ? withMachineFreezes(plain, freezes) : plain;
  return applicationFreezes ? withApplicationFreezes(state, applicationFreezes) : state;
};
