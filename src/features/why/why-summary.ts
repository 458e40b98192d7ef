/** An outage in one or two sentences. */
import { elapsedText } from '../../explain/outages/recovery.ts';
import type { NameOf } from '../../domain/outages/fact-text.ts';
import type { Fact } from '../../domain/facts.ts';
import { outageCause, plannedCause } from '../../domain/outages/outage-cause.ts';
import type { ExplainedOutage } from '../../domain/records/outages.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatDuration } from '../../format/format.ts';

type Words = { name: string; nameOf: NameOf; clock: ClockText; now: SimMs };

export const whySummary = (
  { outage, causes }: { outage: ExplainedOutage; causes: readonly Fact[] },
  { name, nameOf, clock, now }: Words,
): string => {
  const length =
    outage.to === null ? elapsedText(now - outage.from) : formatDuration(outage.to - outage.from);
  const time =
    outage.to === null
      ? `${name} has been unavailable since ${clock(outage.from)} (${length})`
      : `${name} was unavailable from ${clock(outage.from)} to ${clock(outage.to)} (${length})`;
  const cause = outageCause(causes, outage, nameOf);
  if (!cause) return `${time}.`;
  if (outage.planned)
    return `${time}. This downtime ${outage.to === null ? 'is' : 'was'} planned (${cause.clause}).`;
  // Planned downtime that turns into a failure takes the cause of that failure.
  const action = outage.origin ? ` (${plannedCause(outage.origin, nameOf).clause})` : '';
  const lead = causes.at(-1)!.at > outage.from ? `. It began as planned${action}, and became a failure` : ',';
  return `${time}${lead} because ${cause.clause}. ${cause.sequel}`.trimEnd();
};
