/** Loads the last hour's downtime and failures for strips and charts. */
import { useMemo } from 'react';
import type { DownSpan, RecentDowntime } from '../../simulation/domain/outages/recent.ts';
import { MAX_PAST_OUTAGES } from '../../simulation/domain/records/virtual-machines.ts';
import { useAnswer } from './use-current.ts';

const byName = (items: readonly RecentDowntime[] = []): ReadonlyMap<string, readonly DownSpan[]> =>
  new Map(items.map(({ of, spans }) => [of, spans]));

/** Frames carry the last few outages of each virtual machine, so this fetches only the machines that may have more. */
export const useOlderOutages = () => {
  const items = useAnswer('recentDowntime', {
    query: { least: MAX_PAST_OUTAGES, period: 'all' },
    isCostly: true,
  }).data?.items;
  const some = items?.length ? items : undefined;
  return useMemo(() => byName(some), [some]);
};

export const useServiceDowntime = () => {
  const items = useAnswer('recentDowntime', { query: { of: 'services' } }).data?.items;
  return useMemo(() => byName(items), [items]);
};

export const useRecentFailures = () => useAnswer('recentFailures', { isCostly: true }).data;
