/** Loads the states and outages of services, which also change without an event. */
import type { VmId } from '../domain/ids.ts';
import { MINUTE, SECOND, type SimMs } from '../domain/units.ts';
import { useLive, type Moment } from './live.ts';

/** Contention is sampled soon after an event, and otherwise at this interval. */
const [SETTLES_MS, QUIET_MS] = [10 * SECOND, 5 * MINUTE];

const mayBeSlow = ({ at, facts }: Moment, askedAt: SimMs): boolean =>
  askedAt < (facts.at(-1)?.at ?? -Infinity) + SETTLES_MS ||
  Math.floor(at / QUIET_MS) !== Math.floor(askedAt / QUIET_MS);

export const useServices = (moment: Moment) =>
  useLive('services', moment, {
    hasAged: ({ items }, askedAt) => items.some(({ trouble }) => trouble) || mayBeSlow(moment, askedAt),
  });

/** Undefined until they are known. */
export const useServiceTroubles = (moment: Moment, enabled = true) =>
  useLive('serviceTroubles', moment, {
    enabled,
    hasAged: ({ troubled }, askedAt) => troubled.length > 0 || mayBeSlow(moment, askedAt),
  }).data;

export const useServiceOutages = (
  moment: Moment,
  query: { from?: SimMs; to?: SimMs; vm?: VmId; service?: string },
) =>
  useLive('serviceOutages', moment, {
    query,
    hasAged: ({ items }, askedAt) => items.some(({ to }) => to === null) || mayBeSlow(moment, askedAt),
  }).data;
