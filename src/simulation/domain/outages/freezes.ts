/**
 * Frozen time in outages. A virtual machine whose I/O is paused still runs, but its users wait, so its record has an
 * outage. If the same fault then stops the machine, that outage continues. Figures of downtime read outages whole. Code
 * that asks whether or since when something has stopped reads only the *stop*: the part after the frozen time.
 */
import { MAX_PAST_OUTAGES, type Outage } from '../records/virtual-machines.ts';
import type { SimMs } from '../units.ts';

/** A virtual machine, or the application of a guest cluster. */
type Recorded = { readonly outage: Outage | null; readonly pastOutages: readonly Outage[] };

/** Whether an outage consists of frozen time alone. */
export const isFreeze = ({ to, frozenUntil }: Pick<Outage, 'to' | 'frozenUntil'>): boolean =>
  frozenUntil === to;

export const isFrozen = ({ outage }: Pick<Recorded, 'outage'>): boolean =>
  outage !== null && isFreeze(outage);

/** Returns the part of an outage after its frozen time, which the events explain. A mere freeze is returned unchanged. */
export const afterFreeze = <O extends Outage>(outage: O): O =>
  typeof outage.frozenUntil === 'number' && !isFreeze(outage)
    ? { ...outage, from: outage.frozenUntil }
    : outage;

/** Returns the stop in progress, or null if the machine or application is available or merely frozen. */
export const stopOf = ({ outage }: Pick<Recorded, 'outage'>): Outage | null =>
  outage === null || isFreeze(outage) ? null : afterFreeze(outage);

export const stopsAmong = <O extends Outage>(outages: readonly O[]): O[] =>
  outages.flatMap((outage) => (isFreeze(outage) ? [] : afterFreeze(outage)));

/** Returns the last stops, newest first. */
export const pastStopsOf = ({ pastOutages }: Pick<Recorded, 'pastOutages'>): Outage[] =>
  stopsAmong(pastOutages);

/** Returns the last outages, newest first. Between the older stops that a record keeps, freezes may be missing. */
export const recentOutagesOf = ({ pastOutages }: Pick<Recorded, 'pastOutages'>): Outage[] =>
  pastOutages.slice(0, MAX_PAST_OUTAGES);

/**
 * Adds an outage to those of a record, which keeps the last outages and the last stops. Freezes displace no stop, because
 * the checksum in saved files and links covers the stops.
 */
export const withEnded = (pastOutages: readonly Outage[], ended: Outage): Outage[] => {
  const kept = [ended];
  let stops = Number(!isFreeze(ended));
  for (const one of pastOutages) {
    if (!isFreeze(one)) stops += 1;
    if (kept.length < MAX_PAST_OUTAGES || (!isFreeze(one) && stops <= MAX_PAST_OUTAGES)) kept.push(one);
  }
  return kept;
};

/**
 * Joins the outages of one machine or application that adjoin, and returns them oldest first. Records are split by
 * cause, such as a freeze that another fault ends, but the length of a downtime is not.
 */
export const unbroken = <O extends Outage>(outages: readonly O[]): O[] => {
  const joined: O[] = [];
  for (const next of outages.toSorted((a, b) => a.from - b.from || (a.to ?? Infinity) - (b.to ?? Infinity))) {
    const last = joined.at(-1)?.to === next.from ? joined.pop() : undefined;
    joined.push(last ? { ...next, from: last.from, planned: last.planned && next.planned } : next);
  }
  return joined;
};

export const unbrokenOutagesOf = ({ outage, pastOutages }: Recorded): Outage[] =>
  unbroken(outage ? [...pastOutages, outage] : pastOutages);

/** Returns since when users have waited without a break. */
export const unavailableSince = (record: Recorded): SimMs | undefined =>
  record.outage ? unbrokenOutagesOf(record).at(-1)!.from : undefined;
