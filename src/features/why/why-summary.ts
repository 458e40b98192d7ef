/** An outage in one sentence. */
import { elapsedText } from '../../explain/recovery.ts';
import { causeTexts } from '../../domain/causes.ts';
import type { NameOf } from '../../domain/fact-text.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatDuration } from '../../format/format.ts';

type Words = { name: string; nameOf: NameOf; clock: ClockText; now: SimMs };

export const whySummary = (
  { outage, causes }: { outage: Outage; causes: readonly Fact[] },
  { name, nameOf, clock, now }: Words,
): string => {
  const length =
    outage.to === null ? elapsedText(now - outage.from) : formatDuration(outage.to - outage.from);
  const time =
    outage.to === null
      ? `${name} has been unavailable since ${clock(outage.from)} (${length})`
      : `${name} was unavailable from ${clock(outage.from)} to ${clock(outage.to)} (${length})`;
  const because = causeTexts(causes, outage.planned, nameOf, 'text');
  if (because.length === 0) return `${time}.`;
  return outage.planned
    ? `${time}. This downtime was planned (${because.join('; ')}).`
    : `${time}, because ${because.join('; then ')}.`;
};
