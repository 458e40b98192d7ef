import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { call } from '../../../api/client/call.ts';
import { useClient } from '../../api-hooks/client.tsx';
import type { TimelineOutline } from '../../../simulation/domain/replay/timeline.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDatacenter, useStore, useOpeningState } from '../../store/hooks.tsx';
import type { Zoom } from './scale.ts';

/**
 * Returns the polling interval. An outline costs the worker more in a larger datacenter: with 25,000 virtual machines,
 * one is fetched every five seconds.
 */
const restMs = ({ tables }: DatacenterState): number => Math.max(500, tables.vms.size / 5);

export const presentPositionOf = ({ past, at }: DatacenterState) => past?.now ?? at;

/** Returns a key that changes when the history grows, but not while a window moves through the past. */
const newsOf = ({ past, events, epoch }: DatacenterState): string =>
  past ? `${past.now}` : `${epoch} ${events.at(-1)?.id}`;

const periodToRequest = (zoom: Zoom, now: number) => {
  if (zoom === null) return {};
  const from = zoom.follows ? Math.max(zoom.from, now - zoom.span) : zoom.from;
  return { from, to: from + zoom.span };
};

/**
 * Returns the outline of the period. It is refetched when the history changes, not the time shown, and at most twice a
 * second while the clock runs.
 */
export const useOutline = (zoom: Zoom): TimelineOutline | undefined => {
  const { apiFetch, run } = useClient();
  const store = useStore();
  const branch = useDatacenter((state) => state.branch);
  const branches = useDatacenter((state) => state.branches);
  const [news, setNews] = useState(newsOf(useOpeningState()));
  const { data, isFetching } = useQuery({
    queryKey: [run, 'outline', branch, branches, zoom, news],
    queryFn: () =>
      call(apiFetch, 'outline', { query: periodToRequest(zoom, presentPositionOf(store.getState())) }),
    placeholderData: (previous, query) => (query?.queryKey[0] === run ? previous : undefined),
    // Static queries are not invalidated. An action waits for the queries that it invalidates, and need not wait for
    // this one.
    staleTime: 'static',
    gcTime: 0,
  });
  const isPaused = useDatacenter((state) => state.transport.mode === 'paused');
  const whilePaused = useDatacenter((state) => (isPaused ? newsOf(state) : news));
  if (whilePaused !== news && !isFetching) setNews(whilePaused);
  useEffect(() => {
    if (isFetching || isPaused) return;
    const timer = setInterval(() => setNews(newsOf(store.getState())), restMs(store.getState()));
    return () => clearInterval(timer);
  }, [store, isFetching, isPaused]);
  return data;
};
