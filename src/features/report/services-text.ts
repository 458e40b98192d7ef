/** The part of a report that tells what users noticed. */
import type { ServiceOutage } from '../../domain/services/status.ts';
import { lengthText } from '../../domain/services/length-text.ts';
import { capitalized } from '../../explain/service-state.tsx';
import { formatQuantity } from '../../format/format.ts';
import type { ClockText } from '../../store/clock.ts';
import type { Section } from './report-text.ts';

const MOST_ROWS = 12;

export const servicesSection = (
  { items, total }: { items: readonly ServiceOutage[]; total: number },
  clock: ClockText,
): Section => ({
  title: 'What users noticed',
  table: {
    columns: ['Service', 'Counted from', 'Time in each state', 'Cause', 'Effect'],
    rows: items
      .slice(0, MOST_ROWS)
      .map((it) => [it.name, clock(it.from), lengthText(it), capitalized(it.cause), it.notice]),
  },
  note:
    total > MOST_ROWS
      ? `Each row is one outage of a service. Not listed: ${formatQuantity(total - MOST_ROWS, 'more row')}.`
      : undefined,
});
