/** The count in a tab of Jobs and Events. */
import { useAnswer } from '../../console/api-hooks/use-current.ts';
import { formatCount } from '../../lib/format/format.ts';
import { MAX_MIRRORED_EVENTS } from '../../simulation/protocol/frames.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';

const FAR_FUTURE_MS = 1e14;

export function HistoryCount({ of }: { of: 'jobs' | 'events' | 'outages' }) {
  const mirrored = useDatacenter(({ tables, events }) => (of === 'jobs' ? tables.jobs.size : events.length));
  // The total does not depend on which outages are listed.
  const { data } = useAnswer('outages', {
    query: { limit: 1, since: FAR_FUTURE_MS },
    enabled: of === 'outages',
  });
  const count = of === 'outages' ? data?.downtime.outages : mirrored;
  return (
    count !== undefined && (
      <span className="ui-quiet">{` ${formatCount(count)}${of === 'events' && count === MAX_MIRRORED_EVENTS ? '+' : ''}`}</span>
    )
  );
}
