/** Records when each query of `useCurrentAnswer` was requested, and refetches it when `renewal.ts` says so. */
import type { QueryCache } from '@tanstack/react-query';
import { same } from '../../lib/same.ts';
import type { DatacenterStore } from '../store/datacenter-store.ts';
import { isRefusal, type ApiProblem } from '../../api/client/problem.ts';
import { isCurrent, type Stamp } from './basis.ts';
import { isStale, renewalAt, type LastRequest } from './renewal.ts';
import { isSendingMany, longWork } from '../store/window/long-work.ts';

/** A refusal is cached as data, because react-query would clear an error during each refetch. */
export type QueryOutcome<T> = { answer?: T; problem?: ApiProblem; stamp?: Stamp | undefined };

type TrackedQuery = { store: DatacenterStore; cache: QueryCache; hash: string; isCostly: boolean };

const lastRequestOf = new WeakMap<object, LastRequest>();

/** The duration of the last request, by query name. An aborted request counts as slow. */
const lastTookMs = new Map<unknown, number>();

/** Delays slow requests, so that none is sent for a row, time or value that the user only skips past. */
export const SETTLE_MS = 200;

export const outcomeOf = <T>(answer: Promise<T>): Promise<QueryOutcome<T>> =>
  answer.then(
    (value) => ({ answer: value }),
    (problem: unknown) => (isRefusal(problem) ? { problem } : Promise.reject(problem)),
  );

export const loadAndTrack = async <T>(
  { store, cache, hash, isCostly }: TrackedQuery,
  signal: AbortSignal,
  load: () => Promise<QueryOutcome<T>>,
): Promise<QueryOutcome<T>> => {
  const query = cache.get<QueryOutcome<T>>(hash)!;
  const [last, name] = [lastRequestOf.get(query), query.queryKey[1]];
  const beforeMs = lastTookMs.get(name) ?? 0;
  if (isCostly && !last && beforeMs >= SETTLE_MS)
    await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
  signal.throwIfAborted();
  const { revision, at } = store.getState();
  const wallMs = performance.now();
  let isSteady = false;
  lastTookMs.set(name, Math.max(beforeMs, SETTLE_MS));
  try {
    const outcome = await load();
    isSteady = last?.revision === revision && same(outcome.answer, query.state.data?.answer);
    return outcome;
  } finally {
    if (!signal.aborted) {
      const ms = performance.now() - wallMs;
      lastTookMs.set(name, ms);
      // Takes the faster of the last two requests: one slow response, such as the first, says nothing about the datacenter.
      const tookMs = Math.min(ms, beforeMs);
      lastRequestOf.set(query, {
        revision,
        at,
        wallMs,
        tookMs,
        steadySince: isSteady ? last!.steadySince : at,
      });
    }
  }
};

export const isOutdated = ({ store, cache, hash }: Omit<TrackedQuery, 'isCostly'>): boolean => {
  const [query, now] = [cache.get(hash), store.getState()];
  const asked = query && lastRequestOf.get(query);
  return !!asked && (query.state.isInvalidated || (now.transport.mode === 'paused' && isStale(asked, now)));
};

/** Keeps refetching a query until the returned function is called. Components with the same query share each request. */
export const autoRefresh = (
  { store, cache, hash, isCostly }: TrackedQuery,
  onChange: () => void,
): (() => void) => {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const plan = () => {
    clearTimeout(timer);
    onChange();
    const query = cache.get<QueryOutcome<unknown>>(hash);
    if (query?.state.fetchStatus !== 'idle' || isSendingMany()) return;
    const asked = lastRequestOf.get(query);
    const [stamp, now] = [query.state.data?.stamp, store.getState()];
    const isWithdrawn = stamp !== undefined && !isCurrent(stamp, now);
    const dueAt = asked ? renewalAt(asked, now, { isCostly, isWithdrawn }) : 0;
    // The query keeps its error, and the component shows it.
    const renew = () => void query.fetch().catch(() => {});
    if (dueAt !== null) timer = setTimeout(renew, Math.max(0, dueAt - performance.now()));
  };
  const stops = [
    store.subscribe(plan),
    longWork.subscribe((now, before) => !now.actions !== !before.actions && plan()),
    cache.subscribe(({ type, query }) => type === 'updated' && query.queryHash === hash && plan()),
  ];
  plan();
  return () => {
    clearTimeout(timer);
    for (const stop of stops) stop();
  };
};
