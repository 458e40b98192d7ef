/** The part of a report that tells what users noticed. */
import type { ServiceOutage } from '../../domain/services/status.ts';
import { lengthText } from '../../domain/services/length-text.ts';
import type { SimMs } from '../../domain/units.ts';
import { capitalized } from '../../widgets/service-state.tsx';
import { formatQuantity } from '../../format/format.ts';
import type { ClockText } from '../../store/clock.ts';
import type { Section } from './report-text.ts';

const MOST_ROWS = 12;

/** The time after the period is counted for services that recover in it, and one that stays Degraded does not. */
const endingAt = (end: SimMs, outage: ServiceOutage): ServiceOutage => {
  const { state, stateAfter, from, to } = outage;
  const stays = state === 'Degraded' && stateAfter === 'Degraded' && to !== null && from < end && end < to;
  return stays ? { ...outage, to: end, degradedMs: end - from } : outage;
};

export const servicesSection = (
  { items, total }: { items: readonly ServiceOutage[]; total: number },
  end: SimMs,
  clock: ClockText,
): Section => {
  // The note would take the room of one more row.
  const shown = total > MOST_ROWS + 1 ? items.slice(0, MOST_ROWS) : items;
  return {
    title: 'What users noticed',
    table: {
      columns: ['Service', 'Counted from', 'Time in each state', 'Cause', 'Effect'],
      rows: shown.map((it) => [
        it.name,
        clock(it.from),
        lengthText(endingAt(end, it)),
        capitalized(it.cause),
        it.notice,
      ]),
    },
    note:
      total > shown.length
        ? `Each row is one outage of a service. Not listed: ${formatQuantity(total - shown.length, 'more row')}.`
        : undefined,
  };
};
