import { elapsedText } from '../../view-models/outages/recovery.ts';
import type { Downtime, ListedOutage } from '../../../simulation/domain/records/outages.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { formatCount, formatDuration, formatQuantity } from '../../../lib/format/format.ts';

type OutageSumProps = { sum: Downtime; rows: readonly ListedOutage[] };

/** The total above the list. Ongoing outages grow with the clock and are rounded as in their rows. */
export function OutageSum({ sum: { outages, ms, plannedMs }, rows }: OutageSumProps) {
  const open = rows.filter(({ to }) => to === null);
  const now = useDatacenter(({ at }) => (open.length === 0 ? 0 : at));
  const grown = (some: readonly ListedOutage[]) =>
    some.reduce((all, row) => all + now - row.from - row.ms, 0);
  const text = open.length === 0 ? formatDuration : elapsedText;
  const planned = plannedMs + grown(open.filter((row) => row.planned));
  return [
    `${formatQuantity(outages, 'outage')}${outages === 1 ? ' with' : ', which add up to'} ${text(ms + grown(open))} of downtime`,
    planned > 0 ? `, ${text(planned)} of it planned` : '',
    outages > rows.length ? `; the oldest ${formatCount(outages - rows.length)} are no longer listed` : '',
  ].join('');
}
