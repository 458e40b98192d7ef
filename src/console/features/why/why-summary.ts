/** Summarizes an outage in one or two sentences. */
import { afterFreeze } from '../../../simulation/domain/outages/freezes.ts';
import { elapsedText } from '../../view-models/outages/recovery.ts';
import type { NameOf } from '../../../simulation/domain/outages/event-text.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { outageCause, plannedCause } from '../../../simulation/domain/outages/outage-cause.ts';
import type { ExplainedOutage } from '../../../simulation/domain/records/outages.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatDuration } from '../../../lib/format/format.ts';

type TextContext = { name: string; nameOf: NameOf; clock: ClockText; now: SimMs };

const frozenText = ({ from, to, frozenUntil }: ExplainedOutage): string => {
  if (frozenUntil === undefined) return '';
  return frozenUntil === to
    ? ', with its I/O frozen'
    : `, with its I/O frozen for the first ${formatDuration(frozenUntil! - from)}`;
};

export const whySummary = (
  { outage, causes }: { outage: ExplainedOutage; causes: readonly SimEvent[] },
  { name, nameOf, clock, now }: TextContext,
): string => {
  const length =
    outage.to === null ? elapsedText(now - outage.from) : formatDuration(outage.to - outage.from);
  const span =
    outage.to === null
      ? `${name} has been unavailable since ${clock(outage.from)} (${length})`
      : `${name} was unavailable from ${clock(outage.from)} to ${clock(outage.to)} (${length})`;
  const time = `${span}${frozenText(outage)}`;
  const cause = outageCause(causes, outage, nameOf);
  if (!cause) return `${time}.`;
  if (outage.planned)
    return `${time}. This downtime ${outage.to === null ? 'is' : 'was'} planned (${cause.clause}).`;
  // Planned downtime that turns into a failure takes the cause of that failure.
  const action = outage.origin ? ` (${plannedCause(outage.origin, nameOf).clause})` : '';
  const lead =
    causes.at(-1)!.at > afterFreeze(outage).from
      ? `. It began as planned${action}, and became a failure`
      : ',';
  return `${time}${lead} because ${cause.clause}. ${cause.sequel}`.trimEnd();
};
