/** Loads the figures of money, and the amounts that the engine calculates from them. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useState } from 'react';
import type { VmId } from '../domain/ids.ts';
import type { PeriodCost } from '../domain/money/period-cost.ts';
import type { SimMs } from '../domain/units.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { useAsked } from './queries.ts';

/** Loaded again when `fresh` changes. */
export const useMoney = (fresh: string | number) => useAsked('money', { fresh });

export const useCostPlan = (fresh: string | number) => useAsked('costPlan', { fresh });

/** What it would cost if a virtual machine were unavailable for so long from now on. */
export const useCostForecast = (vm: VmId, ms: SimMs) =>
  useAsked('costForecast', { params: { vm }, query: { ms: Math.round(ms) } }).data;

const AGAIN_MS = 1_000;
/** The simulation waits while it calculates, so a slow answer is renewed only after this many times its own duration. */
const REST = 5;

type Moment = { at: SimMs; facts: readonly { id: number }[]; transport: { mode: string } };

/**
 * The cost of the incident that is in progress, or else of the last one. While the clock runs, it is loaded at most once a
 * second: after events, and while it grows. Undefined until it is known.
 */
export const useIncidentCost = ({ at, facts, transport }: Moment, enabled = true): PeriodCost | undefined => {
  const event = facts.at(-1)?.id;
  const [asked, setAsked] = useState(() => ({ event, at, wallMs: performance.now() }));
  const { transporter, view, scope } = useClient();
  const { data, isFetching } = useQuery({
    queryKey: [scope, 'cost', asked.event, asked.at],
    queryFn: async ({ signal }) => {
      const from = performance.now();
      return { cost: await call(transporter, 'cost', { view, signal }), tookMs: performance.now() - from };
    },
    placeholderData: (previous, query) => (query?.queryKey[0] === scope ? previous : undefined),
    gcTime: 0,
    enabled,
  });
  const isPlaying = transport.mode === 'playing';
  const isOld = event !== asked.event || (at !== asked.at && (!isPlaying || data?.cost.perHour !== 0));
  const askAgain = useEffectEvent(() => setAsked({ event, at, wallMs: performance.now() }));
  useEffect(() => {
    if (!enabled || !isOld || isFetching) return;
    const dueAt = asked.wallMs + Math.max(AGAIN_MS, REST * (data?.tookMs ?? 0));
    const timer = setTimeout(askAgain, isPlaying ? dueAt - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [enabled, isOld, isFetching, isPlaying, asked, data]);
  return data?.cost;
};
