/** Keeps an answer current that changes with events and with time. */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import type { AnswerOf, OperationName } from '../api/contract/operations.ts';
import type { SimMs } from '../domain/units.ts';
import { call, type CallOptions } from './call.ts';
import { useClient } from './client.tsx';
import type { ApiProblem } from './problem.ts';

const AGAIN_MS = 1_000;
/** The simulation waits while it calculates, so a slow answer is renewed only after this many times its own duration. */
const REST = 5;

export type Moment = { at: SimMs; facts: readonly { id: number; at: SimMs }[]; transport: { mode: string } };

type Live<N extends OperationName> = CallOptions<N> & {
  enabled?: boolean;
  /** Whether time alone may have changed an answer that was asked for at `askedAt`. */
  hasAged: (answer: AnswerOf<N>, askedAt: SimMs) => boolean;
};

/** While the clock runs, the answer is loaded at most once a second: after events, and when it has aged. */
export const useLive = <N extends OperationName>(
  name: N,
  { at, facts, transport }: Moment,
  { enabled = true, hasAged, ...options }: Live<N>,
) => {
  const event = facts.at(-1)?.id;
  const [asked, setAsked] = useState(() => ({ event, at, wallMs: performance.now() }));
  const { transporter, view, scope } = useClient();
  const lastTookMs = useRef(0);
  const question = JSON.stringify(options);
  const { data, error, isFetching, isPlaceholderData, refetch } = useQuery<
    { answer: AnswerOf<N>; tookMs: number },
    ApiProblem
  >({
    queryKey: [scope, name, question, asked.event, asked.at],
    queryFn: async ({ signal }) => {
      const from = performance.now();
      const answer = await call(transporter, name, { ...options, view, signal });
      // A single slow answer, such as the first, says nothing about the datacenter.
      const before = lastTookMs.current;
      lastTookMs.current = performance.now() - from;
      return { answer, tookMs: Math.min(before, lastTookMs.current) };
    },
    placeholderData: (previous, query) =>
      query?.queryKey[0] === scope && query.queryKey[2] === question ? previous : undefined,
    gcTime: 0,
    enabled,
  });
  const isPlaying = transport.mode === 'playing';
  const isOld =
    event !== asked.event || (at !== asked.at && (!isPlaying || !data || hasAged(data.answer, asked.at)));
  const askAgain = useEffectEvent(() => setAsked({ event, at, wallMs: performance.now() }));
  useEffect(() => {
    if (!enabled || !isOld || isFetching) return;
    const dueAt = asked.wallMs + Math.max(AGAIN_MS, REST * (data?.tookMs ?? 0));
    const timer = setTimeout(askAgain, isPlaying ? dueAt - performance.now() : 0);
    return () => clearTimeout(timer);
  }, [enabled, isOld, isFetching, isPlaying, asked, data]);
  // The clock stands still, and the answer is that of another instant.
  const isOutdated = enabled && !isPlaying && (isOld || isPlaceholderData);
  return { data: data?.answer, error, refetch, isOutdated };
};
