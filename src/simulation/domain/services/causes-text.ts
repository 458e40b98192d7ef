/**
 * The text for all causes of one outage of a service. Machines are only named, since their own outages show when and
 * why.
 */
import type { NameOf } from '../outages/event-text.ts';
import { SECOND, type SimMs } from '../units.ts';
import type { FirstCause, MemberDown, ServiceInterval } from './service.ts';
import type { DownPeriod } from './intervals.ts';
import { intervalCauseText, subjectsText } from './text.ts';

/**
 * An interval (`stretches`) names only the causes of its greatest loss. `downs`: the outages of the service's own
 * machines; `needed`: the intervals of other services that stop it.
 */
type Outage = {
  stretches: readonly ServiceInterval[];
  downs: readonly DownPeriod[];
  needed: readonly ServiceInterval[];
};

export const causesOf = ({ cause, together }: ServiceInterval): FirstCause[] => together ?? [cause];

const isDown = (cause: FirstCause): cause is MemberDown => cause.kind === 'down';

export const causesText = ({ stretches, downs, needed }: Outage, now: SimMs, nameOf: NameOf): string => {
  const own = new Set(downs.map(({ cause }) => cause.member));
  const all = [
    ...[...stretches, ...needed].flatMap(causesOf).filter(isDown),
    ...downs.map(({ cause }) => cause),
  ];
  // Only the first few are named, so the machines that the service depends on come before its own.
  const members = [...new Map(all.map((it) => [it.member, it])).values()].sort(
    (a, b) =>
      Number(own.has(a.member)) - Number(own.has(b.member)) || (nameOf(a.member) < nameOf(b.member) ? -1 : 1),
  );
  const absent = stretches.findLast(({ cause }) => cause.kind === 'absent');
  // Less than a second of slowness is left out, as in the length of an outage.
  const isOnlySlow = members.length === 0 && !absent;
  const slow = stretches.findLast(
    (it) => it.cause.kind === 'slow' && (isOnlySlow || it.to - it.from >= SECOND),
  );
  return [
    ...(members.length > 0 ? [`${subjectsText(members, nameOf)} became unavailable`] : []),
    ...[absent, slow].flatMap((it) => (it ? intervalCauseText(it, nameOf, it.to <= now) : [])),
  ].join('; ');
};
